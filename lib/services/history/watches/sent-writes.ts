import 'server-only';
import { LRUCache } from 'lru-cache';
import { writesBetween, type WriteFacts } from '@/lib/api/merged-writes';
import type { WatchedChangesResponse } from '@/lib/api/saved-watches';
import type { ClusterSettings } from '@/lib/config/settings';
import type { StoredChange } from '@/lib/data/history/changes';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { awaitsItsRows } from '@/lib/services/core/databases/ensembles';
import { journalDatabase, withoutSync } from '@/lib/services/core/databases/journal-database';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';

/**
 * Stores the versions of the writes that were sent to readers. The history drops most writes of a busy znode, and adds
 * their number to a later write, even if a reader already has some of them. The stored versions correct that number.
 * They do not depend on the reader, so all readers share them.
 */

const znodesMax = 1_000;
/** After this many other writes, `merged` of a resumed stream can count writes that its reader already has. */
const storedMax = 50_000;

export interface SentWrite {
  /** Absolute, like the paths of the history. */
  readonly path: string;
  readonly id: number;
  readonly zxid: bigint;
  readonly version: number;
}

export const sentWriteOf = ({ kind, path, id, zxid, after }: StoredChange): SentWrite[] =>
  kind === 'set' && after !== null ? [{ path, id, zxid, version: after.stat.version }] : [];

/** Call this before the writes leave the console. */
export function noteSent({ id: cluster }: ClusterSettings, writes: readonly SentWrite[]): void {
  if (writes.length === 0 || awaitsItsRows(cluster)) return;
  const db = journalDatabase();
  const insert = db.prepare('INSERT OR IGNORE INTO sentWrites VALUES (?, ?, ?, ?, ?)');
  const store = db.transaction(() => {
    for (const { path, id, zxid, version } of writes) insert.run(cluster, path, id, String(zxid), version);
    db.prepare('DELETE FROM sentWrites WHERE rowid <= (SELECT max(rowid) FROM sentWrites) - ?').run(
      storedMax,
    );
  });
  tryWrite(() => withoutSync(store));
}

/** Records a page's writes as sent, because a script that polls continues after the page's position. */
export function notePage(cluster: ClusterSettings, page: WatchedChangesResponse): WatchedChangesResponse {
  const writes = page.changes.flatMap(({ kind, path, id, zxid, version }) =>
    kind === 'set' && zxid && version !== undefined
      ? { path: fromChroot(cluster, path), id, zxid: BigInt(zxid), version }
      : [],
  );
  noteSent(cluster, writes);
  return page;
}

/** Reduces a change's count of dropped writes by those up to the id `after`, which the reader already has. */
export function countedAfter<Change extends StoredChange>(
  cluster: ClusterSettings,
  after: number,
  change: Change,
): Change {
  if (change.kind !== 'set' || change.thinned === 0 || change.after === null) return change;
  const last = journalDatabase()
    .prepare<{ zxid: string; version: number }>(
      'SELECT zxid, version FROM sentWrites WHERE cluster = ? AND path = ? AND id <= ? ORDER BY id DESC LIMIT 1',
    )
    .get(cluster.id, change.path, after);
  const { czxid, version } = change.after.stat;
  // Versions are not comparable if the sent write was to an earlier znode with the same path.
  if (last === undefined || BigInt(last.zxid) <= czxid || last.version >= version) return change;
  return { ...change, thinned: Math.min(change.thinned, version - last.version - 1) };
}

/** The last write that a stream has sent for each znode, so that it counts no write twice and loses none. */
export class SentWrites {
  private readonly last = new LRUCache<string, WriteFacts>({ max: znodesMax });

  /** Returns the number of changes just before this one that were not sent. */
  add(change: WriteFacts): number {
    const { kind, path } = change;
    const earlier = this.last.get(path);
    if (kind === 'gap') this.last.clear();
    else if (kind === 'set') this.last.set(path, change);
    else this.last.delete(path);
    return kind === 'set' && earlier !== undefined ? writesBetween(earlier, change) : change.merged;
  }

  /** Leaves a write out. The next one counts it. */
  skip(write: WriteFacts): void {
    const merged = this.add(write);
    if (write.version !== undefined)
      this.last.set(write.path, { ...write, version: write.version - merged - 1 });
  }
}
