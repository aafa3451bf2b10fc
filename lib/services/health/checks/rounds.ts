import 'server-only';
import type { Check } from '@/lib/api/checks';
import { evaluateCheck } from '@/lib/data/checks/evaluate';
import { noFailures, startsAfter, type FailureStarts } from '@/lib/data/checks/failure-starts';
import { UnreadableError, type CheckVerdict } from '@/lib/data/checks/tree';
import { localize } from '@/lib/i18n/localize';
import { hourMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { forEachCluster, onClusterChange, onSettingsChange } from '@/lib/config/live-settings';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import { isSameSetting } from '@/lib/config/same-setting';
import type { ClusterSettings } from '@/lib/config/settings';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { KeptTree } from '@/lib/services/core/trees/kept-tree';
import type { OpenTrees } from '@/lib/services/core/trees/open-trees';
import { KeptResult } from '@/lib/services/core/trees/tree-version';
import { storedChecks } from './check-store';
import { ClusterTree, isTreeLost, treesForChecks } from './cluster-tree';
import { verdictWithinMasks } from './masked-quotes';

/** Runs the checks of a cluster every 10 s. The more a round reads, the later the next one begins. */

const baseEveryMs = 10_000;
const readsPerSecond = 200;
/** A tree may show its znodes as they were when it was opened, so a long round opens it again. */
const sharedTreeMs = 1_000;

export interface CheckRun extends CheckVerdict {
  readonly at: number;
  readonly reads: number;
}

export interface KnownCheck {
  readonly id: string;
  readonly check: Check;
  readonly isConfigured: boolean;
  last: CheckRun | null;
  /** When it stopped passing. */
  since: number | null;
  starts: FailureStarts;
}

/** Rejects if the cluster cannot be reached. The checks of a round share their trees. */
export async function runCheck(
  cluster: ClusterSettings,
  check: Check,
  shared?: OpenTrees,
  keptAcls?: KeptResult<CheckVerdict>,
): Promise<CheckRun> {
  const trees = shared ?? treesForChecks();
  const usage = { reads: 0, steps: 0, bytes: 0 };
  let other: ClusterTree | undefined;
  const treeOf = (id: string): ClusterTree => {
    const found = consoleHost().settings.clusters.find((one) => one.id === id);
    if (found === undefined) throw new UnreadableError(id, localize('checks.why.unknownCluster'));
    return (other ??= new ClusterTree(found, usage, true, trees));
  };
  const now = clock.now();
  const tree = new ClusterTree(cluster, usage, false, trees, keptAcls);
  try {
    const verdict = await asPurpose(cluster.id, 'checks', () => evaluateCheck(check, { tree, treeOf, now }));
    return { ...verdict, at: now, reads: usage.reads };
  } finally {
    if (shared === undefined) trees.close();
  }
}

class ClusterChecks {
  checks: readonly KnownCheck[] = [];
  everyMs = baseEveryMs;
  /** The cluster is unreachable. The last results remain: the outage is reported separately, and resolves no finding. */
  isStale = false;
  private pauseMs = baseEveryMs;
  private readonly loop: Loop;
  private readonly stopFollowing: () => void;
  /** The errors of the stored checks that cannot be read. */
  private unusable: Error[] = [];
  private isStopped = false;
  /** For this cluster, and for those that `sameAs` names. */
  private readonly kept = new Map<ClusterSettings, KeptTree>();
  private readonly keptAcls = new WeakMap<Check, KeptResult<CheckVerdict>>();

  constructor(private readonly cluster: ClusterSettings) {
    this.loop = every(
      'checks',
      () => this.pauseMs,
      () => this.round(),
      { cluster: cluster.id, hangsAfterMs: hourMs },
    );
    this.stopFollowing = onSettingsChange(({ before }) => {
      if (before.access !== consoleHost().settings.access) this.followMasks();
    });
    this.load();
  }

  /** Unchanged checks keep their results, so that their alerts neither resolve nor fire again. */
  load(): void {
    const { cluster } = this;
    const configured = cluster.checks.map((check, index) => ({
      id: `configured-${index}`,
      check,
      isConfigured: true,
    }));
    // Names identify problems, so a configured check replaces a stored one with the same name.
    const stored = this.readStored()
      .filter(({ check }) => !cluster.checks.some(({ name }) => name === check.name))
      .map((one) => ({ ...one, isConfigured: false }));
    this.checks = [...configured, ...stored].map((one) => {
      const before = this.checks.find(({ check }) => isSameSetting(check, one.check));
      const { last = null, since = null, starts = noFailures } = before ?? {};
      return { ...one, last, since, starts };
    });
    this.loop.runIn(0);
  }

  private followMasks(): void {
    for (const known of this.checks) known.last &&= verdictWithinMasks(this.cluster.id, known.last);
  }

  private readStored(): ReturnType<typeof storedChecks> {
    this.unusable = [];
    try {
      return storedChecks(this.cluster.id, this.unusable);
    } catch (error) {
      this.unusable.push(error as Error);
      return [];
    }
  }

  /** Rejects at its end if a check could not run. */
  private async round(): Promise<void> {
    const began = performance.now();
    let reads = 0;
    const failures = [...this.unusable];
    for (const kept of this.kept.values()) kept.beginPass('round');
    const trees = treesForChecks((cluster, cancelled) => this.keptTree(cluster).open(cluster, cancelled));
    let openedAt = began;
    for (const known of this.checks) {
      if (this.isStopped) break;
      if (performance.now() - openedAt > sharedTreeMs) {
        trees.close();
        openedAt = performance.now();
      }
      await this.run(known, trees, failures);
      reads += known.last?.reads ?? 0;
      if (this.isStale) break;
    }
    trees.close();
    for (const [cluster, kept] of this.kept) {
      if (hasEnded(cluster)) this.kept.delete(cluster);
      else kept.sweep();
    }
    this.everyMs = Math.max(baseEveryMs, (1000 * reads) / readsPerSecond);
    this.pauseMs = Math.max(1_000, this.everyMs - (performance.now() - began));
    if (failures[0] !== undefined) throw failures[0];
  }

  private keptTree(cluster: ClusterSettings): KeptTree {
    let kept = this.kept.get(cluster);
    if (kept === undefined) {
      this.kept.set(cluster, (kept = new KeptTree()));
      kept.beginPass('round');
    }
    return kept;
  }

  /** Never rejects. */
  async run(known: KnownCheck, trees?: OpenTrees, failures: Error[] = []): Promise<void> {
    const keptAcls = this.keptAcls.getOrInsertComputed(known.check, () => new KeptResult());
    try {
      const ran = await runCheck(this.cluster, known.check, trees, keptAcls);
      known.last = verdictWithinMasks(this.cluster.id, ran);
      known.since = ran.findings.length === 0 ? null : (known.since ?? ran.at);
      known.starts = startsAfter(known.starts, ran, ran.at);
      this.isStale = false;
    } catch (error) {
      this.isStale = isTreeLost(error);
      if (this.isStale || this.isStopped) return;
      const fields = { event: 'checkFailed', cluster: this.cluster.id, check: known.check.name, err: error };
      consoleHost().log.error(fields, 'a check could not run');
      known.last = null;
      failures.push(error as Error);
    }
  }

  stop(): void {
    this.isStopped = true;
    this.loop.stop();
    this.stopFollowing();
  }
}

export const clusterChecks = perCluster(
  'checks',
  (cluster: ClusterSettings) => new ClusterChecks(cluster),
  (checks) => checks.stop(),
);

export function startChecks(): void {
  forEachCluster(clusterChecks);
  onClusterChange(['checks'], (cluster) => clusterChecks(cluster).load());
}
