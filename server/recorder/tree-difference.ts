import { setImmediate as turn } from 'node:timers/promises';
import { detachedBytes } from '@/lib/protocol/detached-bytes';
import { compareHalves, highHalf, lowHalf } from '@/lib/base/ints';
import type { JuteReader } from '@/lib/jute/reader';
import { openAcl, type Acl } from '@/lib/protocol/data';
import type { ChangeDraft, ZnodeImage } from '@/lib/data/history/changes';
import type { Database } from '@/server/processors/database';
import type { SnapshotSink } from '@/server/storage/contract';
import { closedAcl, openAclId } from '@/server/tree/acl-cache';
import { column, noSlot, rootSlot, statInts } from '@/server/tree/node-store';
import { imageOf } from './images';

/**
 * Compares an old tree, streamed from a file, with the tree in memory. Each difference becomes a change without a
 * session. For a path with known recent changes, the state before the first of them is compared instead.
 */

export interface DifferenceParts {
  readonly database: Database;
  /** Each path's state before its first known change in the new tree. */
  readonly known: ReadonlyMap<string, ZnodeImage | null | undefined>;
  /** The paths that the old tree has from a transaction that did not fit it. It may be another ensemble's. */
  readonly suspect: ReadonlySet<string>;
  /** The end of the old tree, and the time from which changes are known. */
  readonly fromMs: number;
  readonly toMs: number;
  /** The console's clock minus the leader's. */
  readonly offsetMs: number;
  /** Receives the differences in batches, each sorted by time. */
  readonly found: (changes: readonly ChangeDraft[]) => void;
}

const batchBytesMax = 8 << 20;
const znodesPerYield = 5_000;
/** If an old tree has more znodes than this, and none survives, the new tree is from another ensemble. */
const missingMax = 100;
/** Clocks may explain a znode that is this much older than the gap in which it appeared. */
const skewMaxMs = 60_000;

const isReserved = (path: string): boolean => path === '/zookeeper' || path.startsWith('/zookeeper/');

export class TreeDifference implements SnapshotSink {
  private readonly acls = new Map<number, readonly Acl[]>();
  private readonly ints = new Int32Array(statInts);
  /** One byte per slot of the new tree: whether the old tree had that znode. */
  private seen = new Uint8Array(1 << 12);
  private readonly seenPaths = new Set<string>();
  private batch: ChangeDraft[] = [];
  private batchBytes = 0;
  private total = 0;
  private same = 0;
  private conflicts = 0;
  private isOlder = false;
  /** A znode has lost a change that the old tree had. */
  private wentBack = false;
  /** A znode appeared that was last written long before the gap. */
  private hasOldZnode = false;
  /** The old tree's znodes for known changes whose `before` is unknown. */
  readonly oldImages = new Map<string, ZnodeImage | null>();

  constructor(private readonly parts: DifferenceParts) {}

  session(): void {}
  digest(): void {}
  finish(): void {}

  acl(aclId: bigint, acl: readonly Acl[]): void {
    this.acls.set(Number(aclId), acl);
  }

  node(name: string, reader: JuteReader): void {
    const data = reader.buffer();
    const aclId = Number(reader.long());
    for (let index = 0; index < statInts; index += 1) this.ints[index] = reader.int();
    const path = name || '/';
    const slot = this.parts.database.tree.nodes.find(path);
    if (slot !== noSlot) this.markSeen(slot);
    this.countMatch(path, slot);
    const { known } = this.parts;
    if (!known.has(path)) {
      if (slot !== noSlot && this.isUnchanged(path, slot, data)) return;
      return this.compare(path, this.oldImage(data, aclId), slot === noSlot ? null : this.now(slot));
    }
    this.seenPaths.add(path);
    const found = known.get(path);
    const old = this.oldImage(data, aclId);
    if (found === undefined) this.oldImages.set(path, old);
    else this.compare(path, old, found);
  }

  private markSeen(slot: number): void {
    if (slot >= this.seen.length) {
      const larger = new Uint8Array(Math.max(slot + 1, this.seen.length * 2));
      larger.set(this.seen);
      this.seen = larger;
    }
    this.seen[slot] = 1;
  }

  private matches(slot: number, at: number): boolean {
    const { nodes } = this.parts.database.tree;
    return nodes.get(slot, at) === this.ints[at] && nodes.get(slot, at + 1) === this.ints[at + 1];
  }

  /** Collects evidence that both trees are from one ensemble: znodes with equal czxid must have equal ctime. */
  private countMatch(path: string, slot: number): void {
    if (slot === rootSlot) {
      const { nodes } = this.parts.database.tree;
      this.isOlder = nodes.get(slot, column.cversion) < this.ints[column.cversion]!;
      this.wentBack ||= this.isEarlier(slot, column.pzxid);
      return;
    }
    if (isReserved(path) || this.parts.suspect.has(path)) return;
    this.total += 1;
    if (slot === noSlot || !this.matches(slot, column.czxid)) return;
    if (this.matches(slot, column.ctime)) this.same += 1;
    else this.conflicts += 1;
    this.wentBack ||= this.isEarlier(slot, column.mzxid) || this.isEarlier(slot, column.pzxid);
  }

  private isEarlier(slot: number, at: number): boolean {
    const { nodes } = this.parts.database.tree;
    return (
      compareHalves(nodes.get(slot, at), nodes.get(slot, at + 1), this.ints[at]!, this.ints[at + 1]!) < 0
    );
  }

  /** Whether the new tree looks like a later state of the old one. */
  get isContinued(): boolean {
    return !this.isOlder && !this.wentBack && this.conflicts === 0 && (this.same > 0 || this.total === 0);
  }

  /** Whether the new tree cannot be a later state of the old one, as after a recovery or a loss of data. */
  get isReplaced(): boolean {
    return this.isOlder || this.wentBack || this.conflicts > 0 || (this.same === 0 && this.hasOldZnode);
  }

  get isUnrelated(): boolean {
    if (this.same > this.conflicts) return false;
    return this.conflicts > 0 || this.isOlder || this.total > missingMax;
  }

  /** Members change the data of some system znodes without a transaction. */
  private isUnchanged(path: string, slot: number, data: Buffer | null): boolean {
    const { nodes } = this.parts.database.tree;
    const isSameStat =
      this.matches(slot, column.czxid) &&
      this.matches(slot, column.mzxid) &&
      nodes.get(slot, column.aversion) === this.ints[column.aversion];
    if (isReserved(path)) return isSameStat || path === '/zookeeper/config';
    return isSameStat && isEqual(nodes.data(slot), data);
  }

  private now(slot: number): ZnodeImage {
    return imageOf(this.parts.database.tree, slot);
  }

  private long(at: number): bigint {
    return (BigInt(this.ints[at]!) << 32n) | BigInt(this.ints[at + 1]! >>> 0);
  }

  /** A snapshot does not store the number of children. So the `cversion` of a Stat from before a gap may be too high. */
  private oldImage(data: Buffer | null, aclId: number): ZnodeImage {
    const { ints } = this;
    return {
      data: data && detachedBytes(data),
      acl: aclId === openAclId ? openAcl : (this.acls.get(aclId) ?? closedAcl),
      stat: {
        czxid: this.long(column.czxid),
        mzxid: this.long(column.mzxid),
        ctime: this.long(column.ctime),
        mtime: this.long(column.mtime),
        version: ints[column.version]!,
        cversion: (ints[column.cversion]! * 2) | 0,
        aversion: ints[column.aversion]!,
        ephemeralOwner: this.long(column.ephemeralOwner),
        dataLength: data?.length ?? 0,
        numChildren: 0,
        pzxid: this.long(column.pzxid),
      },
    };
  }

  private compare(path: string, old: ZnodeImage | null, now: ZnodeImage | null): void {
    if (old !== null && now !== null && old.stat.czxid === now.stat.czxid)
      return this.changed(path, old, now);
    // A replaced znode was deleted no later than its successor was created.
    const goneBy = now?.stat.ctime ?? null;
    if (old !== null)
      this.add(path, this.hasOwnerEnded(old) ? 'sessionEnd' : 'delete', old, null, 0n, goneBy);
    if (now !== null) this.add(path, 'create', null, now, now.stat.czxid, now.stat.ctime);
  }

  /** Records value and ACL changes separately, as separate transactions made them. */
  private changed(path: string, old: ZnodeImage, now: ZnodeImage): void {
    const isSet = old.stat.mzxid !== now.stat.mzxid || !isEqual(old.data, now.data);
    const hasAcl = old.stat.aversion !== now.stat.aversion;
    const between = { stat: { ...now.stat, aversion: old.stat.aversion }, data: now.data, acl: old.acl };
    if (isSet) this.add(path, 'set', old, between, now.stat.mzxid, now.stat.mtime);
    if (hasAcl) this.add(path, 'acl', isSet ? between : old, now, 0n, null);
  }

  private hasOwnerEnded({ stat }: ZnodeImage): boolean {
    const { sessions, tree } = this.parts.database;
    const owner = stat.ephemeralOwner;
    return tree.kindOf(highHalf(owner), lowHalf(owner)) === 'session' && sessions.get(owner) === undefined;
  }

  private add(
    path: string,
    kind: ChangeDraft['kind'],
    before: ZnodeImage | null,
    after: ZnodeImage | null,
    zxid: bigint,
    time: bigint | null,
  ): void {
    const { fromMs, toMs, offsetMs } = this.parts;
    const writtenMs = time === null ? toMs : Number(time) + offsetMs;
    this.hasOldZnode ||= writtenMs < fromMs - skewMaxMs;
    // A restored znode has its original time, which does not say when it came back.
    const atMs = writtenMs <= fromMs ? toMs : Math.min(writtenMs, toMs);
    this.batch.push({ kind, path, atMs, zxid, session: 0n, sinceMs: fromMs, before, after });
    this.batchBytes += 500 + (before?.data?.length ?? 0) + (after?.data?.length ?? 0);
    if (this.batchBytes > batchBytesMax) this.flush();
  }

  private flush(): void {
    const { batch } = this;
    this.batch = [];
    this.batchBytes = 0;
    this.parts.found(batch.sort((one, other) => one.atMs - other.atMs));
  }

  /** Reports the znodes that only the new tree has. Call it after the whole old tree was read. */
  async end(): Promise<void> {
    const { database, known } = this.parts;
    const { nodes } = database.tree;
    let walked = 0;
    for (const slot of nodes.walk()) {
      if (this.seen[slot] !== 1 && slot !== rootSlot) {
        const path = nodes.path(slot);
        if (!known.has(path) && !isReserved(path)) this.compare(path, null, this.now(slot));
      }
      walked += 1;
      if (walked % znodesPerYield === 0) await turn();
    }
    for (const [path, found] of known)
      if (found && !this.seenPaths.has(path)) this.compare(path, null, found);
    this.flush();
  }
}

const isEqual = (one: Buffer | null, other: Buffer | null): boolean =>
  one === null || other === null ? one === other : one.equals(other);
