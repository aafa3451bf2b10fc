import { JuteError } from '@/lib/jute/error';
import type { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import type { Acl } from '@/lib/protocol/data';
import { closedAcl } from './acl-cache';
import { specialPaths, type DataTree } from './data-tree';
import { compareHalves, getInt, joinHalves, longNumber, putInt } from '@/lib/base/ints';
import { chunkSlots, column, noSlot, rootSlot, slotInts, statInts } from './node-store';
import { nodeCrc } from './tree-digest';

/**
 * Writes a tree's nodes to a snapshot while transactions are still applied (a fuzzy snapshot). Nodes created after the
 * start are omitted, and replay recreates them. Changes to older nodes may or may not be included, and replay gives the
 * same result either way. An ACL that is newer than the snapshot's table is written as `laterAcl`, because its setACL
 * is also replayed.
 */
export class TreeWalk {
  private readonly slots: Generator<number>;
  private readonly zxidHigh: number;
  private readonly zxidLow: number;
  private readonly aclIdMax: number;

  constructor(private readonly tree: DataTree) {
    this.slots = tree.nodes.walk();
    this.zxidHigh = tree.lastZxidHigh;
    this.zxidLow = tree.lastZxidLow;
    this.aclIdMax = tree.acls.lastId;
  }

  /** Must be added to the snapshot's ACL table. It allows nobody, so a snapshot without its logs exposes no node. */
  get laterAcl(): { readonly aclId: bigint; readonly acl: readonly Acl[] } {
    return { aclId: BigInt(this.aclIdMax + 1), acl: closedAcl };
  }

  /** Writes up to `nodesMax` more nodes. Returns false when none is left. */
  write(writer: JuteWriter, nodesMax: number): boolean {
    for (let count = 0; count < nodesMax; count += 1) {
      const next = this.slots.next();
      if (next.done) return false;
      this.writeNode(writer, next.value);
    }
    return true;
  }

  private writeNode(writer: JuteWriter, slot: number): void {
    const { nodes } = this.tree;
    const row = nodes.row(slot);
    const base = nodes.base(slot);
    const age = compareHalves(row[base]!, row[base + 1]!, this.zxidHigh, this.zxidLow);
    if (age > 0) return;
    writer.ustring(nodes.path(slot));
    nodes.writeData(writer, slot);
    const aclId = row[base + column.aclId]!;
    const at = writer.reserve(8 + statInts * 4);
    const { target } = writer;
    const written = aclId > this.aclIdMax ? this.aclIdMax + 1 : aclId;
    putInt(target, at, written < 0 ? -1 : 0);
    putInt(target, at + 4, written);
    for (let index = 0; index < statInts; index += 1) {
      putInt(target, at + 8 + index * 4, row[base + index]!);
    }
  }
}

/** `long aclId, StatPersisted`, which follow a node's data. */
const tailBytes = 8 + statInts * 4;
const slashCode = 47;

class Tails {
  private bytes: Buffer | null = null;
  view: DataView = new DataView(new ArrayBuffer(0));

  /** Copies the Stat of the tail at `at` into a row, and returns the ACL id. */
  read(bytes: Buffer, at: number, row: Int32Array, base: number): number {
    if (bytes !== this.bytes) {
      this.bytes = bytes;
      this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    }
    const { view } = this;
    for (let index = 0; index < statInts; index += 1) row[base + index] = view.getInt32(at + 8 + index * 4);
    const high = view.getInt32(at);
    const low = view.getInt32(at + 4);
    return high === low >> 31 ? low : longNumber(high, low);
  }
}

/** Reads nodes, parents first, into a cleared tree. Slots are assigned in this order. */
export class TreeRestore {
  private readonly tails = new Tails();
  private lastSlot = rootSlot;
  /** Null except during a bulk load. */
  private preparedRows: ((chunk: number) => Int32Array | null) | null = null;
  /** Whether the current chunk of rows has precomputed CRCs. */
  private hasCrcs = false;

  constructor(private readonly tree: DataTree) {}

  /** See server/storage/contract: SnapshotSink. */
  inBulk(preparedRows: (chunk: number) => Int32Array | null): () => void {
    this.preparedRows = preparedRows;
    return () => this.index(0);
  }

  /** Reads one node after its path: `buffer data, long aclId, StatPersisted`. */
  node(path: string, reader: JuteReader): void {
    const { tree } = this;
    const { nodes, acls } = tree;
    const { bytes } = reader;
    const length = reader.skipBuffer();
    const dataEnd = reader.need(tailBytes);
    const dataStart = dataEnd - Math.max(length, 0);
    // A node that never had a child is unlikely to be looked up as a parent.
    const canWait = this.preparedRows !== null && getInt(bytes, dataEnd + 8 + column.cversion * 4) === 0;
    const slot = path.length === 0 ? rootSlot : this.add(path, canWait, dataEnd);
    const row = nodes.row(slot);
    const base = nodes.base(slot);
    row[base + column.aclId] = acls.retainId(this.tails.read(bytes, dataEnd, row, base));
    nodes.setDataFrom(slot, this.tails.view, dataStart, length);
    if (this.hasCrcs && slot !== rootSlot) tree.digest.add(row[base + column.crc]!);
    else if (tree.digestEnabled)
      tree.replaceCrc(slot, nodeCrc(path, bytes, row, base, null, dataStart, dataEnd));
    tree.adopt(slot);
  }

  private add(path: string, canWait: boolean, offset: number): number {
    const { nodes } = this.tree;
    let parent = nodes.findParent(path);
    if (parent === noSlot) {
      this.index(offset);
      parent = nodes.findParent(path);
    }
    if (parent === noSlot || path.charCodeAt(0) !== slashCode)
      throw new JuteError(`the parent of ${path} is missing`, offset);
    if (((this.lastSlot + 1) & (chunkSlots - 1)) === 0) this.beginChunk();
    if (canWait) return (this.lastSlot = nodes.addLater(path, parent));
    if (nodes.find(path) !== noSlot) throw new JuteError(`${path} appears twice`, offset);
    return (this.lastSlot = nodes.add(path, parent));
  }

  private beginChunk(): void {
    const rows = this.preparedRows?.((this.lastSlot + 1) / chunkSlots) ?? null;
    this.hasCrcs = rows !== null;
    if (rows !== null) this.tree.nodes.addChunk(rows);
  }

  private index(offset: number): void {
    const { nodes } = this.tree;
    const duplicate = nodes.indexWaiting();
    if (duplicate !== noSlot) throw new JuteError(`${nodes.path(duplicate)} appears twice`, offset);
  }
}

/** Skips the configuration znode, which members write without a transaction. The tree must have no free slots. */
export function newestIn({ nodes }: DataTree): { readonly zxid: bigint; readonly timeMs: number } {
  const config = nodes.find(specialPaths.config);
  let high = 0;
  let low = 0;
  let timeMs = 0;
  const consider = (row: Int32Array, at: number): void => {
    if (compareHalves(row[at]!, row[at + 1]!, high, low) <= 0) return;
    high = row[at]!;
    low = row[at + 1]!;
  };
  for (let slot = nodes.size - 2; slot >= 0; slot -= 1) {
    if (slot === config) continue;
    const row = nodes.row(slot);
    const base = nodes.base(slot);
    consider(row, base + column.mzxid);
    consider(row, base + column.pzxid);
    timeMs = Math.max(timeMs, longNumber(row[base + column.mtime]!, row[base + column.mtime + 1]!));
  }
  return { zxid: joinHalves(high, low), timeMs };
}

/** Shared memory triggers no garbage collections in V8, and a message does not copy it. */
const sharedRows = (): Int32Array => new Int32Array(new SharedArrayBuffer(chunkSlots * slotInts * 4));

/** Writes nodes' CRCs into empty rows, at the slots that `TreeRestore` will assign, and emits each full chunk. */
export class NodeCrcs {
  private readonly tails = new Tails();
  private readonly stat = new Int32Array(statInts);
  private rows = sharedRows();
  private count = rootSlot + 1;

  constructor(private readonly prepared: (rows: Int32Array) => void) {}

  node(path: string, reader: JuteReader): void {
    const length = Math.max(reader.skipBuffer(), 0);
    const dataEnd = reader.need(tailBytes);
    if (path.length === 0) return;
    this.tails.read(reader.bytes, dataEnd, this.stat, 0);
    const crc = nodeCrc(path, reader.bytes, this.stat, 0, null, dataEnd - length, dataEnd);
    this.rows[this.count++ * slotInts + column.crc] = crc;
    if (this.count < chunkSlots) return;
    this.prepared(this.rows);
    this.rows = sharedRows();
    this.count = 0;
  }
}
