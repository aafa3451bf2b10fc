import path from 'node:path';
import type { Random } from './random';

/**
 * A file system that guarantees no more than POSIX. Processes see its cache. A power loss keeps the synced data and any
 * subset of the rest: each sector, size change and name change survives independently.
 */

const sectorBytes = 512;

function resized(bytes: Buffer, size: number): Buffer {
  return size === bytes.length ? bytes : Buffer.concat([bytes], size);
}

export class Inode {
  cached: Buffer = Buffer.alloc(0);
  durable: Buffer = Buffer.alloc(0);
  /** A check's cached result for the durable bytes and name. Reset to null when they change. */
  noted: bigint | null = null;
  private readonly dirtySectors = new Set<number>();

  write(bytes: Buffer, position: number): void {
    const end = position + bytes.length;
    if (end > this.cached.length) this.resize(end);
    this.cached.set(bytes, position);
    this.soil(position, end);
  }

  resize(size: number): void {
    this.soil(size, this.cached.length);
    this.cached = resized(this.cached, size);
  }

  private soil(from: number, to: number): void {
    for (let sector = Math.floor(from / sectorBytes); sector * sectorBytes < to; sector += 1)
      this.dirtySectors.add(sector);
  }

  /** Makes the size and the sectors of this range durable. */
  sync(from = 0, to = Infinity): void {
    this.store(this.cached.length, (start) => start + sectorBytes > from && start < to);
  }

  losePower(random: Random): void {
    if (this.dirtySectors.size === 0 && this.cached.length === this.durable.length) return;
    this.store(random.pick([this.cached, this.cached, this.durable]).length, () => random.chance(0.5));
    this.dirtySectors.clear();
    this.cached = Buffer.from(this.durable);
  }

  private store(size: number, isStored: (start: number) => boolean): void {
    this.noted = null;
    this.durable = resized(this.durable, size);
    for (const sector of this.dirtySectors) {
      const start = sector * sectorBytes;
      if (!isStored(start)) continue;
      if (start < this.cached.length) this.cached.copy(this.durable, start, start, start + sectorBytes);
      this.dirtySectors.delete(sector);
    }
  }
}

/** A creation has no `from`, a removal has no `to`, and a rename is atomic. */
interface NameChange {
  readonly file: Inode;
  readonly from?: string;
  readonly to?: string;
}

function apply(names: Map<string, Inode>, { file, from, to }: NameChange): void {
  file.noted = null;
  if (from !== undefined) names.delete(from);
  if (to !== undefined) names.set(to, file);
}

export type DiskCall = readonly [
  operation: 'open' | 'close' | 'read' | 'write' | 'sync' | 'resize' | 'rename' | 'remove' | 'list' | 'stat',
  name: string,
];

export class FileSystem {
  names = new Map<string, Inode>();
  readonly durableNames = new Map<string, Inode>();
  /** The free space in bytes. */
  freeBytes = Infinity;
  /** A factor for the sync time: 1, or more on a slow disk. */
  slowness = 1;
  /** How much longer than usual a call takes. */
  stallMs: (call: DiskCall) => number = () => 0;
  private unsynced: NameChange[] = [];

  constructor(private readonly random: Random) {}

  change(change: NameChange): void {
    apply(this.names, change);
    this.unsynced.push(change);
  }

  syncFolder(folder: string): void {
    const isIn = ({ from, to }: NameChange): boolean => path.dirname(from ?? to!) === folder;
    for (const change of this.unsynced.filter(isIn)) apply(this.durableNames, change);
    this.unsynced = this.unsynced.filter((change) => !isIn(change));
  }

  losePower(): void {
    for (const change of this.unsynced.splice(0))
      if (this.random.chance(0.5)) apply(this.durableNames, change);
    this.names = new Map(this.durableNames);
    for (const file of this.names.values()) file.losePower(this.random);
  }
}
