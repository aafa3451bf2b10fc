import 'server-only';
import { setImmediate } from 'node:timers/promises';
import type { Span } from '@/lib/api/availability';
import { problemPage } from '@/lib/api/problem-page';
import { silenceCovers } from '@/lib/api/silences';
import type { LocalizedText } from '@/lib/base/localized-text';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { hasEnded } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { isFrozen } from '@/lib/config/snapshot';
import { isOnStandby, isRehearsal } from '@/lib/config/standby';
import { localize } from '@/lib/i18n/localize';
import { every } from '@/lib/services/core/periodic/every';
import { isOutage, unionOf } from '@/lib/services/core/probes/impact/episodes';
import { impactRecordOf } from '@/lib/services/core/probes/impact/stored-record';
import { availabilityNow } from '@/lib/services/core/probes/quorum/quorum-now';
import { hasVanished } from '../lenses/system-gap';
import { readStored } from '../periods/tracked-periods';
import { absenceChecker, consoleAbsenceChecker } from './absence';
import type { Recovery } from './closing-message';
import { consoleProblems, recordConsoleProblems } from './console-problems';
import { isApprovalKind } from './approval-alerts';
import { allConditions, conditionOf } from './conditions';
import { ongoingConsoleOutage, ongoingOutage, worksAgain } from './ongoing-outage';
import { noCluster, type Condition } from './notices';
import { activeSilences, type ClusterSilence } from './silences';
import { disabledAmong } from './stored-data-problems';
import { activeTargets } from './targets';

/** Sends the problems of the clusters to the configured targets. It uses cached readings, and queries no member. */

const everyMs = 10_000;
/** A round over many clusters lets requests and probes run after this much work. */
const sliceMs = 10;

/** Explains why a diagnosed cluster does not report an alert's condition. */
interface Diagnosed {
  readonly isInOutage: (alert: Condition) => boolean;
  readonly whyUnchecked: (alert: Condition) => LocalizedText | null;
  readonly recovery?: Recovery;
}

/** An outage may pause for a moment when it changes its kind. */
const sameOutageMs = 5_000;

const isRecentLoss = ({ kind, since }: Condition): boolean =>
  kind === 'dataLost' && clock.now() - since < 600_000;

function lastSilenceOf({ id }: ClusterSettings): Span | null {
  const period = readStored(id, (store) => store.last(id, 'noneAnswers', null));
  return period && { from: Math.min(period.began, period.problem.since), to: period.seen };
}

function recoveryOf(cluster: ClusterSettings, current: readonly Condition[]): Recovery {
  const { members, quorum } = availabilityNow(cluster);
  return {
    works: worksAgain(members, current),
    isStandalone: quorum.mode === 'standalone',
    failure: quorum.writes === 'no' ? 'down' : current.some(isRecentLoss) ? 'dataLost' : undefined,
    hasVanished: (alert) => hasVanished(cluster, alert),
    lastSilence: () => lastSilenceOf(cluster),
    downtimes: () =>
      hasEnded(cluster) ? [] : unionOf(impactRecordOf(cluster).episodes.filter(isOutage), sameOutageMs),
  };
}

/** Returns the conditions of the clusters, and those clusters that could be diagnosed. */
async function collect(clusters: readonly ClusterSettings[], isOverloaded: boolean) {
  const conditions: Condition[] = [];
  const diagnosed = new Map<string, Diagnosed>();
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
        isFrozen(cluster)
          ? { isInOutage: () => false, whyUnchecked: () => null }
          : {
              isInOutage: ongoingOutage(availabilityNow(cluster).members, found),
              whyUnchecked: absenceChecker(cluster, found),
              recovery: recoveryOf(cluster, found),
            },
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

/** Returns the deliveries in progress. They are not awaited here, because a slow target must not delay the others. */
export async function runAlertRound(): Promise<Promise<void>[]> {
  const own = consoleProblems();
  recordConsoleProblems(own);
  if (isRehearsal()) return [];
  const targets = activeTargets();
  if (targets.length === 0) return [];
  const { clusters } = consoleHost().settings;
  const isOverloaded = own.some(({ kind }) => kind === 'consoleOverloaded');
  const covered = clusters.filter(({ id }) => targets.some(({ delivery }) => delivery.covers(id)));
  const { conditions, diagnosed } = await collect(covered, isOverloaded);
  const now = clock.now();
  const silences = readSilences(now);
  const silenced = Map.groupBy(silences ?? [], ({ cluster }) => cluster);
  const isSilenced = (condition: Condition): boolean =>
    silenced.get(condition.cluster)?.some((one) => silenceCovers(one, condition)) === true;
  const isReplaced = isOnStandby();
  const isConsoleOut = ongoingConsoleOutage(own);
  const whyOwnUnchecked = consoleAbsenceChecker(own);
  const whyUnchecked = (alert: Condition): LocalizedText | null => {
    if (alert.cluster === noCluster) return whyOwnUnchecked(alert);
    const cluster = diagnosed.get(alert.cluster);
    if (cluster === undefined) return localize('whyUnchecked.notDiagnosed');
    if (isOverloaded && !isApprovalKind(alert.kind)) return localize('whyUnchecked.overloaded');
    // A replaced console makes no backups, so it cannot know that they work again.
    if (alert.kind === 'backupFailing' && isReplaced) return localize('whyUnchecked.replaced');
    return cluster.whyUnchecked(alert);
  };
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
      whyUnchecked,
      isInOutage: (condition) =>
        isConsoleOut(condition) ||
        (condition.kind === withheld?.kind && condition.target === name) ||
        diagnosed.get(condition.cluster)?.isInOutage(condition) === true,
      recoveryOf: (cluster) => diagnosed.get(cluster)?.recovery,
      // Its outdated silences must not replace those of its successor in Alertmanager.
      silences: isReplaced ? undefined : silences,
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
