import 'server-only';
import type { ComparisonCounts, ComparisonRules, ComparisonView } from '@/lib/api/comparisons';
import type { ClusterSettings } from '@/lib/config/settings';
import type { SideName } from '@/lib/data/compare/pair-scope';
import type { RuleOptions } from '@/lib/data/compare/rules';
import type { TreeSource } from '@/lib/data/subtree/source';
import { absolutePath } from '@/lib/protocol/path';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { isKnownMasked } from '@/lib/services/core/redaction/gate';
import { Run } from '@/lib/services/core/running/run';
import { speedOf, type WorkProgress } from '@/lib/services/core/running/speed';
import { openTree } from '@/lib/services/core/trees/source';
import { diskFull } from '../transfer/uploads';
import { classifyPairs, Tally, type ClassifyOptions } from './classify';
import { declaredSidesOf } from './encodings';
import type { ComparisonStore } from './pairs';
import { isOneTreeAtTwoTimes, rootOf, SideWriter, type Side, type Sides, type SideState } from './side';
import { requireOneRoot } from './sides';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';

const readableErrorOf = (error: unknown): unknown => (isDiskFailure(error) ? diskFull(error) : error);

/** The result reflects a zxid only if no side was read from members. */
function originOf(sides: readonly SideState[]): Pick<ComparisonView, 'source' | 'zxid'> {
  const side =
    sides.find(({ source }) => source === 'members') ?? sides.find(({ source }) => source !== null);
  return { source: side?.source ?? null, zxid: side?.zxid ?? null };
}

/** A comparison reads both sides to disk and compares them. It compares them again whenever its rules change. */
export class Comparison extends Run {
  protected readonly failed = { event: 'comparisonFailed', message: 'a comparison failed' };
  private rules: ComparisonRules;
  /** Null until all znodes were compared with the current rules. */
  private result: Tally | null = null;
  /** Null unless the current rules are being applied, or were stopped on the way. */
  private tally: Tally | null = null;
  private isRead = false;
  /** By cluster, so that two sides of one cluster reflect the same zxid. */
  private readonly trees = new Map<string, TreeSource>();

  constructor(
    cluster: ClusterSettings,
    private readonly sides: Sides,
    rules: ComparisonRules,
    readonly pairs: ComparisonStore,
  ) {
    super(cluster, '/');
    this.rules = rules;
  }

  get view(): ComparisonView {
    const { id, cluster, startedAt, state, isRead, sides, rules, result, tally, error } = this;
    return {
      id,
      cluster: cluster.id,
      startedAt,
      state,
      rules,
      counts: result?.counts ?? null,
      unmatchedRules: result?.unmatchedRules ?? [],
      firstUndecoded: result?.firstUndecoded,
      partial: tally && { counts: { ...tally.counts }, compared: tally.compared },
      error,
      ...originOf([sides.left.state, sides.right.state]),
      isComparing: isRead && state === 'running',
      speed: this.isRunning && !isRead ? speedOf(this, this.reading) : undefined,
      left: { ...sides.left.state },
      right: { ...sides.right.state },
    };
  }

  private get reading(): WorkProgress {
    const sides = Object.values(this.sides);
    const left = this.sides.left.state;
    const right = this.sides.right.state;
    return {
      done: left.read + right.read,
      total: left.expected === null || right.expected === null ? null : left.expected + right.expected,
      clusters: sides.flatMap(({ cluster, state }) =>
        state.source === 'members' ? (cluster?.id ?? []) : [],
      ),
    };
  }

  /** With the encodings as they are declared now, so that a sync never writes one that was corrected since. */
  get valueRules(): ComparisonRules & RuleOptions {
    return { ...this.rules, sides: declaredSidesOf(this.sides) };
  }

  side(name: SideName): Side {
    return this.sides[name];
  }

  get isReady(): boolean {
    return this.result !== null;
  }

  /** The counts that a user without `reveal` would get. */
  get countsWithoutMasked(): ComparisonCounts | null {
    return this.result?.withoutMasked ?? null;
  }

  /** The subtrees that contain the masked values that were compared. */
  get maskedRoots(): { readonly cluster: string; readonly path: string }[] {
    const roots = Object.values(this.sides).flatMap(({ masks }) =>
      masks?.comparedRoot ? [{ cluster: masks.cluster.id, path: masks.comparedRoot }] : [],
    );
    const [one, other] = roots;
    return one?.cluster === other?.cluster && one?.path === other?.path ? roots.slice(0, 1) : roots;
  }

  get hasPartialResult(): boolean {
    return this.tally !== null;
  }

  /** Whether both sides were read, so that the rules can be changed. */
  get wasRead(): boolean {
    return this.isRead;
  }

  /** Decides where the live sides are read. `compare` must follow. */
  async openTrees(): Promise<this> {
    try {
      for (const { cluster, state } of Object.values(this.sides)) {
        if (cluster === null) continue;
        const open = () => openTree(cluster, () => this.isStopRequested);
        const tree = this.trees.get(cluster.id) ?? (await withApiErrors(clusterSession(cluster), '/', open));
        this.trees.set(cluster.id, tree);
        state.source = tree.origin.source;
        state.zxid = tree.origin.zxid;
      }
    } catch (error) {
      this.closeTrees();
      throw error;
    }
    return this;
  }

  private closeTrees(): void {
    for (const tree of this.trees.values()) tree.close();
    this.trees.clear();
  }

  async compare(): Promise<void> {
    const { left, right } = this.sides;
    const others = [left.cluster, right.cluster].filter((one) => one !== null && one !== this.cluster);
    const releases = others.map((one) => clusterSession(one!).hold());
    try {
      await this.readSides();
      this.isRead = !this.isStopRequested;
    } catch (error) {
      throw readableErrorOf(error);
    } finally {
      for (const release of releases) release();
      this.closeTrees();
      if (!this.isRead) this.pairs.close();
    }
    await this.classify();
  }

  private writerFor(name: SideName): SideWriter {
    const { cluster, state } = this.sides[name];
    const tree = cluster && this.trees.get(cluster.id)!;
    return new SideWriter(this.pairs[name], state, tree, () => this.isStopRequested);
  }

  private async readSides(): Promise<void> {
    const { left, right } = this.sides;
    if (isOneTreeAtTwoTimes(left.state.side, right.state.side))
      await left.readWith!(right, this.writerFor('left'), this.writerFor('right'));
    else
      for (const result of await Promise.allSettled([this.read('left'), this.read('right')]))
        if (result.status === 'rejected') throw result.reason;
    if (this.isStopRequested) return;
    for (const name of ['left', 'right'] as const) {
      const { state, sees, covers } = this.sides[name];
      await this.pairs[name].finish();
      state.isMissing = sees('/') && covers('/') && this.pairs[name].isEmpty;
    }
    requireOneRoot(this.sides);
  }

  private async read(name: SideName): Promise<void> {
    try {
      await this.sides[name].read(this.writerFor(name));
    } catch (error) {
      // Keep the first failure, and stop reading the other side.
      this.failureOf(readableErrorOf(error));
      this.isStopRequested = true;
      throw error;
    }
  }

  async reclassify(rules: ComparisonRules): Promise<void> {
    this.rules = rules;
    await this.classify();
  }

  /** Changes the rules of a running comparison. They take effect as soon as both sides are read. */
  setRules(rules: ComparisonRules): void {
    this.rules = rules;
    this.result = this.tally = null;
  }

  private get reach(): Omit<ClassifyOptions, 'rules' | 'cancelled'> {
    const { left, right } = this.sides;
    const both = [left, right];
    const reachOf = ({ state, covers, sees }: Side) => ({
      root: rootOf(state),
      isMissing: state.isMissing,
      covers,
      sees,
    });
    return {
      sides: { left: reachOf(left), right: reachOf(right) },
      extent: {
        roots: both.flatMap(({ state }) => [rootOf(state), state.side.path]),
        isListed: (path) => both.every((side) => side.seesBelow(path)),
        hasValues: !isOneTreeAtTwoTimes(left.state.side, right.state.side),
      },
      isMasked: (path) =>
        both.some(
          ({ masks, state }) =>
            masks !== null && isKnownMasked(masks.cluster, absolutePath(rootOf(state), path)),
        ),
    };
  }

  private async classify(): Promise<void> {
    for (let used: ComparisonRules | null = null; used !== this.rules && !this.isStopRequested;) {
      const own: ComparisonRules = this.rules;
      used = own;
      this.result = null;
      const tally = (this.tally = new Tally());
      const cancelled = (): boolean => this.isStopRequested || this.rules !== own;
      // Other rules disclose other facts about a masked value, so each set of rules is logged.
      for (const { cluster, path } of this.maskedRoots)
        recordAuditEvent({ act: 'reveal', cluster, paths: [path], details: { comparison: this.id } });
      await classifyPairs(this.pairs, tally, { ...this.reach, rules: this.valueRules, cancelled }).catch(
        (error: unknown) => {
          throw readableErrorOf(error);
        },
      );
      if (cancelled()) continue;
      this.result = tally;
      this.tally = null;
    }
  }

  override dropped(): void {
    this.closeTrees();
    this.pairs.close();
  }
}
