import 'server-only';
import os from 'node:os';
import { consoleViewer, type Viewer } from '@/lib/access/viewer';
import { gaugeNames } from '@/lib/api/measures';
import type { Difference, Problem } from '@/lib/api/problems';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { kerberosFailed } from '@/lib/client/sasl-login';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { clusterChecks } from '../checks/rounds';
import { growingFolders } from '@/lib/services/ensemble/folders/folder-watch';
import { logFindings } from '@/lib/services/ensemble/logs/member-logs';
import { settingsSeen } from '@/lib/services/ensemble/members/settings-watch';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { systemFindings } from '../lenses/problems';
import { recoveryWatch } from '../recovery/watch';
import { trackedSince } from '../periods/tracked-periods';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { stuckDeadlocks, waitedLocks } from '@/lib/services/ensemble/locks/lock-watch';
import { processFigures } from '@/lib/services/core/meter/process-figures';
import { knownRequestLimit } from '@/lib/services/core/clusters/request-limit';
import { clusterProber, ensembleHistoryOf } from '@/lib/services/core/probes/prober';
import { availabilityNow, trailsOf } from '@/lib/services/core/probes/quorum-now';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';
import { driftFacts } from '@/lib/services/core/databases/comparison-store';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { originFinders } from './find-origin';
import { clientFacts } from './client-facts';
import { closedFacts } from './closed-facts';
import { diagnose } from './diagnose';
import { DiagnosisCache } from './diagnosis-cache';
import { differences } from './differences';
import type { Baseline, Facts } from './facts';
import { limitFacts } from './limit-facts';
import { latestLoss, lossAfterRebuild } from './lost-data';
import { Origins } from './origins';
import { ruleOf } from './problem-rules';
import { growingQueues } from './queue-watch';
import { recentRestarts } from './restart-facts';
import { factsWithin, seesAllProblems, problemWithin } from './shown-problems';

/** The problems of a cluster, from the last readings. Members are only queried for the origin of a problem. */

const baselineAges = [3_600_000, 86_400_000];
/** A baseline uses the samples within this distance of its age. */
const aroundMs = 300_000;
const baselinesKeptMs = 300_000;

interface BaselineCache {
  at: number;
  baselines: readonly Baseline[];
}

const baselineCache = perCluster('baselines', (): BaselineCache => ({ at: -Infinity, baselines: [] }));

function readBaselines({ id }: ClusterSettings, now: number): Baseline[] {
  const store = new SampleStore(metricsDatabase());
  return baselineAges.flatMap((age) => {
    const at = now - age;
    const rows = store.minutes(id, at - aroundMs, at + aroundMs);
    if (rows.length === 0) return [];
    const figures = gaugeNames.flatMap((name) => {
      const values = rows.flatMap(({ sample }) => sample[name] ?? []);
      return values.length === 0 ? [] : [[name, Math.max(...values)] as const];
    });
    return [{ at, figures: Object.fromEntries(figures) }];
  });
}

/** The metrics of an hour and a day ago change slowly, so they are cached. */
function baselinesOf(cluster: ClusterSettings, now: number): readonly Baseline[] {
  const cache = baselineCache(cluster);
  if (now - cache.at > baselinesKeptMs) {
    cache.at = now;
    cache.baselines = [];
    try {
      cache.baselines = readBaselines(cluster, now);
    } catch (error) {
      // A database failure only disables the comparison with the past, not the whole page.
      const fields = { event: 'baselinesFailed', cluster: cluster.id, err: error };
      consoleHost().log.warn(fields, 'older samples could not be read');
    }
  }
  return cache.baselines;
}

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

function failedLoginOf(cluster: ClusterSettings): Facts['failedLogin'] {
  const { state, since, fault } = clusterSession(cluster).view();
  const lacksKdc = state === 'disconnected' && fault?.includes(kerberosFailed) === true;
  if (state !== 'authFailed' && !lacksKdc) return null;
  return { since, reason: fault, method: cluster.kerberos === null ? 'other' : 'kerberos' };
}

/** The facts that take time to derive. They are kept until the next reading. */
function derivedFacts(cluster: ClusterSettings, now: number) {
  const trails = trailsOf(cluster);
  const answerLimit = knownRequestLimit(cluster.id);
  return {
    now,
    rows: clusterProber(cluster).list(),
    trails,
    availability: availabilityNow(cluster),
    baselines: baselinesOf(cluster, now),
    queues: growingQueues(cluster, trails, now),
    answerLimit,
    host: {
      load: os.loadavg()[0]!,
      cores: os.availableParallelism(),
      loopMs: processFigures().loopDelay().p99Ms,
    },
    clients: clientFacts(cluster, trails, answerLimit, now),
  } satisfies Partial<Facts>;
}

type DerivedFacts = ReturnType<typeof derivedFacts>;

/** The facts that change between readings, for example by a user's action. They must be small, cheap and plain JSON. */
function currentFacts(cluster: ClusterSettings, now: number): Omit<Facts, keyof DerivedFacts> {
  const loss = latestLoss(ensembleHistoryOf(cluster).data, lineageOf(cluster.id).lossIn(cluster.members));
  return {
    dataLoss: lossAfterRebuild(loss, recoveryWatch.made(cluster.id)?.record.rebuilt ?? null),
    logs: logFindings(cluster),
    limits: limitFacts(cluster, now),
    locks: waitedLocks(cluster, now),
    deadlocks: stuckDeadlocks(cluster, now),
    closed: closedFacts(cluster, now),
    systems: systemFindings(cluster),
    drifts: driftFacts(cluster.id),
    restart: clusterRestarts(cluster).plans[0] ?? null,
    restarts: recentRestarts(cluster, now),
    failedLogin: failedLoginOf(cluster),
    checks: clusterChecks.made(cluster.id)?.checks ?? [],
    settings: settingsSeen(cluster, now),
    folders: growingFolders(cluster, now),
  };
}

const caches = perCluster('diagnoses', (_: ClusterSettings) => new DiagnosisCache<DerivedFacts>(), 'forget');

function diagnosisFor(cluster: ClusterSettings, viewer: Viewer, now: number): readonly Problem[] {
  const cache = caches(cluster);
  const sources = [consoleHost().settings, availabilityNow(cluster), knownRequestLimit(cluster.id)];
  const derived = cache.derived(sources, now, () => derivedFacts(cluster, now));
  const facts = factsWithin({ ...derived, ...currentFacts(cluster, now), now }, viewer);
  return cache.diagnosis(facts, diagnose);
}

/**
 * Returns all problems and notes of a cluster that a viewer may see, sorted. Pages, alerts and the timeline each show a
 * part of this list.
 */
export function findingsOf(cluster: ClusterSettings, viewer: Viewer = consoleViewer): Problem[] {
  // Nothing runs in a snapshot, so nothing there is slow, stuck or down.
  if (isFrozen(cluster)) return [];
  const now = clock.now();
  const found = diagnosisFor(cluster, viewer, now).map((problem) => ({
    ...problem,
    since: trackedSince(cluster.id, problem),
  }));
  const known = originsOf(cluster);
  const explained = seesAllProblems(viewer.reach) ? known.explain(found, now) : known.explainCached(found);
  return explained.flatMap((problem) => problemWithin(problem, viewer) ?? []);
}

export const problemsOf = (cluster: ClusterSettings, viewer?: Viewer): Problem[] =>
  findingsOf(cluster, viewer).filter(({ tone }) => tone !== 'note');

export function differencesOf(cluster: ClusterSettings): Difference[] {
  return differences(trailsOf(cluster), baselinesOf(cluster, clock.now()));
}
