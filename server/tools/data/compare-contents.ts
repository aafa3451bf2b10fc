import { randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { UnmatchedRule } from '@/lib/api/comparisons';
import { withoutPassword } from '@/lib/base/copied-connection';
import { ScratchFile } from '@/lib/data/backup/scratch-file';
import type { Content, ContentDifference } from '@/lib/data/compare/contents';
import { bothMissingText, missingSourceText, savedPathsText } from '@/lib/data/compare/missing-roots';
import { PairScope, type SideName, type SideReach } from '@/lib/data/compare/pair-scope';
import { verdictOf, withRelation } from '@/lib/data/compare/pair-verdict';
import type { Versions } from '@/lib/data/compare/plan';
import { matchingRules } from '@/lib/data/compare/rule-matches';
import { RuleUsage } from '@/lib/data/compare/rule-usage';
import type { CompareRules } from '@/lib/data/compare/rules';
import { savedPathsOf } from '@/lib/data/compare/saved-paths';
import type { StoredNode } from '@/lib/data/compare/store/records';
import { pairsOf, SortedSide, type Pair } from '@/lib/data/compare/store/sorted-side';
import { relationOf } from '@/lib/data/compare/value-relation';
import { isWithinAny } from '@/lib/data/subtree/roots';
import { StorageError } from '@/server/storage/errors';
import { localSourceOf, openSource, type Source, type SourceOptions } from './compare-sources';
import type { LineOutput } from '@/lib/command/output';

/** `zkData compare` for subtrees: compares contents, but not who wrote them or when. */

/** Larger sides are sorted in a temporary file. */
const memoryBytes = 64 * 1_048_576;

export interface ContentsOptions extends SourceOptions {
  readonly isJson: boolean;
  /** Whether to include ephemeral znodes and /zookeeper. */
  readonly hasAll: boolean;
  readonly hasAcls: boolean;
  /** Whether to include values that differ only in comments, layout or the order of keys. */
  readonly hasLayout: boolean;
  readonly rules: CompareRules;
  /** Called for each path of either side, including those that are not compared. */
  readonly onPair?: (pair: Pair) => void;
  /** Called with each difference and both znodes, to build a plan. */
  readonly onDifference?: (
    difference: ContentDifference,
    left: SideContent | null,
    right: SideContent | null,
  ) => void;
}

export interface SideContent extends Content {
  /** Set only for a running cluster. */
  readonly versions?: Versions;
}

/** Whether a side is a subtree or a file, rather than a whole member. */
export function isPart(given: string): boolean {
  const source = localSourceOf(given);
  return source === null ? /^[^/]*:\d+\/./.test(given) : !source.isFolder || source.path !== '/';
}

const heads = { left: 'only left ', right: 'only right', different: 'different ' } as const;

function lineOf({ path, is, in: parts }: ContentDifference): string {
  const named = parts.filter((part) => part !== 'value' || !parts.includes('layout'));
  return `${heads[is]}  ${path}${parts.length === 0 ? '' : `: ${named.join(', ')}`}`;
}

export interface ContentsResult {
  readonly differences: number;
  /** A side could be read only partially. */
  readonly isPartial: boolean;
}

interface ReadSide extends SideReach {
  readonly name: string;
  readonly source: Source;
}
type ReadSides = Readonly<Record<SideName, ReadSide>>;

function readSide(name: string, source: Source, sorted: SortedSide): ReadSide {
  const { root, scope, unread } = source;
  return {
    name: withoutPassword(name),
    source,
    root,
    isMissing: unread.size === 0 && scope.covers('/') && sorted.isEmpty,
    covers: (path) => scope.covers(path),
    sees: (path) => !isWithinAny(path, unread),
  };
}

/** Reads both sides, and passes their znodes in the order of the paths. */
async function withPairs<Result>(
  names: readonly [string, string],
  options: SourceOptions & Pick<ContentsOptions, 'rules'>,
  use: (sides: ReadSides, pairs: Iterable<readonly Pair[]>) => Result,
): Promise<Result> {
  const file = new ScratchFile(join(tmpdir(), `zkData-compare-${randomUUID()}`), {
    memoryBytes,
    isUnlinked: true,
  });
  const sorted = [new SortedSide(file), new SortedSide(file)] as const;
  const sources: Source[] = [];
  try {
    const { left: first, right: second } = options.rules.encodingsAt('/');
    for (const [index, name] of names.entries())
      sources.push(await openSource(name, { ...options, valueEncoding: index === 0 ? first : second }));
    for (const [index, into] of sorted.entries()) {
      for await (const batch of sources[index]!.batches) await into.add(batch);
      await into.finish();
    }
    const left = readSide(names[0], sources[0]!, sorted[0]);
    const right = readSide(names[1], sources[1]!, sorted[1]);
    if (left.isMissing && right.isMissing) throw new StorageError(bothMissingText(left.name, right.name));
    return use({ left, right }, pairsOf(...sorted));
  } catch (error) {
    const { code = '', syscall } = error as NodeJS.ErrnoException;
    if (!['ENOSPC', 'EDQUOT', 'EROFS'].includes(code) && syscall !== 'mkdir') throw error;
    throw new StorageError(
      `Large sides are sorted in ${tmpdir()}, which is full or read-only. Set TMPDIR to another folder.`,
    );
  } finally {
    for (const source of sources) source.close?.();
    file.close();
  }
}

const sideContentOf = (node: StoredNode | null): SideContent | null =>
  node && { ...node.content(), versions: node.versions ?? undefined };

/** Prints the differences, and returns what it found. */
function listDifferences(
  sides: ReadSides,
  pairs: Iterable<readonly Pair[]>,
  options: ContentsOptions,
  out: LineOutput,
) {
  const { rules, hasAll, hasAcls, hasLayout, isJson, printError, onPair, onDifference } = options;
  const both = [sides.left, sides.right];
  const counts = { left: 0, right: 0, different: 0, equal: 0, acls: 0, hiddenAcls: 0, layout: 0 };
  const unread = new Set(both.flatMap(({ source }) => [...source.unread]));
  const scope = new PairScope(sides, rules, hasAll);
  const usage = new RuleUsage(rules, {
    roots: both.map(({ root }) => root),
    isListed: () => true,
    hasValues: true,
  });
  for (const path of unread) usage.noteUnread(path);
  const visit = (pair: Pair): void => {
    const { path, left, right } = pair;
    onPair?.(pair);
    if (!usage.isSettled) for (const probe of usage.see(pair)) usage.noteMatched(matchingRules(probe, rules));
    const counted = scope.next(pair);
    if (counted === null || isWithinAny(path, unread)) return;
    const verdict = verdictOf(counted, rules, hasAcls, counts);
    const { values } = verdict;
    const relation =
      values === undefined ? 'same' : relationOf(values.left, values.right, rules.forValue(path));
    if (relation === 'layout') counts.layout += 1;
    const { is, in: parts, isBelowIgnored } = withRelation(verdict, relation, hasLayout);
    if (is === 'unread') return;
    counts[is] += 1;
    if (is === 'equal') return;
    const difference = { path, is, in: parts };
    out.line(isJson ? JSON.stringify(difference) : lineOf(difference));
    if (onDifference === undefined) return;
    if (isBelowIgnored)
      printError(`${path} is not in the plan: the second side lacks an ancestor that is ignored.`);
    else
      onDifference(
        difference,
        sideContentOf(is === 'right' ? null : left),
        sideContentOf(is === 'left' ? null : right),
      );
  };
  for (const batch of pairs) for (const pair of batch) visit(pair);
  return { sides, counts, unread, unmatchedRules: usage.unmatched };
}

function unmatchedText({ list, rule, suggestion }: UnmatchedRule): string {
  const hint =
    suggestion === null ? '' : ` Paths begin below the roots of both sides. Did you mean ${suggestion}?`;
  return `--${list} ${rule} matches nothing.${hint}`;
}

export async function compareContents(
  names: readonly [string, string],
  options: ContentsOptions,
  out: LineOutput,
): Promise<ContentsResult> {
  const { printError } = options;
  const { sides, counts, unread, unmatchedRules } = await withPairs(names, options, (read, pairs) =>
    listDifferences(read, pairs, options, out),
  );
  const { left, right, different, equal, acls, layout } = counts;
  const missing = (['left', 'right'] as const).find((name) => sides[name].isMissing);
  if (missing !== undefined) printError(`The znode ${sides[missing].name} does not exist.`);
  const savedPaths: Partial<Record<SideName, string[]>> = {};
  for (const name of ['left', 'right'] as const) {
    const saved = savedPathsOf(sides[name].source.scope);
    if (saved === null) continue;
    savedPaths[name] = saved;
    printError(`${sides[name].name} covers only ${savedPathsText(saved)}. Other znodes are not compared.`);
  }
  for (const path of unread) printError(`${path} and its descendants could not be read on one side.`);
  for (const rule of unmatchedRules) printError(unmatchedText(rule));
  if (!options.hasAcls && acls > 0)
    printError(`ACLs that differ, and are not listed: ${acls}. Add --acls to include them.`);
  if (!options.hasLayout && layout > 0)
    printError(
      `Values that differ only in comments, layout or the order of keys: ${layout}. Add --layout to include them.`,
    );
  const totals = { left, right, different, equal, unread: unread.size, acls, layout };
  out.line(
    options.isJson
      ? JSON.stringify({ end: true, ...totals, missing, savedPaths, unmatchedRules })
      : `only left ${left}, only right ${right}, different ${different}, equal ${equal}`,
  );
  if (missing === 'left' && options.onDifference !== undefined)
    throw new StorageError(`No plan was written. ${missingSourceText(sides.left.name, sides.right.name)}`);
  if (left + right + different + equal + unread.size === 0 && missing === undefined)
    throw new StorageError('Nothing was compared: every znode is ignored, or is not covered by both sides.');
  return {
    differences: Math.max(left + right + different, Number(missing !== undefined)),
    isPartial: unread.size > 0,
  };
}
