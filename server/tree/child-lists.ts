import { detachedBytes } from '@/lib/protocol/detached-bytes';
import type { JuteWriter } from '@/lib/jute/writer';

/** Shorter lists are encoded as fast as they are looked up. */
const cachedChildrenMin = 16;
/** The total size limit of the cache. A single larger list is not cached. */
const cacheBytesMax = 32 * 1024 * 1024;

/**
 * An LRU cache of encoded child lists (vectors of names). A list is cached from its first read until a child is added
 * or removed. Clients that watch children read the whole list after every change, and often a hundred sessions read the
 * same one. Only nodes with at least `cachedChildrenMin` children are cached.
 */
export class ChildLists {
  /** By slot, least recently read first. */
  private readonly lists = new Map<number, Buffer>();
  private bytes = 0;

  constructor(private readonly bytesMax = cacheBytesMax) {}

  static caches(childrenCount: number): boolean {
    return childrenCount >= cachedChildrenMin;
  }

  /** Writes the cached list. Returns false if there is none. */
  write(writer: JuteWriter, slot: number): boolean {
    const list = this.lists.get(slot);
    if (list === undefined) return false;
    this.lists.delete(slot);
    this.lists.set(slot, list);
    writer.raw(list);
    return true;
  }

  /** Caches a copy of a list that was just written. */
  keep(slot: number, list: Buffer): void {
    if (list.length > this.bytesMax) return;
    this.drop(slot);
    for (const oldest of this.lists.keys()) {
      if (this.bytes + list.length <= this.bytesMax) break;
      this.drop(oldest);
    }
    this.lists.set(slot, detachedBytes(list));
    this.bytes += list.length;
  }

  /** Call this before a node's children change. */
  drop(slot: number): void {
    const list = this.lists.get(slot);
    if (list === undefined) return;
    this.lists.delete(slot);
    this.bytes -= list.length;
  }

  clear(): void {
    this.lists.clear();
    this.bytes = 0;
  }
}
