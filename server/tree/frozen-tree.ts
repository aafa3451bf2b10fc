import { detachedBytes } from '@/lib/protocol/detached-bytes';
import type { Acl } from '@/lib/protocol/data';
import type { DataTree } from './data-tree';
import { column, noSlot, rootSlot, slotInts, type SlotObserver } from './node-store';

/**
 * A tree as it was at one zxid, while transactions continue. It keeps the earlier state of each slot that changes. That
 * state includes the links to children and siblings, so following them never leads to a newer znode.
 */

export interface SlotImage {
  readonly row: Int32Array;
  readonly path: string;
  readonly data: Buffer | null;
  readonly acl: readonly Acl[];
}

const keptBytesMax = 256 << 20;
/** The heap that an image needs besides its value. */
const imageBytes = 400;

export class FrozenTree implements SlotObserver {
  readonly zxid: bigint;
  /** Why the tree can no longer be read, or null. */
  failure: string | null = null;
  /** Null for a slot that was free. */
  private readonly images = new Map<number, SlotImage | null>();
  private readonly slotsByPath = new Map<string, number>();
  private readonly slotCount: number;
  private keptBytes = 0;

  /** Create it between transactions. */
  constructor(
    readonly tree: DataTree,
    private readonly bytesMax = keptBytesMax,
  ) {
    this.zxid = tree.lastZxid;
    this.slotCount = tree.nodes.slotCount;
    tree.nodes.observe(this);
  }

  willChange(slot: number): void {
    if (slot >= this.slotCount || this.images.has(slot)) return;
    const { tree } = this;
    const { nodes } = tree;
    if (!nodes.isUsed(slot)) return void this.images.set(slot, null);
    const data = nodes.data(slot);
    this.keptBytes += imageBytes + (data?.length ?? 0);
    if (this.keptBytes > this.bytesMax)
      return this.close(`more than ${this.bytesMax >> 20} MiB of znodes changed meanwhile`);
    const path = nodes.path(slot);
    const row = nodes.row(slot).slice(nodes.base(slot), nodes.base(slot) + slotInts);
    this.images.set(slot, { row, path, data: data && detachedBytes(data), acl: tree.acl(slot) });
    this.slotsByPath.set(path, slot);
  }

  willClear(): void {
    this.close('the whole tree was replaced');
  }

  close(reason = 'the reading has ended'): void {
    this.failure ??= reason;
    this.tree.nodes.unobserve(this);
    this.images.clear();
    this.slotsByPath.clear();
  }

  /** Returns the earlier state of a slot, or null if the tree still has it. */
  image(slot: number): SlotImage | null {
    return this.images.size === 0 ? null : (this.images.get(slot) ?? null);
  }

  get(slot: number, at: number): number {
    return this.image(slot)?.row[at] ?? this.tree.nodes.get(slot, at);
  }

  find(path: string): number {
    if (path === '/') return rootSlot;
    const earlier = this.slotsByPath.get(path);
    if (earlier !== undefined) return earlier;
    const slot = this.tree.nodes.find(path);
    return slot >= this.slotCount || this.images.has(slot) ? noSlot : slot;
  }

  /** Returns the slot that follows `slot` in a depth-first walk below `top`, or `noSlot` at its end. */
  after(slot: number, top: number): number {
    const child = this.get(slot, column.firstChild);
    if (child !== noSlot) return child;
    for (let at = slot; at !== top; at = this.get(at, column.parent)) {
      const next = this.get(at, column.next);
      if (next !== noSlot) return next;
    }
    return noSlot;
  }
}
