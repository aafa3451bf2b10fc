import type { Acl } from '@/lib/protocol/data';
import { openAcl } from '@/lib/protocol/data';
import { noSlot, statInts } from '@/server/tree/node-store';

/**
 * A znode's state after all outstanding writes are applied (Apache's ChangeRecord). Writes are validated against these
 * records, so they can be logged together without waiting for each other. Reads never see them.
 */
export class ChangeRecord {
  path = '';
  /** The path's hash in the tree's index. */
  hash = 0;
  nextInBucket: ChangeRecord | null = null;
  exists = false;
  /** The node's slot in the tree, or −1 if it is not there yet. Valid for the next txn of this path. */
  slot = noSlot;
  /** StatPersisted, laid out like the first ints of a node's row. */
  readonly stat = new Int32Array(statInts);
  /**
   * The number of child creates, which is the next sequence number. After 2147483647 it wraps to negative values while
   * writes are outstanding. The tree's count does not wrap, so later writes start from that count again.
   */
  created = 0;
  numChildren = 0;
  acl: readonly Acl[] = openAcl;
  /** Data that is not in the tree yet. If `dataInTree` is set, read it from the tree instead. */
  data: Buffer | null = null;
  dataInTree = false;
  crc = 0;
  /** The last write that used this record. Once it is applied, the tree matches the record. */
  lastUse = 0;
  /** The last multi that changed it, and the last multi that recomputed its CRC. */
  changedIn = 0;
  countedIn = 0;

  clear(): void {
    this.exists = false;
    this.slot = noSlot;
    this.data = null;
    this.dataInTree = false;
    this.crc = 0;
  }

  /** For so few ints, a loop is several times faster than `fill`. */
  clearStat(): void {
    for (let at = 0; at < statInts; at += 1) this.stat[at] = 0;
  }

  copyFrom(other: ChangeRecord): void {
    this.path = other.path;
    this.hash = other.hash;
    this.exists = other.exists;
    this.slot = other.slot;
    this.stat.set(other.stat);
    this.created = other.created;
    this.numChildren = other.numChildren;
    this.acl = other.acl;
    this.data = other.data;
    this.dataInTree = other.dataInTree;
    this.crc = other.crc;
  }
}

const bucketsFirst = 1024;

/** A hash table of records by path. Every write adds and removes entries, which is slower with a Map. */
export class ChangeTable {
  private buckets: (ChangeRecord | null)[] = new Array<null>(bucketsFirst).fill(null);
  private count = 0;

  get size(): number {
    return this.count;
  }

  find(path: string, hash: number): ChangeRecord | null {
    let record: ChangeRecord | null = this.buckets[hash & (this.buckets.length - 1)] ?? null;
    while (record !== null && (record.hash !== hash || record.path !== path)) record = record.nextInBucket;
    return record;
  }

  /** The table must not already have a record for that path. */
  add(record: ChangeRecord): void {
    this.count += 1;
    if (this.count > this.buckets.length) this.grow();
    this.put(record);
  }

  private put(record: ChangeRecord): void {
    const bucket = record.hash & (this.buckets.length - 1);
    record.nextInBucket = this.buckets[bucket] ?? null;
    this.buckets[bucket] = record;
  }

  private grow(): void {
    const before = this.buckets;
    this.buckets = new Array<null>(before.length * 2).fill(null);
    for (const first of before) {
      let record: ChangeRecord | null = first;
      while (record !== null) {
        const next: ChangeRecord | null = record.nextInBucket;
        this.put(record);
        record = next;
      }
    }
  }

  /** The record must be in the table. */
  remove(record: ChangeRecord): void {
    const bucket = record.hash & (this.buckets.length - 1);
    let before = this.buckets[bucket]!;
    if (before === record) this.buckets[bucket] = record.nextInBucket;
    else {
      while (before.nextInBucket !== record) before = before.nextInBucket!;
      before.nextInBucket = record.nextInBucket;
    }
    record.nextInBucket = null;
    this.count -= 1;
  }
}
