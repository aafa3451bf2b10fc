import 'server-only';
import type { ComparisonCounts, ComparisonRules, ComparisonView } from '@/lib/api/comparisons';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { Run } from '@/lib/services/core/running/run';
import { diskFull, isDiskFull } from '../transfer/uploads';
import { classifyPairs } from './classify';
import type { ComparisonStore, SideName } from './pairs';
import { isOneTreeAtTwoTimes, SideWriter, type Side } from './side';

/** A comparison reads both sides to disk and compares them. It compares them again whenever its rules change. */
export class Comparison extends Run {
  protected readonly failed = { event: 'comparisonFailed', message: 'a comparison failed' };
  private rules: ComparisonRules;
  private counts: ComparisonCounts | null = null;
  private isRead = false;
  private readonly sides: Readonly<Record<SideName, Side>>;

  constructor(
    cluster: ClusterSettings,
    left: Side,
    right: Side,
    rules: ComparisonRules,
    readonly pairs: ComparisonStore,
  ) {
    super(cluster, '/');
    this.sides = { left, right };
    this.rules = rules;
  }

  get view(): ComparisonView {
    const { id, cluster, startedAt, state, isRead, sides, rules, counts, error } = this;
    return {
      id,
      cluster: cluster.id,
      startedAt,
      state,
      rules,
      counts,
      error,
      isComparing: isRead && state === 'running',
      left: { ...sides.left.state },
      right: { ...sides.right.state },
    };
  }

  side(name: SideName): Side {
    return this.sides[name];
  }

  get isReady(): boolean {
    return this.counts !== null;
  }

  /** Whether both sides were read, so that the rules can be changed. */
  get wasRead(): boolean {
    return this.isRead;
  }

  async compare(): Promise<void> {
    const { left, right } = this.sides;
    const others = [left.cluster, right.cluster].filter((one) => one !== null && one !== this.cluster);
    const releases = others.map((one) => clusterSession(one!).hold());
    try {
      if (isOneTreeAtTwoTimes(left.state.side, right.state.side)) await this.readPointsInTime();
      else await Promise.all([this.read('left'), this.read('right')]);
      this.isRead = true;
      await this.classify();
    } catch (error) {
      throw isDiskFull(error) ? diskFull(error) : error;
    } finally {
      for (const release of releases) release();
      if (this.isRead) this.pairs.shrinkCache();
    }
  }

  private writerFor(name: SideName): SideWriter {
    return new SideWriter(this.pairs, name, this.sides[name].state, () => this.stopAsked);
  }

  private async readPointsInTime(): Promise<void> {
    const { left, right } = this.sides;
    await left.readWith!(right, this.writerFor('left'), this.writerFor('right'));
  }

  private async read(name: SideName): Promise<void> {
    try {
      await this.sides[name].read(this.writerFor(name));
    } catch (error) {
      // Keep the first failure, and stop reading the other side.
      this.failureOf(error);
      this.stopAsked = true;
      throw error;
    }
  }

  async reclassify(rules: ComparisonRules): Promise<void> {
    this.rules = rules;
    this.pairs.growCache();
    try {
      await this.classify();
    } finally {
      this.pairs.shrinkCache();
    }
  }

  /** Changes the rules of a running comparison. They take effect as soon as both sides are read. */
  setRules(rules: ComparisonRules): void {
    this.rules = rules;
    this.counts = null;
  }

  private async classify(): Promise<void> {
    const { left, right } = this.sides;
    for (let used: ComparisonRules | null = null; used !== this.rules && !this.stopAsked;) {
      const own: ComparisonRules = this.rules;
      used = own;
      this.counts = null;
      const counts = await classifyPairs(this.pairs, {
        rules: own,
        cancelled: () => this.stopAsked || this.rules !== own,
        sees: { left: left.sees, right: right.sees },
      });
      if (this.rules === own && !this.stopAsked) this.counts = counts;
    }
  }

  override dropped(): void {
    this.pairs.close();
  }
}
