import { nextSequence } from '@/lib/base/sequence-numbers';
import type { Stat } from '@/lib/protocol/data';
import { ancestorPaths, parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { isBlank, lastChangeOf } from './dropped-writes';
import type { HistoryFacts, Witness } from './history-facts';
import { hasData, type MemberReport } from './inspect-report';
import type { TreeReader } from './verify-trees';

/**
 * Checks whether serving members have the data of a stopped one, by the Stats of the znodes that it changed last.
 *
 * It cannot see a lost write if later writes have raised the znode's counters past it.
 */

export interface Inclusion {
  /** `unknown`: nothing is missing, but nothing shows the same history either. */
  readonly verdict: 'included' | 'missing' | 'unknown';
  /** What is missing, or why that is unknown. */
  readonly reasons: readonly string[];
  /** Nothing proves that the member's last writes were committed. */
  readonly mayBeUnacknowledged?: boolean;
}

const reasonsMax = 5;

const deletesOf = (stat: Stat): number => nextSequence(stat) - stat.numChildren;

const isSame = (witness: Witness, stat: Stat): boolean =>
  stat.czxid === BigInt(witness.czxid) && stat.ctime === BigInt(witness.ctime);

/** These counters wrap around at 32 bits. */
const isBehind = (counter: number, expected: number): boolean => ((counter - expected) | 0) < 0;

function olderAspect(witness: Witness, stat: Stat): string | null {
  const mzxid = BigInt(witness.mzxid);
  if (isBehind(stat.version, witness.version) || (stat.version === witness.version && stat.mzxid !== mzxid))
    return `${witness.path} lacks the write ${witness.mzxid}`;
  if (isBehind(stat.aversion, witness.aversion)) return `${witness.path} has an older ACL`;
  // The cversion on the wire counts creates twice.
  if (isBehind(nextSequence(stat) * 2, witness.creates * 2))
    return `${witness.path} lacks ${witness.creates - nextSequence(stat)} of ${witness.creates} creations of children`;
  if (isBehind(deletesOf(stat) * 2, witness.deletes * 2))
    return `${witness.path} lacks deletions of children`;
  return null;
}

/** Null stands for a znode that does not exist. Unreadable ones are left out. */
type Stats = ReadonlyMap<string, Stat | null>;

/** ZooKeeper's own znodes were never counted as created, so the deletions of their parents begin below zero. */
const withoutDeletes = (witness: Witness): Witness => ({
  ...witness,
  deletes: witness.path === '/' ? -1 : witness.path === '/zookeeper' ? -2 : 0,
});

function missingIn({ history, lastZxid, isPartial }: MemberReport, stats: Stats): string[] {
  const { deleted } = history!;
  // In a part of a tree, the children that could not be read would count as deleted.
  const witnesses = history!.witnesses.map((one) => (isPartial ? withoutDeletes(one) : one));
  const reasons: string[] = [];
  /** For each parent, how many children were deleted after the folder's last transaction. */
  const laterDeletes = new Map<string, number>();
  for (const witness of witnesses) {
    const { path } = witness;
    const stat = stats.get(path);
    if (stat === undefined) continue;
    if (stat !== null && isSame(witness, stat)) {
      const older = olderAspect(witness, stat);
      if (older !== null) reasons.push(older);
      laterDeletes.set(path, Math.max(deletesOf(stat) - witness.deletes, 0));
      continue;
    }
    const left = laterDeletes.get(parentPath(path)) ?? Infinity;
    laterDeletes.set(parentPath(path), Math.max(left - 1, 0));
    if (stat !== null && stat.czxid <= BigInt(lastZxid))
      reasons.push(`${path} was created by another transaction`);
    else if (left === 0) reasons.push(`${path} from ${witness.czxid} is missing, and was never deleted`);
  }
  for (const { path, zxid } of deleted)
    if ((stats.get(path)?.czxid ?? BigInt(zxid)) < BigInt(zxid))
      reasons.push(`${path} lacks its deletion ${zxid}`);
  return reasons;
}

/** A znode that has the write shows it in its mzxid. One that was deleted since shows in an ancestor's pzxid. */
function missingAfterDamage({ unreachable }: HistoryFacts, stats: Stats): string[] {
  return unreachable.flatMap(({ path, zxid }) => {
    const nearest = [...ancestorPaths(path), path].findLast((one) => stats.get(one) !== null) ?? '/';
    const last = stats.get(nearest)?.[nearest === path ? 'mzxid' : 'pzxid'];
    return last !== undefined && last < BigInt(zxid)
      ? `${path} lacks the write ${zxid}, which is in a log after the damage`
      : [];
  });
}

export async function inclusionOf(member: MemberReport, reader: TreeReader): Promise<Inclusion> {
  const { history } = member;
  if (member.mayHaveLogDir)
    return {
      verdict: 'unknown',
      reasons: [
        "no transaction logs were found; pass its dataLogDir with --log-dir, or name the member's zoo.cfg",
      ],
    };
  if ((!hasData(member) || isBlank(member)) && !history?.unreachable.length)
    return { verdict: 'included', reasons: [] };
  if (history === null) return { verdict: 'unknown', reasons: ['the report is from an earlier release'] };
  const zxid = await reader.sync();
  const later = history.unreachable.flatMap(({ path }) => [...ancestorPaths(path), path]);
  const paths = [
    ...new Set([...[...history.witnesses, ...history.deleted].map(({ path }) => path), ...later]),
  ];
  const replies = await reader.read('exists', paths);
  const stats: Stats = new Map(
    replies.flatMap((reply, at): [string, Stat | null][] =>
      typeof reply !== 'string' ? [[paths[at]!, reply.stat]] : reply === 'NONODE' ? [[paths[at]!, null]] : [],
    ),
  );
  const change = BigInt(history.unreachable.at(-1)?.zxid ?? lastChangeOf(member));
  const behind = zxid < change ? [`their zxid ${formatZxid(zxid)} is below ${formatZxid(change)}`] : [];
  const reasons = [...behind, ...missingIn(member, stats), ...missingAfterDamage(history, stats)].slice(
    0,
    reasonsMax,
  );
  const mayBeUnacknowledged = change > BigInt(history.committedZxid) && zxid > change;
  if (reasons.length > 0) return { verdict: 'missing', reasons, mayBeUnacknowledged };
  if (stats.size < paths.length)
    return {
      verdict: 'unknown',
      reasons: ['ACLs hide the znodes that it changed last; pass credentials with --auth'],
    };
  const own = history.witnesses.filter(({ path }) => path !== '/');
  const isShared = (witness: Witness): boolean => {
    const stat = stats.get(witness.path);
    return stat !== null && stat !== undefined && isSame(witness, stat);
  };
  if (own.length === 0 || own.some(isShared)) return { verdict: 'included', reasons: [] };
  return { verdict: 'unknown', reasons: ['none of the znodes that it changed last exists any more'] };
}
