import { Fifo } from '@/lib/base/fifo';
import { KeyedQueues } from '@/lib/base/keyed-queues';
import { column, noSlot, statInts } from '@/server/tree/node-store';
import type { DataTree } from '@/server/tree/data-tree';
import { nodeCrc, TreeDigest } from '@/server/tree/tree-digest';
import type { Txn } from '@/server/tree/txn';
import { ChangeRecord, ChangeTable } from './change-records';

const poolMax = 16_384;

/** The changes of the current multi. CRCs are computed at its end, once per node. */
interface Multi {
  readonly use: number;
  /** Each record's state before the multi. Null means that the node did not exist. */
  readonly undo: { readonly record: ChangeRecord; readonly before: ChangeRecord | null }[];
  readonly counts: { readonly record: ChangeRecord; readonly part: Txn; readonly crc: CrcField }[];
}

/** The transaction field that receives a precomputed CRC. */
type CrcField = 'nodeCrc' | 'parentCrc';

/**
 * The change records of all outstanding writes, and the tree's digest after those writes. A "use" is the sequence
 * number of a write. Records are released in that order.
 */
export class OutstandingChanges {
  readonly digest = new TreeDigest();
  private readonly records = new ChangeTable();
  private readonly pool: ChangeRecord[] = [];
  /** A queue of records in order of use, parallel to `uses`. */
  private readonly touched = new Fifo<ChangeRecord>();
  private readonly uses = new Fifo<number>();
  /** The outstanding creates of ephemerals. Only a closing session needs the index, so it covers the first `indexed`. */
  private readonly ephemerals = new Fifo<{
    readonly sessionId: bigint;
    readonly path: string;
    readonly use: number;
  }>();
  private readonly ephemeralsBySession = new KeyedQueues<bigint, string>();
  private indexed = 0;
  /** The parent of the last create or delete. The next one often has the same parent. */
  private lastParent: ChangeRecord | null = null;
  /** Set while a multi is being validated. */
  private multi: Multi | null = null;
  private readonly digestBefore = new TreeDigest();

  constructor(
    private readonly tree: DataTree,
    private readonly digestEnabled: boolean,
  ) {}

  /** Call this after the tree is restored. */
  reset(): void {
    this.digest.copyFrom(this.tree.digest);
  }

  get size(): number {
    return this.records.size;
  }

  addEphemeral(sessionId: bigint, path: string, use: number): void {
    this.ephemerals.push({ sessionId, path, use });
  }

  /** The ephemerals that the session's outstanding writes create. Some may be deleted or rolled back again. */
  ephemeralsAdded(sessionId: bigint): Iterable<string> {
    for (; this.indexed < this.ephemerals.size; this.indexed += 1) {
      const added = this.ephemerals.at(this.indexed)!;
      this.ephemeralsBySession.push(added.sessionId, added.path);
    }
    return this.ephemeralsBySession.all(sessionId);
  }

  /** Returns the node's state after the outstanding writes, or null if it will not exist. */
  find(name: string, use: number): ChangeRecord | null {
    const path = name === '/' ? '' : name;
    const hash = this.tree.nodes.hash(path);
    const known = this.records.find(path, hash);
    if (known !== null) {
      this.touch(known, use);
      return known.exists ? known : null;
    }
    const slot = this.tree.nodes.findHashed(path, hash);
    if (slot === noSlot) return null;
    const record = this.load(slot, hash);
    this.records.add(record);
    this.touch(record, use);
    return record;
  }

  /** Like `find`, for the parent of `path`. `slash` is the index of the path's last slash. */
  findParent(path: string, slash: number, use: number): ChangeRecord | null {
    const last = this.lastParent;
    if (last !== null && last.exists && last.path.length === slash && path.startsWith(last.path)) {
      this.touch(last, use);
      return last;
    }
    return (this.lastParent = this.find(path.slice(0, slash), use));
  }

  private load(slot: number, hash: number): ChangeRecord {
    const { nodes } = this.tree;
    const record = this.pool.pop() ?? new ChangeRecord();
    const row = nodes.row(slot);
    const base = nodes.base(slot);
    record.path = nodes.path(slot);
    record.hash = hash;
    record.exists = true;
    record.slot = slot;
    for (let at = 0; at < statInts; at += 1) record.stat[at] = row[base + at]!;
    record.created = row[base + column.cversion]!;
    record.numChildren = row[base + column.numChildren]!;
    record.acl = this.tree.acl(slot);
    record.dataInTree = true;
    record.crc = row[base + column.crc]!;
    return record;
  }

  /** Returns a record for a node to create, or null if the node will already exist. The caller sets `exists`. */
  reserve(path: string, use: number): ChangeRecord | null {
    const { nodes } = this.tree;
    const hash = nodes.hash(path);
    let record = this.records.find(path, hash);
    if (record === null ? nodes.findHashed(path, hash) !== noSlot : record.exists) return null;
    if (record === null) {
      record = this.pool.pop() ?? new ChangeRecord();
      record.path = path;
      record.hash = hash;
      record.clear();
      this.records.add(record);
    }
    this.touch(record, use);
    return record;
  }

  private touch(record: ChangeRecord, use: number): void {
    if (record.lastUse === use) return;
    record.lastUse = use;
    this.touched.push(record);
    this.uses.push(use);
  }

  /** Call this before changing a record. */
  change(record: ChangeRecord): void {
    const { multi } = this;
    if (multi === null || record.changedIn === multi.use) return;
    record.changedIn = multi.use;
    const before = record.exists ? (this.pool.pop() ?? new ChangeRecord()) : null;
    before?.copyFrom(record);
    multi.undo.push({ record, before });
  }

  /** Updates the digest for a changed node, and stores its CRC in the transaction. A multi defers this to its end. */
  count(record: ChangeRecord, txn: Txn, crc: CrcField): void {
    if (!this.digestEnabled) return;
    if (this.multi !== null) return void this.multi.counts.push({ record, part: txn, crc });
    this.recompute(record);
    txn[crc] = record.crc;
  }

  private recompute(record: ChangeRecord): void {
    const data = record.dataInTree ? this.tree.nodes.data(record.slot) : record.data;
    const crc = record.exists ? nodeCrc(record.path, data, record.stat, 0, this.tree.pathEncoder) : 0;
    this.digest.remove(record.crc);
    this.digest.add(crc);
    record.crc = crc;
  }

  remove(record: ChangeRecord): void {
    this.change(record);
    this.digest.remove(record.crc);
    record.clear();
  }

  beginMulti(use: number): void {
    this.multi = { use, undo: [], counts: [] };
    this.digestBefore.copyFrom(this.digest);
  }

  endMulti(): void {
    const { use, undo, counts } = this.multi!;
    for (const { record, part, crc } of counts) {
      if (record.countedIn !== use) this.recompute(record);
      record.countedIn = use;
      part[crc] = record.crc;
    }
    for (const { before } of undo) if (before !== null) this.toPool(before);
    this.multi = null;
  }

  /** Undoes all changes since `beginMulti`. `endMulti` must still be called. */
  rollBack(): void {
    const { use, undo } = this.multi!;
    for (const { record, before } of undo) {
      if (before === null) record.clear();
      else record.copyFrom(before);
    }
    this.digest.copyFrom(this.digestBefore);
    this.multi = { use, undo: [], counts: [] };
  }

  /** Called after write number `use` is applied. Releases the records that no later write has used. */
  release(use: number): void {
    while (this.ephemerals.size > 0 && this.ephemerals.at(0)!.use <= use) {
      const { sessionId } = this.ephemerals.shift()!;
      if (this.indexed === 0) continue;
      this.indexed -= 1;
      this.ephemeralsBySession.shift(sessionId);
    }
    while (this.uses.size > 0 && this.uses.at(0)! <= use) {
      const record = this.touched.shift()!;
      if (record.lastUse === this.uses.shift()) this.recycle(record);
    }
  }

  private recycle(record: ChangeRecord): void {
    this.records.remove(record);
    if (record === this.lastParent) this.lastParent = null;
    record.lastUse = 0;
    this.toPool(record);
  }

  private toPool(record: ChangeRecord): void {
    record.data = null;
    if (this.pool.length < poolMax) this.pool.push(record);
  }
}
