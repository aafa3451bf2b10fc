import 'server-only';
import { minuteMs } from '@/lib/base/duration';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost, onStop } from '@/lib/config/host';
import { listedClusters } from '@/lib/config/listed-clusters';
import { onSettingsChange, prepareSettingsChanges, reapplySettings } from '@/lib/config/live-settings';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import { isSameSetting } from '@/lib/config/same-setting';
import type { ClusterSettings, ConsoleSettings } from '@/lib/config/settings';
import { clusterSession, sessionAttachHooks } from '../clusters/sessions';
import { ensembleRegistry } from '../databases/ensembles';
import { journalDatabase } from '../databases/journal-database';
import { noteOwnSession } from '../databases/own-sessions';
import { every } from '../periodic/every';
import type { Assignment, Findings } from '../assignment/assignment';
import { areInDoubt, entryOf, hasAddressOf, type Ensemble } from '../assignment/ensemble';
import {
  areOfOneProcess,
  areRelated,
  compareEvidence,
  isProvenSame,
  type Evidence,
  type Readings,
} from '../assignment/evidence';
import { differInRules, protectionsOf, withInheritedRules } from '../assignment/inherited-rules';
import { identityQuestions } from './questions';
import { readEvidence, visit } from './read-evidence';
import { readTogether, resolveAll, visitAll, withLaterZxids } from './visits';

/** Collects the evidence for the assignment: before a new address comes into use, and with each new session. */

const comparedMax = 200;
const retryMs = 10_000;
/** Each visit opens sessions, so two clusters that stay in doubt are seldom compared again. */
const compareAgainMs = 10 * minuteMs;

const byKey = (): Map<string, Ensemble> => new Map(ensembleRegistry().ensembles.map((one) => [one.key, one]));

const familyCount = (): number => new Set(ensembleRegistry().ensembles.map(({ family }) => family)).size;

function recordOf(cluster: ClusterSettings, records: ReadonlyMap<string, Ensemble>): Ensemble | undefined {
  const record = records.get(cluster.id);
  return record !== undefined && hasAddressOf(record, entryOf(cluster)) ? record : undefined;
}

/** Returns the one of `clusters` that has the same members as an entry that is not configured yet. */
export async function findSame(
  entry: ClusterSettings,
  clusters: readonly ClusterSettings[],
): Promise<ClusterSettings | null> {
  const now = (await visitAll([entry])).get(entry.id);
  if (now === undefined) return null;
  const records = byKey();
  const possible = clusters.filter(({ id }) => {
    const known = records.get(id)?.evidence ?? null;
    return known === null || compareEvidence(known, now, 'unknown') !== 'different';
  });
  const found = await visitAll(possible.slice(0, comparedMax));
  return (
    possible.find(
      ({ id }) => found.has(id) && compareEvidence(found.get(id)!, now, 'concurrent') === 'same',
    ) ?? null
  );
}

/** Old evidence cannot distinguish fresh ensembles or copies, so those whose rules are at stake are asked again. */
async function withLookalikes(
  settings: ConsoleSettings,
  found: Map<string, Evidence>,
): Promise<Partial<Readings>> {
  const rules = protectionsOf(settings.access);
  if (rules.length === 0) return { evidence: found };
  const records = byKey();
  const asked = settings.clusters.filter(({ id }) => found.has(id));
  const isLookalike = (cluster: ClusterSettings): boolean => {
    const other = found.has(cluster.id) ? undefined : recordOf(cluster, records);
    if (other === undefined || other.evidence === null) return false;
    return asked.some((one) => {
      const own = recordOf(one, records);
      if (
        own?.family === other.family ||
        own?.distinct.includes(other.identity) ||
        other.distinct.includes(own?.identity ?? '')
      )
        return false;
      if (!differInRules(rules, own ?? { names: [one.id], chroot: one.chroot }, other)) return false;
      const now = found.get(one.id)!;
      const isOpen = own?.isChecked !== true || areRelated(other.evidence!, now) || areInDoubt(own, other);
      return (
        isOpen &&
        !isProvenSame(other.evidence!, now) &&
        compareEvidence(other.evidence!, now, 'unknown') !== 'different'
      );
    });
  };
  const lookalikes = settings.clusters.filter(isLookalike).slice(0, comparedMax);
  return withLaterZxids(settings.clusters, new Map([...found, ...(await visitAll(lookalikes))]));
}

/** Returns the ids of the clusters that change to another record, so that their work must start again. */
function switching({ ensembles }: Assignment, { clusters }: ConsoleSettings): string[] {
  const before = byKey();
  const after = new Map(ensembles.map((one) => [one.key, one.identity]));
  return clusters.flatMap((cluster) => {
    const record = recordOf(cluster, before);
    return record === undefined || record.identity === after.get(cluster.id) ? [] : [cluster.id];
  });
}

/** Leaves the findings for the change of the settings that follows. */
export function submit(findings: Findings, next: ConsoleSettings): string[] {
  const registry = ensembleRegistry();
  registry.findings = findings;
  return switching(
    registry.plan(next, findings, () => true),
    next,
  );
}

async function prepare(next: ConsoleSettings, isStart = false): Promise<string[]> {
  const records = byKey();
  const kept = new Set(next.clusters.flatMap((cluster) => recordOf(cluster, records) ?? []));
  const hasRules = protectionsOf(next.access).length > 0;
  const arriving = next.clusters.filter(
    (cluster) => !cluster.bundled && recordOf(cluster, records) === undefined,
  );
  const leaving = consoleHost().settings.clusters.filter((cluster) => {
    const record = recordOf(cluster, records);
    const state = clusterSession.made(cluster.id)?.view().state ?? 'idle';
    return record !== undefined && !kept.has(record) && (state === 'connected' || state === 'idle');
  });
  const gotRules = !isSameSetting(protectionsOf(next.access), protectionsOf(consoleHost().settings.access));
  const isOpen = ({ isChecked, doubts, lookalikes, evidence }: Ensemble): boolean =>
    !isChecked || doubts.length + lookalikes.length > 0 || (evidence?.sessions.length ?? 0) === 0;
  const doubtful = next.clusters.filter((cluster) => {
    const record = recordOf(cluster, records);
    return (gotRules || (isStart && hasRules)) && !cluster.bundled && record !== undefined && isOpen(record);
  });
  // The old address is read first, so that the new one is never behind it.
  const parting = await visitAll(leaving);
  const hasCandidates = hasRules || kept.size < records.size;
  const unreached = listedClusters(next).filter((one) => hasRules && !recordOf(one, records)?.evidence);
  const [found, endpoints] = await Promise.all([
    visitAll([...(hasCandidates ? arriving : []), ...doubtful]),
    resolveAll(unreached),
  ]);
  return submit({ ...(await withLookalikes(next, found)), parting, endpoints }, next);
}

/** Returns the settings' rules with those that clusters inherit, as the same object if they are in force already. */
function inheritedAccess({ access, clusters }: ConsoleSettings, inForce = access): ConsoleSettings['access'] {
  const extended = withInheritedRules(
    access,
    ensembleRegistry().ensembles,
    new Set(clusters.map(({ id }) => id)),
  );
  return extended === inForce || isSameSetting(extended, inForce) ? inForce : extended;
}

/** A session with a chroot cannot read the root. Returns null if a second one would find nothing new. */
async function evidenceOfSession(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
): Promise<Evidence | null> {
  if (cluster.chroot === '') return readEvidence(cluster, client);
  const known = byKey().get(cluster.id)?.evidence ?? null;
  const session = client.status.sessionId ?? 0n;
  if (known?.sessions.some((one) => areOfOneProcess(one, session)) === true) return null;
  return visit(cluster, (id) => noteOwnSession(cluster.id, id));
}

async function recognize(cluster: ClusterSettings, now: Evidence | null): Promise<void> {
  if (now === null || hasEnded(cluster)) return;
  const { settings } = consoleHost();
  await conclude(settings.clusters, await withLookalikes(settings, new Map([[cluster.id, now]])));
}

/** `clusters` are the settings with which the readings were made. An id may have another address by now. */
async function conclude(clusters: readonly ClusterSettings[], readings: Partial<Readings>): Promise<void> {
  const current = (): Findings => {
    const ended = new Set(clusters.filter((one) => hasEnded(one)).map(({ id }) => id));
    return {
      ...readings,
      evidence: new Map([...(readings.evidence ?? [])].filter(([id]) => !ended.has(id))),
    };
  };
  const { settings } = consoleHost();
  if (current().evidence?.size === 0) return;
  const registry = ensembleRegistry();
  const plan = registry.plan(settings, current(), () => true);
  if (switching(plan, settings).length > 0) {
    await reapplySettings((next) => submit(current(), next));
    return;
  }
  const families = familyCount();
  registry.adopt(plan);
  // An entry from the form may have turned out to be a second one.
  const hasJoined = familyCount() < families && settings.access.login !== null;
  if (hasJoined || inheritedAccess(settings) !== settings.access) await reapplySettings();
}

/** The session whose evidence has been read. */
const readSessions = perCluster(
  'recognizedSessions',
  (_: ClusterSettings) => ({ id: null as bigint | null }),
  'forget',
);

async function recognizeSession(id: string, client: ZooKeeperClient): Promise<void> {
  const cluster = clusterSession.made(id)?.settings;
  if (cluster === undefined || cluster.snapshot !== undefined || hasEnded(cluster)) return;
  const last = readSessions(cluster);
  const { sessionId } = client.status;
  if (last.id === sessionId) return;
  await recognize(cluster, await evidenceOfSession(cluster, client));
  last.id = sessionId;
}

/** Returns the clusters that have not answered yet, if that pauses something or gives them the rules of all others. */
function awaited(): ClusterSettings[] {
  const { clusters, access } = consoleHost().settings;
  const records = byKey();
  const hasRules = protectionsOf(access).length > 0;
  return clusters.filter(
    ({ id }) => records.get(id)?.isChecked === false && (hasRules || records.get(id)!.doubts.length > 0),
  );
}

const isConnected = (cluster: ClusterSettings): boolean =>
  !hasEnded(cluster) && clusterSession(cluster).use().status.state === 'connected';

/** A session keeps trying to connect, and is then recognized by its hook. If that has failed, a visit makes up for it. */
async function reachAwaited(): Promise<void> {
  for (const cluster of awaited()) {
    if (!isConnected(cluster)) continue;
    if (awaited().includes(cluster)) await recognize(cluster, await visit(cluster));
  }
}

/** Returns the entries of both ensembles for each question that their members can still settle. */
function comparable(): ClusterSettings[][][] {
  const questions = identityQuestions().filter(({ isInUse }) => isInUse);
  if (questions.length === 0) return [];
  const records = byKey();
  const entries = Map.groupBy(consoleHost().settings.clusters, ({ id }) => records.get(id)?.family);
  return questions.map(({ cluster, id }) =>
    [cluster, id].map((key) => entries.get(records.get(key)?.family) ?? []),
  );
}

/** When the cluster is next compared with another one, by that one's id. */
const comparisonsDue = perCluster(
  'identityCompared',
  (_: ClusterSettings) => new Map<string, number>(),
  'forget',
);

/** An ensemble can return without a new session, or while nobody looks at it. */
async function compareDoubted(): Promise<void> {
  for (const sides of comparable()) {
    const [one, other] = sides.map((entries) => entries.find(isConnected));
    if (one === undefined || other === undefined) continue;
    const due = comparisonsDue(one);
    if (performance.now() < (due.get(other.id) ?? 0)) continue;
    const readings = await readTogether([one, other]);
    if (readings.evidence.size === 2) due.set(other.id, performance.now() + compareAgainMs);
    await conclude([one, other], readings);
  }
}

/** The settings must change all the same. The clusters' sessions then bring the evidence. */
function logFailure(err: unknown): string[] {
  consoleHost().log.error(
    { event: 'ensemblesNotAsked', err },
    'the members could not be asked which ensemble they are',
  );
  return [];
}

/** Call this after the clusters from the form have been loaded, and before the console serves or starts any work. */
export async function startRecognizing(): Promise<void> {
  ensembleRegistry().isWaiting = true;
  journalDatabase();
  const hasWork = (): boolean => awaited().length + comparable().length > 0;
  const loop = every(
    'ensembleRecognition',
    () => (hasWork() ? retryMs : null),
    () => reachAwaited().then(compareDoubted),
  );
  onStop('work', loop.stop);
  prepareSettingsChanges((next) => prepare(next).catch(logFailure));
  onSettingsChange(({ before }) => {
    const host = consoleHost();
    host.settings = { ...host.settings, access: inheritedAccess(host.settings, before.access) };
    if (loop.isIdle && hasWork()) loop.runIn(0);
  }, 'first');
  sessionAttachHooks().set('identity', recognizeSession);
  await reapplySettings((next) => prepare(next, true).catch(logFailure));
}
