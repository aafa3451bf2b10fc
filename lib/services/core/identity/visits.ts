import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { compareEvidence, haveOtherZxids, type Evidence, type Readings } from '../assignment/evidence';
import { clusterSession } from '../clusters/sessions';
import { noteOwnSession } from '../databases/own-sessions';
import { endpointsOf, visit, visitLimits } from './read-evidence';

/** Asks several clusters at the same time. */

const visitsAtOnce = 16;

/** Returns the results that arrived in time, by id. */
async function askAll<Result>(
  clusters: readonly ClusterSettings[],
  ask: (cluster: ClusterSettings) => Promise<Result | null>,
  waitMs = visitLimits().roundMs,
): Promise<Map<string, Result>> {
  const found = new Map<string, Result>();
  const waiting = clusters.filter(({ snapshot }) => snapshot === undefined);
  const work = async (): Promise<void> => {
    for (let cluster = waiting.shift(); cluster !== undefined; cluster = waiting.shift()) {
      const result = await ask(cluster);
      if (result !== null) found.set(cluster.id, result);
    }
  };
  await waitAtMost(waitMs, Promise.all(Array.from({ length: visitsAtOnce }, work)));
  waiting.length = 0;
  return new Map(found);
}

export const resolveAll = (clusters: readonly ClusterSettings[]): Promise<Map<string, string[]>> =>
  askAll(clusters, endpointsOf);

export const visitAll = (
  clusters: readonly ClusterSettings[],
  waitMs?: number,
): Promise<Map<string, Evidence>> =>
  askAll(
    clusters,
    async (cluster) => {
      const evidence = await visit(cluster);
      if (clusterSession.made(cluster.id)?.settings === cluster)
        for (const session of evidence?.sessions ?? []) noteOwnSession(cluster.id, session);
      return evidence;
    },
    waitMs,
  );

/** Visits those once more that their concurrent readings cannot distinguish. */
export async function withLaterZxids(
  clusters: readonly ClusterSettings[],
  evidence: ReadonlyMap<string, Evidence>,
  waitMs?: number,
): Promise<Readings> {
  const all = [...evidence.values()];
  const isUndecided = (own: Evidence | undefined): boolean =>
    own !== undefined &&
    all.some((one) => one !== own && compareEvidence(one, own, 'concurrent') === 'unsure');
  const later = await visitAll(
    clusters.filter(({ id }) => isUndecided(evidence.get(id))),
    waitMs,
  );
  return { evidence, laterZxids: new Map([...later].map(([id, { zxid }]) => [id, zxid])) };
}

/** No change of the settings waits for this, so slow members get more time. */
export async function readTogether(clusters: readonly ClusterSettings[]): Promise<Readings> {
  const waitMs = 3 * visitLimits().stepMs;
  return withLaterZxids(clusters, await visitAll(clusters, waitMs), waitMs);
}

/** Whether the members show right now that these are two ensembles. */
export async function serveSideBySide(one: ClusterSettings, other: ClusterSettings): Promise<boolean> {
  const readings = await readTogether([one, other]);
  const own = readings.evidence.get(one.id);
  const theirs = readings.evidence.get(other.id);
  if (own === undefined || theirs === undefined) return false;
  return (
    compareEvidence(own, theirs, 'concurrent') === 'different' || haveOtherZxids(readings, one.id, other.id)
  );
}
