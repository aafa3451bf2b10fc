import type { BatchReplies, ReadReplies, Unread } from '@/lib/client/batch-reads';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { statBytes, type Acl, type Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { startBurst } from './burst-timer';
import type { Burst } from './usual-latency';

/**
 * Reads a batch of znodes from a member in three steps: Stats, values, and lists of children. The Stats come first,
 * because only they show how large the other replies will be. `multiRead` has neither `exists` nor `getACL`, and returns
 * a list without its Stat and at a size that no Stat shows. So it reads the values, and the rest is pipelined.
 */

/** The size of one `multiRead`. Members accept such a request with any jute.maxbuffer. */
const multiRequestBytesMax = 16_000;
const multiReplyBytesMax = 65_536;
/** The bytes around a path in a request, and around a value in a reply. */
const requestPartBytes = 14;
const replyPartBytes = 13 + statBytes;

/** The values of one batch. Other requests of the session wait behind them, so the limit follows the link's speed. */
const valueBytes = { least: 256 * 1_024, most: 4 * 1_048_576 };
const valuesMs = { quick: 50, slow: 200 };
/** The names that one batch adds to the walk's queue, unless a single znode has more. */
const namesMax = 20_000;
/** A longer list is requested alone, so that the session can recognise one that closes the connection. */
const pipelinedNamesMax = 1_000;

/** What is known about a znode. Each step adds to it. */
export interface ZnodeRead {
  readonly path: string;
  isMissing: boolean;
  /** The newest Stat, or null if the ACL hides it. */
  stat: Stat | null;
  acl: readonly Acl[] | null;
  /** Undefined unless the value was read. */
  data: Buffer | null | undefined;
  children: readonly string[] | 'NOAUTH' | 'tooLarge';
}

export const unreadZnode = (path: string): ZnodeRead => ({
  path,
  isMissing: false,
  stat: null,
  acl: null,
  data: undefined,
  children: [],
});

const pathsOf = (reads: readonly ZnodeRead[]): string[] => reads.map(({ path }) => path);

function apply(
  reads: readonly ZnodeRead[],
  results: readonly (ReadReplies[keyof ReadReplies] | Unread)[],
): void {
  results.forEach((result, at) => {
    const read = reads[at]!;
    if (typeof result === 'string') return void (read.isMissing ||= result === 'NONODE');
    read.stat = result.stat;
    if ('acl' in result) read.acl = result.acl;
    else if ('data' in result) read.data = result.data;
    else if ('children' in result) read.children = result.children;
  });
}

/** Reads one list of any length. */
export async function readList(
  client: ZooKeeperClient,
  path: string,
): Promise<ReadReplies['getChildren2'] | Unread> {
  try {
    return (await client.getChildren(path)).value;
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return 'NONODE';
    if (isKeeperError(error, 'NOAUTH')) return 'NOAUTH';
    if (isConnectionFault(error, 'tooLarge')) return 'tooLarge';
    throw error;
  }
}

/**
 * Splits znodes into `multiRead` requests. Fills at most half of jute.maxbuffer, because values may have grown since
 * their Stats were read. Leaves out a znode that would be alone.
 */
export function multiReadGroups<Read extends Pick<ZnodeRead, 'path' | 'stat'>>(
  client: ZooKeeperClient,
  reads: readonly Read[],
  juteMaxBuffer: number,
  requestBytesMax = multiRequestBytesMax,
): Read[][] {
  const replyMax = Math.min(multiReplyBytesMax, juteMaxBuffer / 2);
  const requestMax = Math.min(requestBytesMax, juteMaxBuffer / 2);
  const around = requestPartBytes + Buffer.byteLength(client.chroot);
  const groups: Read[][] = [];
  let requestBytes = Infinity;
  let replyBytes = Infinity;
  for (const read of reads) {
    const asked = around + Buffer.byteLength(read.path);
    const answered = replyPartBytes + (read.stat?.dataLength ?? 0);
    if (requestBytes + asked > requestMax || replyBytes + answered > replyMax) {
      groups.push([]);
      requestBytes = 0;
      replyBytes = 0;
    }
    groups.at(-1)!.push(read);
    requestBytes += asked;
    replyBytes += answered;
  }
  return groups.filter((group) => group.length > 1);
}

/** Keeps what one walk has learned about the member and the link. */
export class BatchReader {
  /** The requests that were sent. */
  requests = 0;
  /** The bytes of the values that were read. */
  bytes = 0;
  private roundTripMs = 0;
  private valueBytesMax = valueBytes.least;
  private isMultiReadRefused = false;

  constructor(
    private readonly juteMaxBuffer: number,
    private readonly onBurst: (burst: Burst) => void,
  ) {}

  private async each<Op extends keyof ReadReplies>(
    client: ZooKeeperClient,
    op: Op,
    reads: readonly ZnodeRead[],
  ): Promise<BatchReplies<ReadReplies[Op]>> {
    this.requests += reads.length;
    const replies = await client.readEach(op, pathsOf(reads));
    apply(reads, replies.results);
    return replies;
  }

  /** Reads the Stats with `op`. Older members answer `exists` even if the ACL forbids everything else. */
  async readStats(client: ZooKeeperClient, reads: readonly ZnodeRead[], op: 'exists' | 'getACL' | 'getData') {
    if (reads.length === 0) return;
    const end = startBurst('read', reads.length);
    this.roundTripMs = (await this.each(client, op, reads)).roundTripMs;
    this.onBurst(end(this.roundTripMs));
    const hidden = op === 'exists' ? [] : reads.filter(({ stat, isMissing }) => stat === null && !isMissing);
    if (hidden.length > 0) await this.each(client, 'exists', hidden);
  }

  /** Returns how many of the leading znodes fit in one batch, given their Stats. It is at least one. */
  countFitting(
    reads: readonly ZnodeRead[],
    wantsValues: boolean,
    wantsList: (at: number) => boolean,
  ): number {
    let bytes = 0;
    let names = 0;
    const over = reads.findIndex(({ stat }, at) => {
      if (wantsValues) bytes += stat?.dataLength ?? 0;
      if (wantsList(at)) names += stat?.numChildren ?? 0;
      return bytes > this.valueBytesMax || names > namesMax;
    });
    return over < 0 ? reads.length : Math.max(1, over);
  }

  /** The znodes must have their Stats. */
  async readValues(client: ZooKeeperClient, reads: readonly ZnodeRead[]): Promise<void> {
    if (reads.length === 0) return;
    const end = startBurst('read', reads.length);
    const groups =
      client.hasMultiRead && !this.isMultiReadRefused
        ? multiReadGroups(client, reads, this.juteMaxBuffer)
        : [];
    const grouped = new Set(groups.flat());
    const single = reads.filter((read) => !grouped.has(read));
    await Promise.all([
      ...groups.map((group) => this.readTogether(client, group)),
      this.each(client, 'getData', single),
    ]);
    const burst = end();
    this.onBurst(burst);
    const bytes = reads.reduce((sum, { data }) => sum + (data?.byteLength ?? 0), 0);
    this.bytes += bytes;
    const tookMs = burst.totalMs - this.roundTripMs;
    if (tookMs > valuesMs.slow) this.valueBytesMax = Math.max(valueBytes.least, this.valueBytesMax / 2);
    else if (tookMs < valuesMs.quick && bytes * 2 >= this.valueBytesMax)
      this.valueBytesMax = Math.min(valueBytes.most, this.valueBytesMax * 2);
  }

  private async readTogether(client: ZooKeeperClient, group: readonly ZnodeRead[]): Promise<void> {
    try {
      this.requests += 1;
      apply(group, await client.multiGetData(pathsOf(group)));
    } catch (error) {
      // A member can limit the operations and the reply of a multiRead.
      if (!isKeeperError(error) && !isConnectionFault(error, 'tooLarge')) throw error;
      this.isMultiReadRefused = true;
      await this.each(client, 'getData', group);
    }
  }

  async readLists(client: ZooKeeperClient, reads: readonly ZnodeRead[]): Promise<void> {
    const parents = reads.filter(({ stat, isMissing }) => !isMissing && (stat?.numChildren ?? 0) > 0);
    if (parents.length === 0) return;
    const short = parents.filter(({ stat }) => stat!.numChildren <= pipelinedNamesMax);
    const long = parents.filter(({ stat }) => stat!.numChildren > pipelinedNamesMax);
    const { results } = await this.each(client, 'getChildren2', short);
    for (const read of long) {
      this.requests += 1;
      results.push(await readList(client, read.path));
    }
    const listed = [...short, ...long];
    apply(listed, results);
    results.forEach((result, at) => {
      if (result === 'NOAUTH' || result === 'tooLarge') listed[at]!.children = result;
    });
  }
}
