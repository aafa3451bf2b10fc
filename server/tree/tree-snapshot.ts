import { JuteError } from '@/lib/jute/error';
import type { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import type { Acl } from '@/lib/protocol/data';
import { closedAcl } from './acl-cache';
import type { DataTree } from './data-tree';
import { compareHalves, longNumber, putInt } from '@/lib/base/ints';
import { column, noSlot, rootSlot, statInts } from './node-store';
import { addedMax } from './path-index';
import { nodeCrc } from './tree-digest';

/**
 * The nodes of a tree to and from a snapshot. The walk goes on while transactions are applied ("fuzzy"): nodes younger
 * than the start are left out and come back by replay; changes of older ones may be in it or not, and replay makes both
 * alike. An ACL newer than the table written at the start goes out as `laterAcl`, because its setACL is replayed too.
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

  /** Belongs into the snapshot's table. It allows nobody: a snapshot without its logs must not open a node. */
  get laterAcl(): { readonly aclId: bigint; readonly acl: readonly Acl[] } {
    return { aclId: BigInt(this.aclIdMax + 1), acl: closedAcl };
  }

  /** Writes up to `nodesMax` further nodes; false when none is left. */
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

/** `long aclId, StatPersisted`, behind a node's data. */
const tailBytes = 8 + statInts * 4;
const slashCode = 47;

/** Reads the tails of nodes through one view for each buffer. */
class Tails {
  private bytes: Buffer | null = null;
  private view: DataView = new DataView(new ArrayBuffer(0));

  /** Copies the Stat of the tail at `at` into a row, and returns the number of the ACL. */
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

/** Reads nodes, parents first, into a cleared tree. They get their slots in this order. */
export class TreeRestore {
  private readonly tails = new Tails();
  private lastSlot = rootSlot;
  private unindexed = 0;
  private unindexedMax = 1;
  private countsCrcs: boolean;

  constructor(private readonly tree: DataTree) {
    this.countsCrcs = tree.digestEnabled;
  }

  /** See server/storage/contract: SnapshotSink. */
  inBulk(awaitsCrcs: boolean): (crcs: Int32Array | null) => void {
    const { tree } = this;
    this.unindexedMax = addedMax;
    if (awaitsCrcs) this.countsCrcs = false;
    return (crcs) => {
      this.index(0);
      if (!awaitsCrcs || !tree.digestEnabled) return;
      const isWhole = crcs?.length === this.lastSlot + 1;
      for (let slot = rootSlot; slot <= this.lastSlot; slot += 1)
        if (isWhole && slot !== rootSlot) tree.replaceCrc(slot, crcs[slot]!);
        else tree.recountCrc(slot);
    };
  }

  /** Reads one node after its path: `buffer data, long aclId, StatPersisted`. */
  node(path: string, reader: JuteReader): void {
    const { tree } = this;
    const { nodes, acls } = tree;
    const { bytes } = reader;
    const length = reader.skipBuffer();
    const dataEnd = reader.need(tailBytes);
    const dataStart = dataEnd - Math.max(length, 0);
    const slot = path.length === 0 ? rootSlot : this.add(path, dataEnd);
    const row = nodes.row(slot);
    const base = nodes.base(slot);
    row[base + column.aclId] = acls.join(this.tails.read(bytes, dataEnd, row, base));
    nodes.setDataFrom(slot, bytes, dataStart, length);
    if (this.countsCrcs) tree.replaceCrc(slot, nodeCrc(path, bytes, row, base, dataStart, dataEnd));
    tree.adopt(slot);
  }

  private add(path: string, offset: number): number {
    const { nodes } = this.tree;
    let parent = nodes.findParent(path);
    if (parent === noSlot) {
      this.index(offset);
      parent = nodes.findParent(path);
    }
    if (parent === noSlot || path.charCodeAt(0) !== slashCode)
      throw new JuteError(`the parent of ${path} is missing`, offset);
    this.lastSlot = nodes.addUnindexed(path, parent);
    this.unindexed += 1;
    if (this.unindexed >= this.unindexedMax) this.index(offset);
    return this.lastSlot;
  }

  private index(offset: number): void {
    const { nodes } = this.tree;
    const twice = nodes.indexFrom(this.lastSlot + 1 - this.unindexed);
    this.unindexed = 0;
    if (twice !== noSlot) throw new JuteError(`${nodes.path(twice)} is there twice`, offset);
  }
}

/** The CRCs of a snapshot's nodes, without a tree. */
export class NodeCrcs {
  private readonly tails = new Tails();
  private readonly stat = new Int32Array(statInts);
  private crcs = new Int32Array(1024);
  private count = rootSlot + 1;

  /** By the slots that `TreeRestore` gives; the root's is left out as 0. */
  get bySlot(): Int32Array {
    return this.crcs.subarray(0, this.count);
  }

  node(path: string, reader: JuteReader): void {
    const length = Math.max(reader.skipBuffer(), 0);
    const dataEnd = reader.need(tailBytes);
    if (path.length === 0) return;
    if (this.count === this.crcs.length) {
      const larger = new Int32Array(this.count * 2);
      larger.set(this.crcs);
      this.crcs = larger;
    }
    this.tails.read(reader.bytes, dataEnd, this.stat, 0);
    this.crcs[this.count++] = nodeCrc(path, reader.bytes, this.stat, 0, dataEnd - length, dataEnd);
  }
}
