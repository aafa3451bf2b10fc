import { highHalf } from '@/lib/base/ints';
import { JuteWriter } from '@/lib/jute/writer';
import type { Acl } from '@/lib/protocol/data';
import { ttlTop } from '@/lib/protocol/owners';
import { rowInt, rowInts, rowLong, type CopyBatch, type CopyWalkOptions } from '@/lib/protocol/tree-copy';
import type { FrozenTree } from './frozen-tree';
import { column, noSlot } from './node-store';
import { ZnodeFilter } from './text-filter';

/** A depth-first walk of a frozen tree, in the batches of lib/protocol/tree-copy.ts. One takes a few milliseconds. */

const batchZnodes = 4_096;
const batchBytes = 1 << 20;
/** The work that a filter may do in one batch, in bytes of values. Each znode counts as some more. */
const filteredBytesMax = 2 << 20;
const znodeBytes = 100;

/** The position of a long's high half in this machine's byte order. */
const high = highHalf(new BigInt64Array(Int32Array.of(1, 0).buffer)[0]!) === 1 ? 0 : 1;
const low = 1 - high;

/** Shared by all cursors, so a batch is valid only until the next one is made. */
const scratch = { rows: new Int32Array(0), names: new JuteWriter(), values: new JuteWriter() };

/** A znode whose children are being walked. */
interface Level {
  readonly position: number;
  readonly nameStart: number;
  next: number;
}

function putLong(rows: Int32Array, at: number, row: Int32Array, from: number): void {
  rows[at + high] = row[from]!;
  rows[at + low] = row[from + 1]!;
}

/** Writes a Stat as clients see it. See also server/processors/stat-reply.ts. */
function putStat(rows: Int32Array, at: number, row: Int32Array, base: number, showsOwner: boolean): void {
  putLong(rows, at + 2 * rowLong.czxid, row, base + column.czxid);
  putLong(rows, at + 2 * rowLong.mzxid, row, base + column.mzxid);
  putLong(rows, at + 2 * rowLong.ctime, row, base + column.ctime);
  putLong(rows, at + 2 * rowLong.mtime, row, base + column.mtime);
  putLong(rows, at + 2 * rowLong.pzxid, row, base + column.pzxid);
  const owner = at + 2 * rowLong.ephemeralOwner;
  if (showsOwner) putLong(rows, owner, row, base + column.ephemeralOwner);
  else rows[owner] = rows[owner + 1] = 0;
  const children = row[base + column.numChildren]!;
  rows[at + rowInt.version] = row[base + column.version]!;
  rows[at + rowInt.cversion] = row[base + column.cversion]! * 2 - children;
  rows[at + rowInt.aversion] = row[base + column.aversion]!;
  rows[at + rowInt.dataLength] = row[base + column.dataLength]!;
  rows[at + rowInt.numChildren] = children;
}

/** The reader would take a TTL in the format of 3.5.3 for a session id. */
function normalizeTtl(rows: Int32Array, at: number): void {
  const half = at + 2 * rowLong.ephemeralOwner + high;
  rows[half] = ttlTop | (rows[half]! & 0xff);
}

/** Appends `path` from `start` on, in UTF-8. */
function putName(names: JuteWriter, path: string, start: number): void {
  const at = names.reserve((path.length - start) * 3);
  const { target } = names;
  let end = at;
  let all = 0;
  for (let index = start; index < path.length; index += 1) all |= target[end++] = path.charCodeAt(index);
  names.truncate(all < 0x80 ? end : at + target.write(path.slice(start), at));
}

export class TreeCursor {
  private readonly levels: Level[] = [];
  private nextRoot = 0;
  /** The number of znodes so far. */
  private position = 0;
  private readonly filter: ZnodeFilter | null;
  private filteredBytes = 0;

  constructor(
    private readonly frozen: FrozenTree,
    private readonly options: CopyWalkOptions,
    private readonly znodesMax = batchZnodes,
  ) {
    this.filter = options.filter === undefined ? null : new ZnodeFilter(options.filter);
  }

  /** Leaves out the remaining descendants of the znode at this position of the walk. */
  skip(position: number): void {
    const depth = this.levels.findIndex((level) => level.position === position);
    if (depth >= 0) this.levels.length = depth;
  }

  /** Returns the next slot, whose ancestors are then `levels`. */
  private advance(): number {
    const { levels, frozen } = this;
    for (; levels.length > 0; levels.pop()) {
      const level = levels[levels.length - 1]!;
      const slot = level.next;
      if (slot === noSlot) continue;
      level.next = frozen.get(slot, column.next);
      return slot;
    }
    const { roots } = this.options;
    while (this.nextRoot < roots.length) {
      const slot = frozen.find(roots[this.nextRoot++]!);
      if (slot !== noSlot) return slot;
    }
    return noSlot;
  }

  /** Passes over the next siblings of a leaf while they are like it and cannot match. Returns their number. */
  private passAlike(filter: ZnodeFilter, level: Level, aclId: number): number {
    const { frozen } = this;
    const { nodes } = frozen.tree;
    let count = 0;
    for (; level.next !== noSlot && this.filteredBytes < filteredBytesMax; count += 1) {
      const slot = level.next;
      if (frozen.image(slot) !== null) break;
      const row = nodes.row(slot);
      const base = nodes.base(slot);
      if (row[base + column.firstChild] !== noSlot || row[base + column.aclId] !== aclId) break;
      const path = nodes.path(slot);
      const value = this.options.hasValues ? nodes.data(slot) : null;
      this.filteredBytes += znodeBytes + path.length + (value?.length ?? 0);
      if (filter.mayMatchName(path, level.nameStart) || filter.isKept(path)) break;
      if (value !== null && filter.mayMatchValue(value)) break;
      level.next = row[base + column.next]!;
    }
    return count;
  }

  next(): { readonly batch: CopyBatch; readonly parts: readonly Uint8Array[] } {
    const { frozen, levels, options, filter } = this;
    const { tree } = frozen;
    const { nodes } = tree;
    if (scratch.rows.length === 0) scratch.rows = new Int32Array(batchZnodes * rowInts);
    const { rows, names, values } = scratch;
    names.reset();
    values.reset();
    const acls: (readonly Acl[])[] = [];
    const aclIndexes = new Map<number, number>();
    this.filteredBytes = 0;
    let count = 0;
    let isLast = false;
    for (; count < this.znodesMax && names.size + values.size < batchBytes; count += 1) {
      if (this.filteredBytes >= filteredBytesMax) break;
      const slot = this.advance();
      isLast = slot === noSlot;
      if (isLast) break;
      const image = frozen.image(slot);
      const row = image === null ? nodes.row(slot) : image.row;
      const base = image === null ? nodes.base(slot) : 0;
      const path = image === null ? nodes.path(slot) : image.path;
      const at = count * rowInts;
      const kind = tree.kindOf(row[base + column.ephemeralOwner]!, row[base + column.ephemeralOwner + 1]!);
      putStat(rows, at, row, base, kind === 'session' || options.hasKinds === true);
      if (kind === 'ttl' && options.hasKinds === true) normalizeTtl(rows, at);
      const aclId = row[base + column.aclId]!;
      let aclIndex = aclIndexes.get(aclId);
      if (aclIndex === undefined)
        aclIndexes.set(aclId, (aclIndex = acls.push(image?.acl ?? tree.acl(slot)) - 1));
      const depth = levels.length;
      const nameStart = depth === 0 ? 0 : levels[depth - 1]!.nameStart;
      rows[at + rowInt.acl] = aclIndex;
      rows[at + rowInt.depth] = depth;
      rows[at + rowInt.nameLength] = path.length - nameStart;
      putName(names, path, nameStart);
      if (options.hasValues && image === null) nodes.writeValue(values, slot);
      else if (options.hasValues && image?.data) values.raw(image.data);
      const next = row[base + column.firstChild]!;
      const leads = filter !== null && next === noSlot && depth > 0 && !filter.isKept(path);
      rows[at + rowInt.alike] = leads ? this.passAlike(filter, levels[depth - 1]!, aclId) : 0;
      if (next !== noSlot && depth !== options.depth)
        levels.push({ position: this.position + count, nameStart: path.length + 1, next });
    }
    this.position += count;
    const parts = [new Uint8Array(rows.buffer, 0, count * rowInts * 4), names.view(), values.view()];
    return { batch: { count, nameBytes: names.size, acls, isLast }, parts };
  }
}
