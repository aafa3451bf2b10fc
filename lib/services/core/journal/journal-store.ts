import 'server-only';
import {
  keptBytesMax,
  keptEntriesMax,
  keptJobBytesMax,
  type ChangeRow,
  type ChangesQuery,
  type NodeImage,
} from '@/lib/api/changes';

import { firstIdAt, nextChangeId } from '@/lib/data/history/change-ids';
import { clusterOfKey, journalKey, withClusterId } from '../databases/journal-keys';
import { countWithin } from '../databases/within-bytes';
import {
  EntryWriter,
  type AppliedEntries,
  type Growth,
  type NewChange,
  type Settled,
  type Settlement,
} from './entry-writer';
import { plannedIfPartial } from './job-progress';
import type { IntendedResult } from './outcome-of';
import { imageFrom, type StoredImage } from './stored-image';
import type { Db } from '@/lib/store/sqlite/driver';
import { copyFrom, intendedFrom } from './stored-change';
import { candidatesOf, itemCandidatesOf } from './page-candidates';
import { batchBytesMax, oldestJobBut, oldestListed, oldestOfJob } from './oldest-entries';

/**
 * Stores the journal. An entry is written with an unknown outcome before its change is sent, and is settled when the
 * reply arrives. So a crash in between leaves an accurate entry.
 */

export type UnsettledItem = Pick<ChangeRow, 'id' | 'kind' | 'path'> & { readonly cluster: string };

export interface JournalEntry {
  readonly cluster: string;
  readonly row: ChangeRow;
  readonly before: NodeImage | null;
  readonly after: NodeImage | null;
}

/** The part of an entry that its undo needs. */
export interface JobEntry extends Omit<JournalEntry, 'row'> {
  readonly row: Pick<ChangeRow, 'id' | 'at' | 'path' | 'kind' | 'outcome' | 'code' | 'undoes'>;
}

export interface UnsettledChange extends JournalEntry {
  readonly intended: IntendedResult;
}

/** The number of unsettled changes that are checked at a time. */
const unsettledMax = 200;

type StoredImages = Readonly<Record<'before' | 'after', StoredImage | null>>;

export interface StoredRow extends Omit<ChangeRow, 'restoredTo' | 'copy'> {
  readonly copy: string | null;
  readonly cluster: string;
  readonly restoredTo: number | null;
}

export interface JournalBounds {
  readonly bytes: number;
  readonly entries: number;
  /** The limit for the per-znode entries of all jobs. */
  readonly jobBytes?: number;
}

/** The event for a listed change that has ended. Jobs have none, because they audit each of their runs. */
export type JournalEvent = Pick<
  ChangeRow,
  'id' | 'path' | 'kind' | 'address' | 'name' | 'reason' | 'outcome' | 'code' | 'items' | 'undoes'
> & { readonly cluster: string };

interface Size {
  bytes: number;
  entries: number;
}

/** Pruning stops at this share of the limit, so that it does not run for every new entry. */
const pruneTo = 0.95;

export const columns = `c.id, c.cluster, c.at, c.path, c.kind, c.address, c.name, c.reason, c.outcome, c.code, c.message, c.job,
  c.items, c.undoes, c.copy, c.restoredTo,
  (SELECT max(u.id) FROM changes u WHERE u.undoes = c.id AND u.outcome = 'done') AS undoneBy`;

export class JournalStore {
  /** The listed entries: single changes and job summaries. */
  private readonly heads: Size;
  /** The per-znode entries of jobs. */
  private readonly items: Size;
  private dropped: number;
  private lastId: number;
  private readonly writer: EntryWriter;

  constructor(
    private readonly db: Db,
    private readonly bounds: JournalBounds = { bytes: keptBytesMax, entries: keptEntriesMax },
    private readonly onEvent: (change: JournalEvent) => void = () => undefined,
    private readonly futureFrom: () => number = () => Infinity,
  ) {
    this.writer = new EntryWriter(db);
    const totals = db.prepare<Size>(
      'SELECT count(*) AS entries, coalesce(sum(bytes), 0) AS bytes FROM changes WHERE head = ?',
    );
    this.heads = totals.get(1)!;
    this.items = totals.get(0)!;
    const { last } = db.prepare<{ last: number }>('SELECT coalesce(max(id), 0) AS last FROM changes').get()!;
    this.lastId = last;
    this.dropped = db
      .prepare<{ value: number }>(`SELECT value FROM journal WHERE name = 'dropped'`)
      .get()!.value;
  }

  add(change: NewChange): number {
    return this.addAll([change])[0] as number;
  }

  /** Adds the changes atomically, and returns their ids in order. */
  addAll(changes: readonly NewChange[]): number[] {
    this.leaveFutureIds();
    const ids = changes.map(({ at }) => (this.lastId = nextChangeId(this.lastId, at, 'console')));
    this.write(() => this.writer.insert(ids, changes));
    this.prune();
    return ids;
  }

  /** Searches by time and the merged list of changes rely on ids that follow the time, also after a clock that was ahead. */
  private leaveFutureIds(): void {
    const limit = firstIdAt(this.futureFrom());
    if (this.lastId <= limit) return;
    const present = this.db.prepare<{ last: number }>(
      'SELECT coalesce(max(id), 0) AS last FROM changes WHERE id <= ?',
    );
    this.lastId = present.get(limit)!.last;
  }

  private emitEvent(id: number): void {
    const row = this.db
      .prepare<JournalEvent>(
        `SELECT id, cluster, path, kind, address, name, reason, outcome, code, items, undoes
         FROM changes WHERE id = ? AND (job IS NULL OR kind = 'createPath')`,
      )
      .get(id);
    if (row !== undefined) this.onEvent(withClusterId(this.db, row));
  }

  settle(id: number, settlement: Settlement): void {
    this.settleAll([{ id, ...settlement }]);
  }

  /** Updates the entries atomically. */
  settleAll(settled: readonly Settled[]): void {
    if (settled.length === 0) return;
    for (const { id, head } of this.write(() => this.writer.settle(settled)))
      if (head === 1) this.emitEvent(id);
  }

  settleApplied(transactions: readonly AppliedEntries[]): void {
    if (transactions.length > 0)
      this.write(() => transactions.flatMap((one) => this.writer.settleApplied(one)));
  }

  drop(ids: readonly number[]): void {
    if (ids.length > 0) this.write(() => this.writer.drop(ids));
  }

  /** The sizes are counted after the commit, which fails on a full disk. */
  private write<Row extends Growth>(work: () => Row[]): Row[] {
    const growths = this.db.transaction(work).immediate();
    for (const { head, bytes, entries } of growths) this.count(head, bytes, entries);
    return growths;
  }

  /** Drops entries to free space, which lists then mention. */
  evict(ids: readonly number[]): void {
    const listed = this.heads.entries;
    this.drop(ids);
    this.dropped += listed - this.heads.entries;
    this.db.prepare(`UPDATE journal SET value = ? WHERE name = 'dropped'`).run(this.dropped);
  }

  get(cluster: string, id: number): JournalEntry | null {
    const row = this.db
      .prepare<StoredRow & StoredImages>(
        `SELECT ${columns}, c.before, c.after FROM changes c WHERE c.id = ? AND c.cluster = ?`,
      )
      .get(id, journalKey(this.db, cluster));
    return row === undefined ? null : entryOf(this.db, row);
  }

  /**
   * Newest first. The work is bounded, so a page may be short or empty although more follow. `next` is the `before` of
   * the following page, or null at the end. With `skippedJobs`, it lists the per-znode entries of the other jobs.
   */
  list(
    cluster: string,
    query: ChangesQuery,
    skippedJobs?: readonly string[],
  ): { changes: ChangeRow[]; next: number | null } {
    const { path = null, below, job = null, limit, before = Number.MAX_SAFE_INTEGER } = query;
    const key = journalKey(this.db, cluster);
    const { ids, next } =
      skippedJobs === undefined
        ? candidatesOf(this.db, key, query)
        : itemCandidatesOf(this.db, key, query, skippedJobs);
    const head = job !== null || skippedJobs !== undefined ? 0 : path === null || below === '1' ? 1 : null;
    // Unlike LIKE, a range treats no character as a wildcard.
    const rows = this.db
      .prepare<StoredRow>(
        `SELECT ${columns} FROM changes c NOT INDEXED WHERE c.id IN (SELECT value FROM json_each(?1))
           AND c.cluster = ?2 AND +c.id < ?3 AND (?4 IS NULL OR c.job = ?4) AND (?5 IS NULL OR c.head = ?5)
           AND (?6 IS NULL OR c.path = ?6 OR (c.path >= ?6 || '/' AND c.path < ?6 || '0'))
           AND (c.job IS NULL OR c.job NOT IN (SELECT value FROM json_each(?8)))
           AND (?9 IS NULL OR instr(?9, c.kind) > 0)
         ORDER BY c.id DESC LIMIT ?7`,
      )
      .all(
        ids,
        key,
        before,
        job,
        head,
        path === '/' ? null : path,
        limit + 1,
        JSON.stringify(skippedJobs ?? []),
        (skippedJobs && query.kinds?.join()) ?? null,
      );
    const changes = rows.slice(0, limit).map(rowOf);
    return { changes, next: rows.length > limit ? changes.at(-1)!.id : next };
  }

  /** Returns the id of the change that undid this one. Also works for a recorder's changes. */
  undoneBy(cluster: string, id: number): number | null {
    const row = this.db
      .prepare<{ id: number | null }>(
        `SELECT max(id) AS id FROM changes WHERE undoes = ? AND cluster = ? AND outcome = 'done'`,
      )
      .get(id, journalKey(this.db, cluster))!;
    return row.id;
  }

  transactionOf(id: number): { readonly session: string | null; readonly zxid: string | null } {
    const row = this.db
      .prepare<{ session: string | null; zxid: string | null }>(
        'SELECT session, zxid FROM changes WHERE id = ?',
      )
      .get(id);
    return { session: row?.session ?? null, zxid: row?.zxid ?? null };
  }

  head(job: string): JournalEntry | null {
    const row = this.db
      .prepare<StoredRow & StoredImages>(
        `SELECT ${columns}, c.before, c.after FROM changes c WHERE c.job = ? AND c.head = 1`,
      )
      .get(job);
    return row === undefined ? null : entryOf(this.db, row);
  }

  /** Returns a job's entries with ids below `before`, newest first, up to `limit` and the batch size limit. */
  jobItems(job: string, before: number, limit: number): JobEntry[] {
    const from = 'FROM changes WHERE job = ? AND head = 0 AND id < ? ORDER BY id DESC LIMIT ?';
    const sizes = this.db.prepare<{ bytes: number }>(`SELECT bytes ${from}`).all(job, before, limit);
    const rows = this.db
      .prepare<StoredRow & StoredImages>(
        `SELECT id, cluster, at, path, kind, outcome, code, undoes, before, after ${from}`,
      )
      .all(job, before, countWithin(sizes, batchBytesMax));
    return rows.map(({ id, cluster, at, path, kind, outcome, code, undoes, before: was, after }) => ({
      cluster: clusterOfKey(this.db, cluster),
      row: { id, at, path, kind, outcome, code, undoes },
      before: imageFrom(was),
      after: imageFrom(after),
    }));
  }

  findItem(
    job: string,
    { cluster, op, path }: { cluster: string; op: string; path: string },
  ): JournalEntry | null {
    const row = this.db
      .prepare<StoredRow & StoredImages>(
        `SELECT ${columns}, c.before, c.after FROM changes c INDEXED BY changesByPath
         WHERE c.cluster = ? AND c.path = ? AND c.job = ?3 AND c.kind = ? AND c.head = 0
           AND c.id BETWEEN (SELECT min(id) FROM changes WHERE job = ?3) AND (SELECT max(id) FROM changes WHERE job = ?3)
         ORDER BY c.id DESC LIMIT 1`,
      )
      .get(journalKey(this.db, cluster), path, job, op);
    return row === undefined ? null : entryOf(this.db, row);
  }

  /** Returns the single changes whose outcome is unknown, newest first. */
  unsettledChanges(cluster: string): UnsettledChange[] {
    const rows = this.db
      .prepare<StoredRow & StoredImages & { intended: string }>(
        `SELECT ${columns}, c.before, c.after, c.intended FROM changes c
         WHERE c.cluster = ? AND c.outcome = 'unknown' AND c.intended IS NOT NULL ORDER BY c.id DESC LIMIT ?`,
      )
      .all(journalKey(this.db, cluster), unsettledMax);
    return rows.map(({ intended, ...row }) => ({
      ...entryOf(this.db, row),
      intended: intendedFrom(intended),
    }));
  }

  /** Returns the entries of a job that were never settled because its run was interrupted. */
  openItems(job: string): UnsettledItem[] {
    const rows = this.db
      .prepare<UnsettledItem>(
        `SELECT id, cluster, kind, path FROM changes INDEXED BY changesUnsettled
         WHERE job = ? AND head = 0 AND outcome = 'unknown' ORDER BY id`,
      )
      .all(job);
    return rows.map((row) => withClusterId(this.db, row));
  }

  kept(): { entries: number; bytes: number; bytesMax: number; dropped: number } {
    const { heads, items, dropped } = this;
    return {
      entries: heads.entries + items.entries,
      bytes: heads.bytes + items.bytes,
      bytesMax: this.bounds.bytes + this.jobBytesMax,
      dropped,
    };
  }

  private get jobBytesMax(): number {
    return this.bounds.jobBytes ?? keptJobBytesMax;
  }

  private count(head: 0 | 1, bytes: number, entries: number): void {
    const size = head === 1 ? this.heads : this.items;
    size.bytes += bytes;
    size.entries += entries;
  }

  /** Frees space for a job's entries by deleting all per-znode entries of other jobs, oldest first, up to a running one. */
  async reserve(job: string, bytes: number): Promise<void> {
    const isRunning = this.db.prepare(`SELECT 1 FROM jobs WHERE id = ? AND state = 'running'`);
    while (this.items.bytes + bytes > this.jobBytesMax) {
      const oldest = oldestJobBut(this.db, job);
      if (oldest === undefined || isRunning.get(oldest) !== undefined) return;
      await this.dropItems(oldest);
    }
  }

  private async dropItems(job: string): Promise<void> {
    for (let ids = oldestOfJob(this.db, job); ids.length > 0; ids = oldestOfJob(this.db, job)) {
      this.drop(ids);
      await new Promise((resolve) => setImmediate(resolve));
    }
  }

  /** Deletes a batch of the oldest entries if a limit is exceeded. It frees more than one new entry can take. */
  private prune(): void {
    if (this.heads.bytes <= this.bounds.bytes && this.heads.entries <= this.bounds.entries) return;
    const rows = oldestListed(this.db, {
      bytes: this.heads.bytes - this.bounds.bytes * pruneTo,
      entries: this.heads.entries - this.bounds.entries * pruneTo,
    });
    const count = rows.length;
    const last = rows.at(-1)?.id ?? 0;
    const freed = rows.reduce((sum, { bytes }) => sum + bytes, 0);
    this.db.transaction(() => {
      this.db.prepare('DELETE FROM changes WHERE head = 1 AND id <= ?').run(last);
      this.db.prepare(`UPDATE journal SET value = value + ? WHERE name = 'dropped'`).run(count);
    })();
    this.count(1, -freed, -count);
    this.dropped += count;
  }
}

export function rowOf({ cluster: _cluster, copy, restoredTo, ...row }: StoredRow): ChangeRow {
  const planned = plannedIfPartial(row);
  return {
    ...row,
    copy: copyFrom(copy),
    ...(restoredTo !== null && { restoredTo }),
    ...(planned !== undefined && { planned }),
  };
}

function entryOf(db: Db, { before, after, ...row }: StoredRow & StoredImages): JournalEntry {
  return {
    cluster: withClusterId(db, row).cluster,
    row: rowOf(row),
    before: imageFrom(before),
    after: imageFrom(after),
  };
}
