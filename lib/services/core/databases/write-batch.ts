import 'server-only';
import { clock } from '@/lib/config/clock';
import { singleton } from '@/lib/config/singleton';
import type { Db } from '@/lib/store/sqlite/driver';
import { every, type Loop } from '../periodic/every';
import { fullDisk } from '../disk/disk-state';

/**
 * Collects the routine writes of all clusters into one transaction, because each transaction writes whole pages. A
 * crash loses the writes of the last seconds.
 */

const everyMs = 10_000;
/** Lets the probes that began just before a multiple of `everyMs` finish. */
const graceMs = 500;
/** While the disk is full, the oldest writes beyond this number are dropped. */
const waitingMax = 20_000;

class WriteBatch {
  private readonly writes = new Map<string, () => void>();
  private readonly loop: Loop = every(
    'storing',
    () => null,
    // The reserve of a full disk is not for routine writes.
    () => (fullDisk() === null ? this.flush() : this.loop.runIn(everyMs)),
  );

  constructor(private readonly db: Db) {}

  add(key: string, write: () => void): void {
    if (this.writes.size === 0) this.loop.runIn(everyMs - ((clock.now() - graceMs) % everyMs));
    this.writes.set(key, write);
    if (this.writes.size > waitingMax) this.writes.delete(this.writes.keys().next().value!);
  }

  flush(): void {
    const writes = [...this.writes.values()];
    this.writes.clear();
    if (writes.length > 0) this.db.transaction(() => writes.forEach((write) => write()))();
  }
}

const batches = singleton('writeBatches', () => new WeakMap<Db, WriteBatch>());

/** Runs `write` within ten seconds. It replaces a waiting write with the same key, and must not begin a transaction. */
export function writeLater(db: Db, key: string, write: () => void): void {
  const batch = batches().getOrInsertComputed(db, () => new WriteBatch(db));
  batch.add(key, write);
}

/** Runs the waiting writes before a database closes or a cluster ends. */
export function flushWrites(db: Db): void {
  try {
    batches().get(db)?.flush();
  } catch {
    // The regular writes report a full disk, and nothing here may keep the console from stopping.
  }
}
