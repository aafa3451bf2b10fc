import type { DataDifference } from '@/lib/api/members';
import type { Check } from './check';
import type { TreeFigure } from './figures';

/** Names the members that differ from the rest, given the results for each pair. Pure. */

export type Pair = { readonly left: string; readonly right: string } & Readonly<
  Record<TreeFigure | 'digest', Check>
>;

const bases = ['znodes', 'ephemerals', 'dataBytes', 'digest'] as const;

export const checksOf = (pair: Pair): Check[] => bases.map((basis) => pair[basis]);

export const isEqual = (pair: Pair): boolean =>
  (pair.digest.equalAt ?? pair.znodes.equalAt) !== null && !checksOf(pair).some((one) => one.isDoubted);

const differs = (pair: Pair): boolean => checksOf(pair).some(({ difference }) => difference !== null);

function differenceOf(pair: Pair, member: string, isCertain: boolean): DataDifference {
  const znodes = pair.znodes.difference;
  const ephemerals = pair.ephemerals.difference;
  const areEphemerals =
    znodes !== null &&
    ephemerals !== null &&
    znodes.left - znodes.right === ephemerals.left - ephemerals.right;
  const by = areEphemerals ? 'ephemerals' : bases.find((basis) => pair[basis].difference !== null)!;
  const { left, right, zxid, at } = pair[by].difference!;
  const since = Math.min(...checksOf(pair).map(({ difference }) => difference?.since ?? Infinity));
  const [other, value, against] = member === pair.left ? [pair.right, left, right] : [pair.left, right, left];
  return { member, other, by, value, against: by === 'digest' ? null : against, zxid, at, since, isCertain };
}

/** Of two members that differ, the one that fewer others agree with is named. If that is a tie, the leader is not. */
export function differingInPairs(pairs: readonly Pair[], leader: string | undefined): DataDifference[] {
  const count = (member: string, matches: (pair: Pair) => boolean): number =>
    pairs.filter((pair) => (pair.left === member || pair.right === member) && matches(pair)).length;
  const support = (member: string): number => count(member, isEqual) - count(member, differs);
  return pairs.filter(differs).flatMap((pair) => {
    const both = [pair.left, pair.right];
    const lead = support(pair.left) - support(pair.right);
    const named = lead === 0 ? both.filter((name) => name !== leader) : [lead < 0 ? pair.left : pair.right];
    return named.map((member) => differenceOf(pair, member, lead !== 0));
  });
}

/**
 * `counted` has each member's check against the digests that the leader sends. If two or more members fail it and no
 * other passes, the leader is the one that differs.
 */
export function differingFromLeader(
  counted: ReadonlyMap<string, Check>,
  leader: string | undefined,
): DataDifference[] {
  const failing = [...counted].flatMap(([member, { difference }]) =>
    difference === null ? [] : [{ member, other: null as string | null, ...difference }],
  );
  const others = [...counted].filter(([member]) => member !== leader).map(([, check]) => check);
  const isLeaders = failing.length > 1 && others.every((check) => check.isDoubted || check.equalAt === null);
  const named =
    leader !== undefined && isLeaders
      ? [{ ...failing[0]!, member: leader, other: failing[0]!.member }]
      : failing;
  const isCertain = (leader !== undefined && isLeaders) || others.some(({ equalAt }) => equalAt !== null);
  return named.map(({ member, other, left: value, at, since }) => {
    const found = { member, other, value, against: null, zxid: null, at, since, isCertain };
    return { ...found, by: 'mismatches' };
  });
}
