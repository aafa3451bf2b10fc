import 'server-only';
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import path from 'node:path';
import type { ComparisonRequest, ComparisonRules, ComparisonView } from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import { compareRules, RuleError } from '@/lib/data/compare/rules';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { knownClusters } from '@/lib/services/core/clusters/find';
import { Runner } from '@/lib/services/core/running/runner';
import { Comparison } from './comparison';
import { ComparisonStore } from './pairs';
import { openSides } from './sides';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';

/** Comparisons that users started. Their data stays on disk until it has been unused for an hour. */

/** Across all clusters. */
const runningMax = 3;
/** A comparison keeps both sides on disk, until this many newer ones exist or it is unused for `keptMs`. */
const keptMax = 8;
const keptMs = 3_600_000;

const comparisons = new Runner<Comparison>(
  'comparisons',
  keptMax,
  'This comparison has expired; compare again.',
);

/** Returns the folder for comparison data. The first call deletes what an earlier process left there. */
export const comparisonFolder = singleton<string>('comparisonFolder', () => {
  const folder = path.join(consoleHost().settings.dataDir, 'console', 'comparisons');
  tryWrite(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
});

/** Validates and opens both sides. The caller must run `compare`. */
export async function openComparison(
  cluster: ClusterSettings,
  { left, right, ...rules }: ComparisonRequest,
): Promise<Comparison> {
  const sides = await openSides(cluster, left, right);
  const store = new ComparisonStore(path.join(comparisonFolder(), randomUUID()));
  return new Comparison(cluster, sides, rules, store).openTrees();
}

const timers = singleton('comparisonTimers', () => new Map<string, NodeJS.Timeout>());

function keepAlive(run: Comparison): Comparison {
  clearTimeout(timers().get(run.id));
  const timer = setTimeout(() => {
    timers().delete(run.id);
    if (run.isRunning) keepAlive(run);
    else comparisons.drop(run.id);
  }, keptMs).unref();
  timers().set(run.id, timer);
  return run;
}

/** The error names the list and the index of the first invalid rule, so that a form can mark it. */
export function checkRules(rules: ComparisonRules): void {
  for (const list of ['ignore', 'substitute'] as const)
    for (const [index, rule] of rules[list].entries())
      try {
        compareRules(list === 'ignore' ? [rule] : [], list === 'ignore' ? [] : [rule]);
      } catch (error) {
        if (error instanceof RuleError) throw new ApiError('BAD_REQUEST', error.message, { list, index });
        throw error;
      }
}

export async function startComparison(
  cluster: ClusterSettings,
  request: ComparisonRequest,
): Promise<ComparisonView> {
  checkRules(request);
  if (comparisons.running().length >= runningMax)
    throw new ApiError('TOO_MANY', `${runningMax} comparisons are running; wait for one, or stop it.`);
  const run = await openComparison(cluster, request);
  return keepAlive(comparisons.start(run, () => run.compare())).view;
}

const find = (cluster: ClusterSettings, id: string): Comparison => keepAlive(comparisons.find(cluster, id));

export const readComparison = (cluster: ClusterSettings, id: string): ComparisonView =>
  find(cluster, id).view;

export const stopComparison = (cluster: ClusterSettings, id: string): ComparisonView => {
  const run = find(cluster, id);
  if (run.isRunning) run.stop();
  return run.view;
};

export function changeRules(cluster: ClusterSettings, id: string, rules: ComparisonRules): ComparisonView {
  checkRules(rules);
  const run = find(cluster, id);
  if (run.isRunning) run.setRules(rules);
  else if (run.wasRead) {
    run.isStopRequested = false;
    run.execute(() => run.reclassify(rules)).catch(() => undefined);
  } else throw new ApiError('BAD_REQUEST', 'This comparison did not read both sides; compare again.');
  return run.view;
}

export function readyComparison(cluster: ClusterSettings, id: string, mayBePartial = false): Comparison {
  const run = find(cluster, id);
  if (run.isReady || (mayBePartial && run.hasPartialResult)) return run;
  throw new ApiError('BAD_REQUEST', 'The comparison has no result yet.');
}

/** Finds a comparison by id alone: it may have been started in a cluster other than the one that a plan changes. */
export function comparisonAnywhere(id: string): Comparison {
  const cluster = knownClusters().find((one) => comparisons.get(one, id) !== undefined);
  if (cluster !== undefined) return readyComparison(cluster, id);
  throw new ApiError('UNKNOWN_JOB', 'This comparison has expired; compare again.', { id });
}
