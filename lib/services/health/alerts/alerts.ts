import 'server-only';
import { setImmediate } from 'node:timers/promises';
import { problemPage } from '@/lib/api/problem-page';
import type { Problem } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { hasEnded } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { isFrozen } from '@/lib/config/snapshot';
import { isActive } from '@/lib/config/standby';
import { ownAddress } from '@/lib/services/bulk/archive/succession';
import { every } from '@/lib/services/core/periodic/every';
import { availabilityNow } from '@/lib/services/core/probes/quorum-now';
import { consoleProblems, recordConsoleProblems } from './console-problems';
import { isApprovalKind } from './approval-alerts';
import { allConditions, conditionOf } from './conditions';
import { ongoingConsoleOutage, ongoingOutage } from './ongoing-outage';
import { keyOf, noCluster, type Condition } from './rounds';
import { activeSilences, type ClusterSilence } from './silences';
import { disabledAmong } from './stored-data-problems';
import { activeTargets } from './targets';

/** Sends the problems of the clusters to the configured targets. It uses cached readings, and queries no member. */

const everyMs = 10_000;
/** A round over many clusters lets requests and probes run after this much work. */
const sliceMs = 10;

/** Returns the conditions of the clusters, and the ongoing outage of each that could be diagnosed. */
async function collect(clusters: readonly ClusterSettings[], isOverloaded: boolean) {
  const conditions: Condition[] = [];
  const diagnosed = new Map<string, (alert: Condition) => boolean>();
  let failure: { cluster: string; err: unknown } | null = null;
  let pausedAt = performance.now();
  for (const cluster of clusters) {
    if (performance.now() - pausedAt > sliceMs) {
      await setImmediate();
      pausedAt = performance.now();
    }
    if (hasEnded(cluster)) continue;
    try {
      const found = allConditions(cluster, isOverloaded);
      conditions.push(...found);
      diagnosed.set(
        cluster.id,
        isFrozen(cluster) ? () => false : ongoingOutage(availabilityNow(cluster).members, found),
      );
    } catch (err) {
      failure ??= { cluster: cluster.id, err };
    }
  }
  if (failure !== null)
    consoleHost().log.error(
      { event: 'alertsFailed', ...failure },
      'a cluster could not be diagnosed for alerts',
    );
  return { conditions, diagnosed };
}

/** If they cannot be read, nothing is silenced, because an extra alert is better than a missing one. */
function readSilences(now: number): ClusterSilence[] | undefined {
  try {
    return activeSilences(now);
  } catch (error) {
    consoleHost().log.warn({ event: 'silencesNotRead', err: error }, 'silenced alerts are sent');
    return undefined;
  }
}

/** The targets that know of each replacement, or are being informed. */
const informed = singleton('replacementNotices', () => new Set<string>());

/** A replaced console sends only this notice. Its other alerts and their resolutions would contradict its successor's. */
function reportReplacement(own: readonly Problem[]): Promise<void>[] {
  const problem = own.find(({ kind }) => kind === 'consoleReplaced' || kind === 'archiveShared');
  if (problem === undefined || consoleHost().settings.isRehearsal === true) return [];
  const condition = conditionOf(noCluster, problem, '/');
  // Both consoles have the same name and the same public address.
  const notice = { ...condition, text: `On ${ownAddress()}: ${condition.text}` };
  return activeTargets().map(async ({ name, delivery }) => {
    const key = `${problem.since} ${name}`;
    if (informed().has(key)) return;
    informed().add(key);
    if (!(await delivery.notify(notice, clock.now())))
      clock.after(minuteMs, () => void informed().delete(key));
  });
}

/** Returns the deliveries in progress. They are not awaited here, because a slow target must not delay the others. */
export async function runAlertRound(): Promise<Promise<void>[]> {
  const own = consoleProblems();
  recordConsoleProblems(own);
  if (!isActive()) return reportReplacement(own);
  const targets = activeTargets();
  if (targets.length === 0) return [];
  const { clusters } = consoleHost().settings;
  const isOverloaded = own.some(({ kind }) => kind === 'consoleOverloaded');
  const covered = clusters.filter(({ id }) => targets.some(({ delivery }) => delivery.covers(id)));
  const { conditions, diagnosed } = await collect(covered, isOverloaded);
  const now = clock.now();
  const silences = readSilences(now);
  const silenced = new Set(silences?.map(keyOf));
  const isSilenced = (condition: Condition): boolean => silenced.has(keyOf(condition));
  const isConsoleOut = ongoingConsoleOutage(own);
  const isUnread = ({ cluster, kind }: Condition): boolean =>
    cluster !== noCluster && (!diagnosed.has(cluster) || (isOverloaded && !isApprovalKind(kind)));
  return activeTargets().map(({ name, target: { clusters: named }, delivery }) => {
    // The pages that show the console's problems have a cluster in their address.
    const shownIn = (clusters.find(({ id }) => delivery.covers(id)) ?? clusters[0])?.id;
    // A target that accepts nothing would learn of its own failure only when it is over.
    const withheld = own.find(
      ({ kind, target, tone }) => kind === 'alertTargetFailing' && target === name && tone === 'danger',
    );
    const ofConsole = own
      .filter((one) => one !== withheld)
      .flatMap((one) =>
        one.kind === 'clustersDisabled'
          ? (disabledAmong(one, (id) => named?.includes(id) ?? true) ?? [])
          : one,
      )
      .map((one) => conditionOf(noCluster, one, shownIn === undefined ? '/' : problemPage(shownIn, one)));
    return delivery.deliver([...ofConsole, ...conditions], now, isSilenced, {
      lacksEvidence: (condition) =>
        isUnread(condition) || (condition.kind === withheld?.kind && condition.target === name),
      isInOutage: (condition) =>
        isConsoleOut(condition) || diagnosed.get(condition.cluster)?.(condition) === true,
      silences,
    });
  });
}

export const sendsAlerts = (): boolean => consoleHost().settings.alerts.length > 0;

const alertLoop = singleton('alerts', () => {
  const loop = every('alerts', everyMs, async () => void (await runAlertRound()));
  onStop('work', () => {
    loop.stop();
    alertLoop.drop();
  });
  return loop;
});

/** The loop also runs without targets, because a reload may add one. */
export function startAlerts(): void {
  alertLoop();
}
