import 'server-only';
import { consoleViewer, type Viewer } from '@/lib/access/viewer';
import type { Criteria } from '@/lib/api/health-criteria';
import type { Difference, Problem } from '@/lib/api/problems';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { knownRequestLimit } from '@/lib/services/core/clusters/request-limit';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { availabilityNow, trailsOf } from '@/lib/services/core/probes/quorum/quorum-now';
import { withTrackedStart } from '../periods/tracked-periods';
import { baselinesOf } from './evidence/baselines';
import { judgeCriteria } from './criteria';
import { diagnose } from './diagnose';
import { DiagnosisCache } from './diagnosis-cache';
import { differences } from './evidence/differences';
import { currentFacts, derivedFacts, factsWithin, type DerivedFacts, type Facts } from './facts/facts';
import { originFinders } from './origins/find-origin';
import { Origins } from './origin-cache';
import { ruleOf } from './problem-rules';
import { seesAllProblems, problemWithin } from './shown-problems';
import { withUnnamedClient } from './unnamed-clients';

/** The problems of a cluster, from the last readings. Members are only queried for the origin of a problem. */

const originsOf = perCluster(
  'origins',
  (cluster: ClusterSettings) =>
    new Origins(
      (problem) => {
        const finder = ruleOf(problem.kind)?.origin;
        if (finder === undefined) return null;
        return () => asPurpose(cluster.id, 'holds', () => originFinders[finder](cluster, problem));
      },
      ({ kind }, error) => {
        const fields = { event: 'originNotFound', cluster: cluster.id, kind, err: error };
        consoleHost().log.warn(fields, 'members could not be asked where a problem comes from');
      },
    ),
);

const caches = perCluster('diagnoses', (_: ClusterSettings) => new DiagnosisCache<DerivedFacts>(), 'forget');

function factsFor(cluster: ClusterSettings, viewer: Viewer, now: number): Facts {
  const sources = [consoleHost().settings, availabilityNow(cluster), knownRequestLimit(cluster.id)];
  const derived = caches(cluster).derived(sources, now, () => derivedFacts(cluster, now));
  return factsWithin(currentFacts(cluster, now, derived), viewer);
}

function findingsFrom(cluster: ClusterSettings, viewer: Viewer, facts: Facts): Problem[] {
  const found = caches(cluster)
    .diagnosis(facts, diagnose)
    .map((problem) => withTrackedStart(cluster.id, problem));
  const known = originsOf(cluster);
  const explained = seesAllProblems(viewer.reach)
    ? known.explain(found, facts.now)
    : known.explainCached(found);
  return explained.flatMap((problem) => problemWithin(withUnnamedClient(cluster, problem), viewer) ?? []);
}

/**
 * Returns all problems and notes of a cluster that a viewer may see, sorted. Pages, alerts and the timeline each show a
 * part of this list.
 */
export function findingsOf(cluster: ClusterSettings, viewer: Viewer = consoleViewer): Problem[] {
  // Nothing runs in a snapshot, so nothing there is slow, stuck or down.
  return isFrozen(cluster) ? [] : findingsFrom(cluster, viewer, factsFor(cluster, viewer, clock.now()));
}

export const problemsOf = (cluster: ClusterSettings, viewer?: Viewer): Problem[] =>
  findingsOf(cluster, viewer).filter(({ tone }) => tone !== 'note');

/** Returns the findings, and the criteria of health from the same facts. A snapshot has neither. */
export function healthOf(
  cluster: ClusterSettings,
  viewer: Viewer,
): { findings: Problem[]; criteria?: Criteria } {
  if (isFrozen(cluster)) return { findings: [] };
  const facts = factsFor(cluster, viewer, clock.now());
  const findings = findingsFrom(cluster, viewer, facts);
  return { findings, criteria: judgeCriteria(facts, findings) };
}

export function differencesOf(cluster: ClusterSettings): Difference[] {
  return differences(trailsOf(cluster), baselinesOf(cluster, clock.now()));
}
