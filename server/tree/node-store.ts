import { assert } from '@/lib/base/assert';
import type { JuteWriter } from '@/lib/jute/writer';
import { Arena } from './arena';
import { ChildLists } from './child-lists';
import { PathIndex } from './path-index';
import { emptyValue, ValueStore } from './value-store';

/**
 * Stores all znodes in typed arrays. A znode is a slot number, its fields are a row of `slotInts` ints in a chunk, and
 * its path is its only JavaScript object. The first 15 ints are StatPersisted in wire order (longs as two ints, high
 * first), so writing a Stat is a copy plus three computed fields. Children form a linked list through the rows.
 *
 * Invariants: a node's parent has a slot as long as the node has one, which the snapshot relies on. The root is slot 0
 * under both of its names, "" and "/". Its stored path is "".
 *
 * Typed arrays save memory and garbage collection.
 */

export const column = {
  czxid: 0,
  mzxid: 2,
  ctime: 4,
  mtime: 6,
  version: 8,
  /** Counts only creates of children. The cversion on the wire is 2 × this − numChildren. */
  cversion: 9,
  aversion: 10,
  ephemeralOwner: 11,
  pzxid: 13,
  parent: 15,
  firstChild: 16,
  next: 17,
  previous: 18,
  numChildren: 19,
  /** The node's CRC-32 in the tree digest. */
  crc: 20,
  aclId: 21,
  valueIndex: 22,
  /** −1 for null. */
  dataLength: 23,
} as const;

export const statInts = 15;
export const slotInts = 24;
const chunkBits = 12;
export const chunkSlots = 1 << chunkBits;
const chunkMask = chunkSlots - 1;

/**
 * The paths of containers, TTL nodes and a session's ephemerals are in JavaScript Sets, which throw beyond 2^24
 * entries. Creates are rejected well before that, leaving room for outstanding ones, because a logged transaction must
 * never fail to apply.
 */
export const znodesMax = 16_000_000;

export const noSlot = -1;
export const rootSlot = 0;

/** Is notified before the store changes. */
export interface SlotObserver {
  willChange(slot: number): void;
  willClear(): void;
}

export class NodeStore {
  /** Replaced instead of modified, because an observer may leave while it is notified. */
  private observers: readonly SlotObserver[] = [];
  private readonly chunks: Int32Array[] = [];
  private readonly paths: (string | undefined)[] = [];
  private readonly index: PathIndex;
  private readonly freeSlots: number[] = [];
  private arena = new Arena();
  private values = new ValueStore(this.arena);
  private readonly childLists = new ChildLists();
  /** Characters of paths plus bytes of data, the root's "/" included. */
  approximateBytes = 1;

  /** `hashSeed` must be random if clients choose the paths. */
  constructor(hashSeed = 0) {
    this.index = new PathIndex(this.paths, hashSeed);
    this.clear();
  }

  observe(observer: SlotObserver): void {
    this.observers = [...this.observers, observer];
  }

  unobserve(observer: SlotObserver): void {
    this.observers = this.observers.filter((other) => other !== observer);
  }

  /** The store's own methods call this. So must code that writes to a `row`, or releases the slot's ACL. */
  willChange(slot: number): void {
    if (this.observers.length > 0) for (const observer of this.observers) observer.willChange(slot);
  }

  /** Includes free slots. */
  get slotCount(): number {
    return this.paths.length;
  }

  isUsed(slot: number): boolean {
    return this.paths[slot] !== undefined;
  }

  clear(): void {
    for (const observer of this.observers) observer.willClear();
    this.index.clear();
    this.chunks.length = this.paths.length = this.freeSlots.length = 0;
    this.arena = new Arena();
    this.values = new ValueStore(this.arena);
    this.childLists.clear();
    this.approximateBytes = 1;
    this.index.add(this.index.hash(''), this.allocate(''));
  }

  /** Returns the chunk that contains the row. The row starts at `base(slot)`. */
  row(slot: number): Int32Array {
    return this.chunks[slot >> chunkBits]!;
  }

  base(slot: number): number {
    return (slot & chunkMask) * slotInts;
  }

  get(slot: number, at: number): number {
    return this.chunks[slot >> chunkBits]![(slot & chunkMask) * slotInts + at]!;
  }

  set(slot: number, at: number, value: number): void {
    this.willChange(slot);
    this.chunks[slot >> chunkBits]![(slot & chunkMask) * slotInts + at] = value;
  }

  getLong(slot: number, at: number): bigint {
    const row = this.row(slot);
    const base = this.base(slot) + at;
    return (BigInt(row[base]!) << 32n) | BigInt(row[base + 1]! >>> 0);
  }

  find(path: string): number {
    return this.findHashed(path, this.hash(path));
  }

  /** For callers that also look up the path in their own table. */
  hash(path: string): number {
    return this.index.hash(path);
  }

  /** Like `find`, with the path's hash already computed. */
  findHashed(path: string, hash: number): number {
    return path === '/' ? rootSlot : this.index.find(path, hash);
  }

  /** Finds the node that `path` names up to its last slash. */
  findParent(path: string): number {
    let slash = path.length - 1;
    while (slash >= 0 && path.charCodeAt(slash) !== 0x2f) slash -= 1;
    if (slash < 0) return noSlot;
    return slash === 1 && path.charCodeAt(0) === 0x2f ? rootSlot : this.index.findPrefix(path, slash);
  }

  /** Returns "" for the root. */
  path(slot: number): string {
    return this.paths[slot]!;
  }

  /** As in Apache, the root counts twice, once for each of its names. */
  get size(): number {
    return this.index.size + 1;
  }

  /**
   * Yields parents before children. The tree may change meanwhile: a node that remains is visited once, a node that is
   * deleted before its turn is not visited, and a new node may or may not be.
   */
  *walk(): Generator<number> {
    const visited = new Uint8Array(this.paths.length);
    const stack: number[] = [];
    for (let slot = 0; slot < visited.length; slot += 1) {
      if (this.paths[slot] === undefined) continue;
      for (let at = slot; at !== noSlot && visited[at] === 0; at = this.get(at, column.parent))
        stack.push(at);
      for (let at = stack.pop(); at !== undefined; at = stack.pop()) {
        if (!this.canVisit(at, visited)) continue;
        visited[at] = 1;
        yield at;
      }
    }
  }

  /** False if the node was deleted while its ancestors were visited, even if another node has reused its slot. */
  private canVisit(slot: number, visited: Uint8Array): boolean {
    if (this.paths[slot] === undefined) return false;
    const parent = this.get(slot, column.parent);
    return parent === noSlot || visited[parent] === 1;
  }

  /** Adds precomputed rows for the next `chunkSlots` new slots. They are zero except for those nodes' CRCs. */
  addChunk(rows: Int32Array): void {
    assert(
      this.paths.length === this.chunks.length * chunkSlots,
      'a chunk was added before the previous one was full',
    );
    this.chunks.push(rows);
  }

  private allocate(path: string): number {
    const used = this.freeSlots.pop();
    const slot = used ?? this.paths.length;
    if (slot >> chunkBits === this.chunks.length) this.chunks.push(this.arena.ints(slotInts << chunkBits));
    this.willChange(slot);
    this.paths[slot] = path;
    const row = this.row(slot);
    const base = this.base(slot);
    if (used !== undefined) row.fill(0, base, base + slotInts);
    row[base + column.parent] = noSlot;
    row[base + column.firstChild] = noSlot;
    row[base + column.next] = noSlot;
    row[base + column.previous] = noSlot;
    return slot;
  }

  /** Adds a node below `parent` with an empty Stat and no data. The path must be new. */
  add(path: string, parent: number): number {
    const slot = this.addUnindexed(path, parent);
    this.index.add(this.index.hash(path), slot);
    return slot;
  }

  /** Like `add`, but the node can be found by its path only after `indexWaiting`. */
  addLater(path: string, parent: number): number {
    const slot = this.addUnindexed(path, parent);
    this.index.addLater(this.index.hash(path), slot);
    return slot;
  }

  /** Indexes the nodes from `addLater`. Returns a slot whose path is a duplicate, or `noSlot`. */
  indexWaiting(): number {
    return this.index.addWaiting();
  }

  private addUnindexed(path: string, parent: number): number {
    const slot = this.allocate(path);
    this.childrenChange(parent);
    const first = this.get(parent, column.firstChild);
    const row = this.row(slot);
    const base = this.base(slot);
    row[base + column.parent] = parent;
    row[base + column.next] = first;
    row[base + column.dataLength] = -1;
    this.approximateBytes += path.length;
    if (first !== noSlot) this.set(first, column.previous, slot);
    this.set(parent, column.firstChild, slot);
    this.set(parent, column.numChildren, this.get(parent, column.numChildren) + 1);
    return slot;
  }

  /** Removes a node, which must have no children. */
  remove(slot: number): void {
    const parent = this.get(slot, column.parent);
    this.childrenChange(parent);
    const next = this.get(slot, column.next);
    const previous = this.get(slot, column.previous);
    if (previous === noSlot) this.set(parent, column.firstChild, next);
    else this.set(previous, column.next, next);
    if (next !== noSlot) this.set(next, column.previous, previous);
    this.set(parent, column.numChildren, this.get(parent, column.numChildren) - 1);
    this.setData(slot, null);
    this.approximateBytes -= this.path(slot).length;
    this.index.remove(this.index.hash(this.path(slot)), slot);
    this.paths[slot] = undefined;
    this.freeSlots.push(slot);
  }

  /** Call this before adding or removing a child, which happens only in `add`, `remove` and `clear`. */
  private childrenChange(parent: number): void {
    if (ChildLists.caches(this.get(parent, column.numChildren))) this.childLists.drop(parent);
  }

  /** Writes the names of a node's children as a jute vector, newest first. */
  writeChildren(writer: JuteWriter, slot: number): void {
    const count = this.get(slot, column.numChildren);
    if (!ChildLists.caches(count)) return this.writeNames(writer, slot, count);
    if (this.childLists.write(writer, slot)) return;
    const start = writer.size;
    this.writeNames(writer, slot, count);
    this.childLists.keep(slot, writer.view().subarray(start));
  }

  private writeNames(writer: JuteWriter, slot: number, count: number): void {
    const nameStart = this.path(slot).length + 1;
    writer.int(count);
    let child = this.get(slot, column.firstChild);
    for (; child !== noSlot; child = this.get(child, column.next)) {
      writer.ustring(this.path(child).slice(nameStart));
    }
  }

  setData(slot: number, data: Uint8Array | null): void {
    this.willChange(slot);
    const row = this.row(slot);
    const base = this.base(slot);
    const index = row[base + column.valueIndex]!;
    const length = row[base + column.dataLength]!;
    this.approximateBytes += (data === null ? 0 : data.length) - Math.max(length, 0);
    if (data === null) {
      this.values.free(index, length);
      row[base + column.valueIndex] = 0;
      row[base + column.dataLength] = -1;
      return;
    }
    row[base + column.valueIndex] = this.values.replace(index, length, data);
    row[base + column.dataLength] = data.length;
  }

  /** Like `setData`, for `length` bytes of `source`. A length of −1 means null. */
  setDataFrom(slot: number, source: DataView, from: number, length: number): void {
    const row = this.row(slot);
    const base = this.base(slot);
    if (row[base + column.dataLength]! >= 0) this.setData(slot, null);
    if (length < 0) return;
    this.approximateBytes += length;
    row[base + column.valueIndex] = this.values.putPart(source, from, length);
    row[base + column.dataLength] = length;
  }

  get hasHugeValues(): boolean {
    return this.values.hugeCount > 0;
  }

  /** Returns a view of the data, valid until any node changes. Returns null for null data. */
  data(slot: number): Buffer | null {
    const length = this.get(slot, column.dataLength);
    if (length < 0) return null;
    if (length === 0) return emptyValue;
    return this.values.view(this.get(slot, column.valueIndex), length);
  }

  /** Writes the data without a length. */
  writeValue(writer: JuteWriter, slot: number): void {
    this.values.writeTo(writer, this.get(slot, column.valueIndex), this.get(slot, column.dataLength));
  }

  /** Writes the data as a jute buffer: the length (−1 for null) and the bytes. */
  writeData(writer: JuteWriter, slot: number): void {
    const row = this.row(slot);
    const base = this.base(slot);
    const length = row[base + column.dataLength]!;
    writer.int(length);
    this.values.writeTo(writer, row[base + column.valueIndex]!, length);
  }
}
