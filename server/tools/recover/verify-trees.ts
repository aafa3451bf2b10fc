import { createHash } from 'node:crypto';
import type { ReadReplies, Unread } from '@/lib/client/batch-reads';
import { pause } from '@/lib/client/run-after';
import type { Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid, zxidCounter } from '@/lib/protocol/zxid';
import { isMemberLocal } from '../data/compare';

/**
 * Compares the trees of running members while clients write.
 *
 * Members are read at slightly different times, so unequal replies prove nothing. Such a znode is read three more
 * times, and all members catch up with each other in between. If an aspect is the same in one member's first and third
 * reading, then nothing wrote it meanwhile, and every member's second reading must have it too. Every aspect includes
 * a counter or a zxid, so it cannot change and change back.
 */

export interface TreeReader {
  readonly name: string;
  /** Catches up with the leader, and returns the member's last zxid. */
  sync(): Promise<bigint>;
  /** Like `read('getData')`, but in one request if the member supports that. */
  readSmallValues?(paths: readonly string[]): Promise<(ReadReplies['getData'] | Unread)[]>;
  read<Op extends keyof ReadReplies>(op: Op, paths: readonly string[]): Promise<(ReadReplies[Op] | Unread)[]>;
}

const aspects = ['creation', 'value', 'acl', 'children', 'pzxid'] as const;
type Aspect = (typeof aspects)[number];

export interface TreeDifference {
  readonly path: string;
  readonly aspect: Aspect;
  /** By member. */
  readonly values: Readonly<Record<string, string>>;
}

export interface TreeComparison {
  readonly compared: number;
  /** The compared znodes outside /zookeeper, without the root. */
  readonly userZnodes: number;
  readonly differences: readonly TreeDifference[];
  /** The comparison stopped at the limit of differences. */
  readonly isCutShort: boolean;
  /** Old Apache releases lose updates of pzxid at a restart, which changes no data. */
  readonly pzxidOnly: number;
  readonly unreadCount: number;
  /** The first znodes whose value and descendants could not be read. */
  readonly unread: readonly string[];
}

interface Reading extends Readonly<Record<Aspect, string>> {
  readonly stat: Stat | null;
  readonly isUnread: boolean;
}

/** The members do not reach each other's zxid. */
export class OutOfSyncError extends Error {}

const batchSize = 250;
/** Well below the default jute.maxbuffer. */
const smallBytesMax = 256 << 10;
const listedMax = 100;
const catchUpAttempts = 10;
const catchUpPauseMs = 100;
/** Without a Stat, a znode that is deleted and created again looks unchanged. */
const confirmations = 3;
const missing = 'missing';
const unreadable = 'not readable';

/** Returns a zxid that every member has, and that is not before any earlier reply. */
async function catchUp(readers: readonly TreeReader[]): Promise<bigint> {
  const syncAll = (): Promise<bigint[]> => Promise.all(readers.map((reader) => reader.sync()));
  let zxids = await syncAll();
  // A new leader reports the start of its epoch, which is not a transaction.
  const target = zxids.reduce((max, zxid) => (zxid > max && zxidCounter(zxid) > 0n ? zxid : max), 0n);
  for (let attempt = 0; zxids.some((zxid) => zxid < target); attempt += 1) {
    if (attempt === catchUpAttempts) {
      const each = readers.map(({ name }, at) => `${name} is at ${formatZxid(zxids[at]!)}`).join(', ');
      throw new OutOfSyncError(
        `The members do not receive the same transactions, so they are not one ensemble: ${each}.`,
      );
    }
    if (attempt > 0) await pause(catchUpPauseMs);
    zxids = await syncAll();
  }
  return target;
}

const hashOf = (bytes: Buffer | string): string =>
  createHash('sha256').update(bytes).digest('hex').slice(0, 16);

function readingOf(
  value: ReadReplies['getData'] | Unread,
  acl: ReadReplies['getACL'] | Unread,
  exists: ReadReplies['exists'] | Unread | undefined,
): Reading {
  const stat = typeof value !== 'string' ? value.stat : typeof exists === 'object' ? exists.stat : null;
  if (stat === null) {
    const text = value === 'NONODE' || exists === 'NONODE' ? missing : 'no permission';
    const all = { creation: text, value: text, acl: text, children: text, pzxid: text };
    return { ...all, stat, isUnread: text !== missing };
  }
  const owner = stat.ephemeralOwner === 0n ? '' : ` by ${formatSessionId(stat.ephemeralOwner)}`;
  const content = typeof value === 'string' ? unreadable : `SHA-256 ${hashOf(value.data ?? '')}`;
  // The ACL can be a secret, and it is read in a separate request with a Stat of its own.
  const aclText =
    typeof acl === 'string'
      ? unreadable
      : `version ${acl.stat.aversion}, SHA-256 ${hashOf(JSON.stringify(acl.acl))}`;
  return {
    creation: `created in ${formatZxid(stat.czxid)}${owner}, ctime ${stat.ctime}`,
    // A change of the ACL can make the value readable.
    value: `version ${stat.version} of ${formatZxid(stat.mzxid)}, length ${stat.dataLength}, ${content}, aversion ${stat.aversion}`,
    acl: aclText,
    children: `numChildren ${stat.numChildren}, cversion ${stat.cversion}`,
    pzxid: formatZxid(stat.pzxid),
    stat,
    isUnread: typeof value === 'string',
  };
}

async function readingsOf(reader: TreeReader, paths: readonly string[]): Promise<Reading[]> {
  const acls = await reader.read('getACL', paths);
  const bytes = acls.reduce(
    (sum, acl, at) =>
      sum + Buffer.byteLength(paths[at]!) + (typeof acl === 'string' ? 0 : acl.stat.dataLength),
    0,
  );
  const values = await ((bytes <= smallBytesMax && reader.readSmallValues?.(paths)) ||
    reader.read('getData', paths));
  const hidden = paths.filter((_, at) => values[at] === 'NOAUTH' || values[at] === 'tooLarge');
  const stats = await reader.read('exists', hidden);
  return paths.map((path, at) => readingOf(values[at]!, acls[at]!, stats[hidden.indexOf(path)]));
}

/** Releases differ in the system znodes that they create. */
const aspectsOf = (path: string): readonly Aspect[] =>
  path === '/zookeeper' ? aspects.filter((aspect) => aspect !== 'children') : aspects;

/** Releases differ in whether they show the Stat and the ACL of a znode that the caller may not read. */
function agree(a: Reading, b: Reading, aspect: Aspect): boolean {
  if (a.isUnread && b.isUnread && (a.stat === null || b.stat === null)) return true;
  return a[aspect] === b[aspect] || (aspect === 'acl' && (a.acl === unreadable || b.acl === unreadable));
}

const isEqual = (path: string, readings: readonly Reading[]): boolean =>
  readings.every((a, at) =>
    readings.slice(at + 1).every((b) => aspectsOf(path).every((aspect) => agree(a, b, aspect))),
  );

/** Each round has one reading for each member. `since` is a zxid that all had before the first round. */
function provenAspect(
  path: string,
  rounds: readonly (readonly Reading[])[],
  since: bigint,
): Aspect | undefined {
  const [first, second, third] = rounds as [Reading[], Reading[], Reading[]];
  const differs = (aspect: Aspect, before: Reading, after: Reading): boolean => {
    if (before.creation !== after.creation || before[aspect] !== after[aspect]) return false;
    const others = second.filter((reading) => !agree(reading, before, aspect));
    // A znode can be created and deleted between two readings that miss it.
    return others.some(({ stat }) => before.stat !== null || stat === null || stat.czxid <= since);
  };
  const proven = aspectsOf(path).filter((aspect) =>
    first.some((one, at) => differs(aspect, one, third[at]!)),
  );
  const isAclChange = new Set(second.map(({ stat }) => stat?.aversion)).size > 1;
  return proven[0] === 'value' && proven[1] === 'acl' && isAclChange ? 'acl' : proven[0];
}

class TreeWalk {
  private readonly differences: TreeDifference[] = [];
  private readonly unread: string[] = [];
  private readonly counts = { compared: 0, userZnodes: 0, pzxidOnly: 0, unreadCount: 0 };

  constructor(private readonly readers: readonly TreeReader[]) {}

  async run(onProgress: (compared: number) => void): Promise<TreeComparison> {
    const waiting = ['/'];
    await catchUp(this.readers);
    while (waiting.length > 0 && this.differences.length < listedMax) {
      // Depth-first, so that the queue never holds a whole level of the tree.
      const paths = waiting.splice(-batchSize);
      const readings = await this.readAll(paths);
      const unequal = paths.filter((path, at) => !isEqual(path, readings[at]!));
      const found = await this.confirm(unequal);
      for (const difference of found)
        if (difference.aspect === 'pzxid') this.counts.pzxidOnly += 1;
        else this.differences.push(difference);
      const parents = paths.filter((path, at) => {
        const all = readings[at]!;
        this.count(path, all);
        const isLost = found.some((one) => one.path === path && Object.values(one.values).includes(missing));
        return !isLost && all.some(({ stat, isUnread }) => !isUnread && (stat?.numChildren ?? 0) > 0);
      });
      for (const child of await this.childrenOf(parents)) waiting.push(child);
      onProgress(this.counts.compared);
    }
    return {
      ...this.counts,
      differences: this.differences,
      unread: this.unread,
      isCutShort: waiting.length > 0,
    };
  }

  private count(path: string, readings: readonly Reading[]): void {
    if (readings.every(({ creation }) => creation === missing)) return;
    if (!/^\/(zookeeper(\/|$)|$)/.test(path)) this.counts.userZnodes += 1;
    if (!readings.some(({ isUnread }) => isUnread)) this.counts.compared += 1;
    else if ((this.counts.unreadCount += 1) <= listedMax) this.unread.push(path);
  }

  /** Returns, for each path, the reading of each member. */
  private async readAll(paths: readonly string[]): Promise<Reading[][]> {
    const byMember = await Promise.all(this.readers.map((reader) => readingsOf(reader, paths)));
    return paths.map((_, at) => byMember.map((readings) => readings[at]!));
  }

  /** Returns the children that any member has. */
  private async childrenOf(parents: readonly string[]): Promise<string[]> {
    const lists = await Promise.all(this.readers.map((reader) => reader.read('getChildren2', parents)));
    return parents.flatMap((parent, at) => {
      const replies = lists.map((list) => list[at]!);
      if (replies.includes('tooLarge') && (this.counts.unreadCount += 1) <= listedMax)
        this.unread.push(parent);
      const names = new Set(replies.flatMap((reply) => (typeof reply === 'string' ? [] : reply.children)));
      return [...names].map((name) => joinPath(parent, name)).filter((path) => !isMemberLocal(path));
    });
  }

  private async confirm(paths: readonly string[], left = confirmations): Promise<TreeDifference[]> {
    if (paths.length === 0) return [];
    const since = await catchUp(this.readers);
    const rounds = [await this.readAll(paths)];
    while (rounds.length < 3) {
      await catchUp(this.readers);
      rounds.push(await this.readAll(paths));
    }
    const proven: TreeDifference[] = [];
    const doubtful: string[] = [];
    for (const [at, path] of paths.entries()) {
      const own = rounds.map((round) => round[at]!);
      const aspect = provenAspect(path, own, since);
      if (aspect === undefined) continue;
      const isBlind = own.flat().some(({ stat, isUnread }) => isUnread && stat === null);
      const values = this.readers.map(({ name }, member) => [name, own[1]![member]![aspect]] as const);
      const isSteady = own.every((round) => round.every((one, member) => one[aspect] === values[member]![1]));
      if (!isBlind || (isSteady && left === 1))
        proven.push({ path, aspect, values: Object.fromEntries(values) });
      else if (isSteady) doubtful.push(path);
    }
    return [...proven, ...(await this.confirm(doubtful, left - 1))];
  }
}

export const compareMembers = (
  readers: readonly TreeReader[],
  onProgress: (compared: number) => void = () => {},
): Promise<TreeComparison> => new TreeWalk(readers).run(onProgress);
