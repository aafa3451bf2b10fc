import 'server-only';
import type { ComparisonCounts, ComparisonList, ComparisonRules } from '@/lib/api/comparisons';
import {
  hasValues,
  isKnownAcl,
  isRuntimeState,
  isSameAcl,
  isSameKind,
  looksSequential,
  type DifferencePart,
} from '@/lib/data/compare/contents';
import { isPlainlyDifferent } from '@/lib/data/compare/plainly-different';
import { compareRules, hasRules, type CompareRules } from '@/lib/data/compare/rules';
import type { StoredNode } from '@/lib/data/compare/store/records';
import type { Pair } from '@/lib/data/compare/store/sorted-side';
import type { ValueRelation } from '@/lib/data/compare/value-relation';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { isDescendant } from '@/lib/protocol/path';
import { parseEach } from '@/lib/services/core/parser-pool/parse';
import type { FoundList, Positions } from './found-list';
import type { ComparisonStore, SideName } from './pairs';

/** Values for the parser are collected up to these limits. The rows behind them wait too, so that all stay in order. */
const waitingRowsMax = 2_000;
const waitingBytesMax = 2 * 1_048_576;
/** Scanning a larger value would block the event loop. */
const scannedBytesMax = 1_048_576;

export interface ClassifyOptions {
  readonly rules: ComparisonRules;
  readonly cancelled: () => boolean;
  /** Whether the caller may see a path on each side. */
  readonly sees: Readonly<Record<SideName, (path: string) => boolean>>;
}

/** Tracks the subtrees of one side whose children could not be read. */
class ClosedSubtrees {
  private root: string | null = null;

  /** Znodes arrive parents first, so only one subtree needs to be tracked at a time. */
  has(path: string): boolean {
    return this.root !== null && isDescendant(path, this.root);
  }

  enter(path: string, node: StoredNode | null): void {
    if (node?.isClosed === true && !this.has(path)) this.root = path;
  }
}

interface Classification {
  readonly is: ComparisonList | 'equal';
  readonly in: readonly DifferencePart[];
  /** Set if the bytes differ, and only a parser can decide whether the values do. */
  readonly values?: { readonly path: string; readonly left: Buffer; readonly right: Buffer };
}

const noParts: readonly DifferencePart[] = [];
const equal: Classification = { is: 'equal', in: noParts };
const unread: Classification = { is: 'unread', in: noParts };

const withOtherValue = (verdict: Classification): Classification => ({
  is: 'different',
  in: ['value', ...verdict.in],
});

/** Returns whether the ACLs are known to differ. */
function countAcls(
  left: StoredNode['acl'],
  right: StoredNode['acl'],
  counts: Required<ComparisonCounts>,
): boolean {
  if (!isKnownAcl(left) || !isKnownAcl(right)) counts.hiddenAcls += 1;
  if (isSameAcl(left, right)) return false;
  counts.acls += 1;
  return true;
}

/** Adds the kinds to the `parts` that are known to differ. */
function classifyRest(left: StoredNode, right: StoredNode, parts: DifferencePart[]): Classification {
  // Members do not report the kind of a persistent znode, but they do report that it is not ephemeral.
  const isOneEphemeral = (left.kind === 'ephemeral') !== (right.kind === 'ephemeral');
  if (!isSameKind(left, right) || (isOneEphemeral && left.versions && right.versions)) parts.push('kind');
  if (parts.length > 0) return { is: 'different', in: parts };
  return left.isUnknown || right.isUnknown || left.isClosed || right.isClosed ? unread : equal;
}

/** Adds the values to the verdict on the `rest`. */
function classifyBoth(
  path: string,
  left: StoredNode,
  right: StoredNode,
  rest: Classification,
  rules: CompareRules,
): Classification {
  if (!hasValues(left, right) || left.hasSameData(right)) return rest;
  const one = left.data;
  const other = right.data;
  if (one === null || other === null) return withOtherValue(rest);
  const isScanned = one.length + other.length <= scannedBytesMax && !hasRules(rules.forValue(path));
  if (isScanned && isPlainlyDifferent(one, other)) return withOtherValue(rest);
  return { is: rest.is, in: rest.in, values: { path, left: Buffer.from(one), right: Buffer.from(other) } };
}

/** How far a comparison has come. */
export class Tally {
  readonly counts: Required<ComparisonCounts> = {
    left: 0,
    right: 0,
    different: 0,
    unread: 0,
    equal: 0,
    sequential: 0,
    acls: 0,
    layout: 0,
    hiddenAcls: 0,
  };
  /** The znodes of both sides that were looked at. */
  compared = 0;
}

/** Counts verdicts and lists the differences, after a parser has compared the values that need one. */
class Verdicts {
  private waiting: {
    readonly path: string;
    readonly verdict: Classification;
    readonly positions: Positions;
  }[] = [];
  private bytes = 0;

  constructor(
    private readonly found: FoundList,
    private readonly counts: Required<ComparisonCounts>,
    private readonly rules: ComparisonRules,
  ) {}

  get isFull(): boolean {
    return this.waiting.length >= waitingRowsMax || this.bytes >= waitingBytesMax;
  }

  get needsParser(): boolean {
    return this.bytes > 0;
  }

  add({ path, left, right }: Pair, verdict: Classification): void {
    if (verdict === equal) this.counts.equal += 1;
    else this.waiting.push({ path, verdict, positions: [left?.position ?? null, right?.position ?? null] });
    if (verdict.values !== undefined) this.bytes += verdict.values.left.length + verdict.values.right.length;
  }

  async flush(cancelled: () => boolean): Promise<void> {
    const { waiting } = this;
    this.waiting = [];
    this.bytes = 0;
    const relations = new Map<Classification, ValueRelation>();
    const undecided = waiting.filter(({ verdict }) => verdict.values !== undefined);
    const parsed = parseEach('valueRelation', this.rules, undecided, ({ verdict }) => verdict.values!);
    for await (const [{ verdict }, outcome] of parsed) {
      if (cancelled()) return;
      // Values that exceed a limit of the parser differ, because their bytes do.
      relations.set(verdict, outcome !== null && 'value' in outcome ? outcome.value : 'different');
    }
    for (const { path, verdict, positions } of waiting) {
      const { is, in: parts } = this.withValues(verdict, relations.get(verdict) ?? 'same');
      this.counts[is] += 1;
      if (is !== 'equal') this.found.add(is, path, parts, positions);
    }
    await this.found.flush();
  }

  private withValues(verdict: Classification, relation: ValueRelation): Classification {
    if (relation !== 'layout') return relation === 'same' ? verdict : withOtherValue(verdict);
    this.counts.layout += 1;
    return this.rules.includeLayout ? { is: 'different', in: ['value', ...verdict.in, 'layout'] } : verdict;
  }
}

/** Replaces the differences in the store, and updates `tally` meanwhile. */
export async function classifyPairs(
  store: ComparisonStore,
  tally: Tally,
  { rules, cancelled, sees }: ClassifyOptions,
): Promise<void> {
  const hasAll = rules.all;
  const compiled = compareRules(rules.ignore, rules.substitute, rules);
  const closed = { left: new ClosedSubtrees(), right: new ClosedSubtrees() };
  const counted = (path: string, node: StoredNode | null): StoredNode | null =>
    node === null || (!hasAll && (node.isSystem || isRuntimeState({ path, kind: node.kind }))) ? null : node;
  const verdictOf = (pair: Pair): Classification | null => {
    const { path } = pair;
    closed.left.enter(path, pair.left);
    closed.right.enter(path, pair.right);
    if (compiled.ignores(path)) return null;
    const left = counted(path, pair.left);
    const right = counted(path, pair.right);
    if (left === null && right === null) return null;
    if (!hasAll && looksSequential(path)) {
      tally.counts.sequential += 1;
      return null;
    }
    if (left !== null && right !== null) {
      const isPlainlySame = left.hasIdenticalAcl(right) && !left.mayHideAcl;
      const hasOtherAcl = !isPlainlySame && countAcls(left.acl, right.acl, tally.counts);
      const rest = classifyRest(left, right, hasOtherAcl && rules.includeAcls ? ['acl'] : []);
      return classifyBoth(path, left, right, rest, compiled);
    }
    const has = left !== null ? 'left' : 'right';
    const otherSide = left !== null ? 'right' : 'left';
    // A file may list only the znodes below its root.
    if (path === '/') return null;
    const isOpen = closed[otherSide].has(path) || !sees[otherSide](path) || (left ?? right)!.isUncertain;
    return isOpen ? unread : { is: has, in: noParts };
  };
  store.clearFound();
  const verdicts = new Verdicts(store.found, tally.counts, rules);
  const slice = new TimeSlice();
  for (const batch of store.pairs()) {
    for (const pair of batch) {
      tally.compared += pair.left !== null && pair.right !== null ? 2 : 1;
      const verdict = verdictOf(pair);
      if (verdict !== null) verdicts.add(pair, verdict);
    }
    if (verdicts.isFull || !verdicts.needsParser) await verdicts.flush(cancelled);
    await slice.yieldIfDue();
    if (cancelled()) return;
  }
  await verdicts.flush(cancelled);
}
