import 'server-only';
import type { ComparisonCounts, ComparisonList, ComparisonRules } from '@/lib/api/comparisons';
import {
  differingParts,
  isRuntimeState,
  isSameKind,
  looksSequential,
  type DifferencePart,
} from '@/lib/data/compare/contents';
import { compareRules } from '@/lib/data/compare/rules';
import { isBelow } from '@/lib/data/subtree/roots';
import { parseEach } from '@/lib/services/core/parser-pool/parse';
import type { Pair, ComparisonStore, SideName, StagedNode } from './pairs';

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
    return this.root !== null && isBelow(path, this.root);
  }

  enter(path: string, node: StagedNode | null): void {
    if (node?.isClosed === true && !this.has(path)) this.root = path;
  }
}

interface Verdict {
  readonly is: ComparisonList | 'equal';
  readonly in?: readonly DifferencePart[];
}

interface Both {
  readonly left: StagedNode;
  readonly right: StagedNode;
}

const hasOtherBytes = ({ left, right }: Both): boolean =>
  left.dataId !== right.dataId && ![left, right].some(({ isUnknown, isImplied }) => isUnknown || isImplied);

function classify({ left, right }: Both, hasSameValue: boolean): Verdict {
  const isRestSame =
    (left.aclId === right.aclId || left.aclId === null || right.aclId === null) && isSameKind(left, right);
  const parts: DifferencePart[] = isRestSame ? [] : differingParts(left.content(), right.content(), true);
  if (!hasSameValue) parts.unshift('value');
  // Members do not report the kind of a persistent znode, but they do report that it is not ephemeral.
  const isOneEphemeral = (left.kind === 'ephemeral') !== (right.kind === 'ephemeral');
  if (isOneEphemeral && left.stamp && right.stamp && !parts.includes('kind')) parts.push('kind');
  if (parts.length > 0) return { is: 'different', in: parts };
  const isOpen = !left.isUnknown && !right.isUnknown && !left.isClosed && !right.isClosed;
  return { is: isOpen ? 'equal' : 'unread' };
}

export async function classifyPairs(
  pairs: ComparisonStore,
  { rules, cancelled, sees }: ClassifyOptions,
): Promise<ComparisonCounts> {
  const hasAll = rules.all;
  const { ignores } = compareRules(rules.ignore, rules.substitute);
  const counts = { left: 0, right: 0, different: 0, unread: 0, equal: 0, sequential: 0 };
  const closed = { left: new ClosedSubtrees(), right: new ClosedSubtrees() };
  const counted = (node: StagedNode | null): StagedNode | null =>
    node === null || (!hasAll && (node.isSystem || isRuntimeState(node))) ? null : node;
  const verdictOf = (pair: Pair): Verdict | Both | null => {
    const { path } = pair;
    closed.left.enter(path, pair.left);
    closed.right.enter(path, pair.right);
    if (ignores(path)) return null;
    const [left, right] = [counted(pair.left), counted(pair.right)];
    if (left === null && right === null) return null;
    if (!hasAll && looksSequential(path)) {
      counts.sequential += 1;
      return null;
    }
    if (left !== null && right !== null) return { left, right };
    const has = left !== null ? 'left' : 'right';
    const otherSide = left !== null ? 'right' : 'left';
    // A file may list only the znodes below its root.
    if (path === '/') return null;
    const isOpen = closed[otherSide].has(path) || !sees[otherSide](path) || (left ?? right)!.isUncertain;
    return { is: isOpen ? 'unread' : has };
  };
  pairs.clearFound();
  function* found() {
    for (const pair of pairs.pairs()) yield { path: pair.path, verdict: verdictOf(pair) };
  }
  const parsed = parseEach('isSameValue', rules, found(), ({ path, verdict }) =>
    verdict === null || 'is' in verdict || !hasOtherBytes(verdict)
      ? null
      : { path, left: verdict.left.content().data, right: verdict.right.content().data },
  );
  for await (const [{ path, verdict: known }, outcome] of parsed) {
    if (cancelled()) break;
    if (known === null) continue;
    // Values that exceed a limit of the parser differ, because their bytes do.
    const verdict =
      'is' in known ? known : classify(known, outcome === null || ('value' in outcome && outcome.value));
    counts[verdict.is] += 1;
    if (verdict.is !== 'equal') pairs.addFound(verdict.is, path, verdict.in ?? []);
  }
  return counts;
}
