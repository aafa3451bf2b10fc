import { parseStoredOrNull } from '@/lib/base/stored-json';
import type { Db } from '@/lib/store/sqlite/driver';
import { AuditZnodes, type WrittenZnodes } from './audit-znodes';
import { hashOf } from './hashes';
import { storedAuditDetails } from './stored';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';

/**
 * The audit log: logins, denied requests, revealed values, downloads and changes. It is append-only, and each line's
 * hash covers the previous hash, so a changed or removed line can be detected. When the oldest lines are pruned, the
 * hash of the last pruned line is kept.
 */

export type AuditResult = 'done' | 'partial' | 'started' | 'refused' | 'failed' | 'unknown';

export interface AuditEntry {
  /** Epoch milliseconds. */
  readonly at: number;
  /** `user:ann` or `token:deploy`; `console` for background work; null for an unknown caller. */
  readonly who: string | null;
  /** The caller's address. */
  readonly from: string | null;
  readonly act: string;
  readonly cluster: string | null;
  readonly path: string | null;
  readonly reason: string | null;
  readonly result: AuditResult;
  readonly details: Readonly<Record<string, unknown>> | null;
}

export interface NewAuditEntry extends AuditEntry {
  /** The job that the line reports on. The line gets the znodes that the job has written since its previous line. */
  readonly job?: string | undefined;
}

export interface AuditLine extends AuditEntry {
  /**
   * The line's time and part of its hash. It does not reveal the number of lines, because some readers see only a
   * subset.
   */
  readonly id: string;
}

export interface AuditCandidate {
  readonly line: AuditLine;
  readonly seq: number;
  /** False for a line that is not a job's, or is from an earlier release, or whose list has been removed. */
  readonly hasAllZnodes: boolean;
}

export interface AuditFilter {
  /** Epoch milliseconds. `from` is inclusive, `to` is exclusive. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** `user:ann`, or `ann` for a person or token of that name, or an address. */
  readonly who?: string | undefined;
  readonly act?: string | undefined;
  readonly cluster?: string | undefined;
  /** Matches this znode and its descendants. */
  readonly path?: string | undefined;
  /** `failed` also matches `partial`, so that a search for failures finds a job that failed halfway. */
  readonly result?: string | undefined;
  readonly text?: string | undefined;
}

export interface AuditBounds {
  readonly ageMs: number;
  readonly lines: number;
  readonly znodeBytes?: number;
}

interface Row extends Omit<AuditEntry, 'from' | 'details'> {
  readonly seq: number;
  readonly origin: string | null;
  readonly details: string | null;
  /** The digest of the znodes that belong to a job's line. */
  readonly znodes?: string | null;
  readonly hash: string;
}

/** The line that the next line is chained to. */
interface ChainLink {
  readonly seq: number;
  readonly hash: string;
}

export interface AuditCheck {
  readonly lines: number;
  /** Ids of the oldest and the newest line. */
  readonly first: string | null;
  readonly last: string | null;
  /** A description of the problem, or null if the hash chain is intact. */
  readonly fault: string | null;
}

/** Pruning runs once per `pruneEvery` new lines and removes at most `pruneAtOnce` lines. */
const pruneEvery = 100;
const pruneAtOnce = 2_000;
const hashPartLength = 32;

export const hashOfRow = (before: string, row: Omit<Row, 'hash'>): string =>
  hashOf(
    JSON.stringify([
      before,
      row.seq,
      row.at,
      row.who,
      row.origin,
      row.act,
      row.cluster,
      row.path,
      row.reason,
      row.result,
      row.details,
      ...(typeof row.znodes === 'string' ? [row.znodes] : []),
    ]),
  );

const idOf = ({ at, hash }: Pick<Row, 'at' | 'hash'>): string =>
  `${at.toString(36)}-${hash.slice(0, hashPartLength)}`;

/** A lone surrogate or a NUL would not be read back as it was hashed, so the line would look forged. */
const storable = (text: string | null): string | null =>
  text && text.toWellFormed().replaceAll('\0', '\ufffd');

function lineOf(row: Row): AuditLine {
  const { at, who, origin, act, cluster, path, reason, result, details } = row;
  return {
    at,
    who,
    from: origin,
    act,
    cluster,
    path,
    reason,
    result,
    details: parseStoredOrNull(storedAuditDetails, details, 'audit log entry'),
    id: idOf(row),
  };
}

/** With `anyJob`, the lines that count znodes pass the filters `path` and `text`. */
function conditionsOf(
  filter: AuditFilter,
  anyJob: boolean,
): { readonly sql: string; readonly values: (string | number)[] } {
  const { from, to, who, act, cluster, path, result, text } = filter;
  const parts: (readonly [string, ...(string | number)[]])[] = [];
  if (from !== undefined) parts.push(['at >= ?', from]);
  if (to !== undefined) parts.push(['at < ?', to]);
  if (who !== undefined)
    parts.push(['(who IN (?, ?, ?) OR origin = ?)', who, `user:${who}`, `token:${who}`, who]);
  if (act !== undefined) parts.push(['act = ?', act]);
  if (cluster !== undefined) parts.push(['cluster = ?', cluster]);
  if (result === 'failed') parts.push([`result IN ('failed', 'partial')`]);
  else if (result !== undefined) parts.push(['result = ?', result]);
  const orJob = anyJob ? `OR instr(details, '"items":') > 0` : '';
  if (path !== undefined && path !== '/')
    parts.push([`(path = ? OR substr(path, 1, ?) = ? ${orJob})`, path, [...path].length + 1, `${path}/`]);
  if (path === '/') parts.push(['path IS NOT NULL']);
  const fields = 'concat_ws(char(10), who, origin, act, cluster, path, reason, result, details)';
  if (text !== undefined) parts.push([`(instr(lower(${fields}), lower(?)) > 0 ${orJob})`, text]);
  return {
    sql: parts.map(([sql]) => ` AND ${sql}`).join(''),
    values: parts.flatMap(([, ...values]) => values),
  };
}

export class Audit {
  readonly znodes: AuditZnodes;
  private sincePrune = 0;
  /** Positions that the disk did not accept. Without them, a target would get the same lines again and again. */
  private readonly unstoredSent = new Map<string, number>();

  constructor(
    private readonly db: Db,
    /** Unlimited by default, because the command line does not know the settings and must not prune. */
    private readonly bounds: AuditBounds = { ageMs: Infinity, lines: Infinity },
    /** A time that is safe for deleting by age. */
    private readonly safeNow: () => number = () => Infinity,
    /** Later lines come from a clock that was ahead. */
    private readonly futureFrom: () => number = () => Number.MAX_SAFE_INTEGER,
  ) {
    this.znodes = new AuditZnodes(db, bounds.znodeBytes);
  }

  note(entry: NewAuditEntry): AuditLine {
    const { who, from, cluster, path, reason, details, job, ...rest } = entry;
    const fields = {
      ...rest,
      who: storable(who),
      origin: storable(from),
      cluster: storable(cluster),
      path: storable(path),
      reason: storable(reason),
      details: details === null ? null : JSON.stringify(details),
    };
    // The command line also appends, so hold the write lock from reading the last line until the insert.
    const row = this.db
      .transaction((): Row => {
        this.reportRunsBefore(entry);
        return this.append(fields, job);
      })
      .immediate() as Row;
    this.sincePrune += 1;
    if (this.sincePrune >= pruneEvery) tryWrite(() => this.prune(Math.min(entry.at, this.safeNow())));
    return lineOf(row);
  }

  noteWritten(written: WrittenZnodes): void {
    this.db.transaction(() => this.znodes.add(written)).immediate();
  }

  private append(fields: Omit<Row, 'seq' | 'hash'>, job: string | undefined): Row {
    const { at, who, origin, act, cluster, path, reason, result, details } = fields;
    const last = this.last();
    const seq = last.seq + 1;
    const znodes =
      job === undefined || cluster === null
        ? null
        : this.znodes.seal({ job, cluster }, seq, result !== 'started');
    const row = { ...fields, seq, znodes };
    const hash = hashOfRow(last.hash, row);
    this.db
      .prepare(
        `INSERT INTO audit (seq, at, who, origin, act, cluster, path, reason, result, details, znodes, hash)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
      )
      .run(seq, at, who, origin, act, cluster, path, reason, result, details, znodes, hash);
    return { ...row, hash };
  }

  /**
   * The last line that has a znode must be that of its last change. So a job that has not ended gets another line before
   * a change of one of its znodes, and before any run begins.
   */
  private reportRunsBefore({ at, cluster, path, result, details, job }: NewAuditEntry): void {
    const isChange = job === undefined ? details?.['change'] !== undefined : result === 'started';
    if (!isChange || cluster === null || path === null) return;
    for (const run of this.znodes.runsIn(cluster)) {
      if (!this.znodes.hasOpen(run, job === undefined ? path : null)) continue;
      const start = this.db.prepare<Row>('SELECT * FROM audit WHERE seq = ?').get(run.seq);
      if (start !== undefined) this.append({ ...start, at }, run.job);
    }
  }

  private last(): ChainLink {
    const last = this.db.prepare('SELECT seq, hash FROM audit ORDER BY seq DESC LIMIT 1').get();
    return (last ?? this.dropped()) as ChainLink;
  }

  private dropped(): ChainLink {
    return this.db.prepare<ChainLink>('SELECT seq, hash FROM auditDropped').get()!;
  }

  /** Removes only a prefix of the log, even if the clock has jumped. A line with a future date expires with the next one. */
  prune(now = Date.now()): void {
    this.sincePrune = 0;
    const { ageMs, lines } = this.bounds;
    this.db
      .transaction(() => {
        const dropped = this.dropped();
        const last = this.last().seq;
        // After the limit was lowered, far more lines have expired than one call removes.
        const far = this.db.prepare('SELECT seq FROM audit WHERE seq = ? AND at < ?');
        const upTo =
          far.get(dropped.seq + pruneAtOnce, now - ageMs) === undefined ? last : dropped.seq + pruneAtOnce;
        // `+at` avoids the time index, which would sort all recent lines. A scan by `seq` finds the first one at once.
        const oldestKept = this.db
          .prepare<Pick<ChainLink, 'seq'>>(
            'SELECT seq FROM audit WHERE +at BETWEEN ? AND ? AND seq <= ? ORDER BY seq LIMIT 1',
          )
          .get(now - ageMs, this.futureFrom(), upTo);
        const expired = this.db
          .prepare<Pick<ChainLink, 'seq'>>(
            'SELECT seq FROM audit WHERE seq < ? AND +at < ? ORDER BY seq DESC LIMIT 1',
          )
          .get(oldestKept?.seq ?? upTo + 1, now - ageMs);
        const end = Math.max(expired?.seq ?? 0, last - lines);
        const seq = Math.min(end, dropped.seq + pruneAtOnce);
        const row = this.db.prepare<ChainLink>('SELECT seq, hash FROM audit WHERE seq = ?').get(seq);
        if (row === undefined) return;
        this.db.prepare('UPDATE auditDropped SET seq = ?, hash = ?').run(row.seq, row.hash);
        this.db.prepare('DELETE FROM audit WHERE seq <= ?').run(row.seq);
        this.znodes.prune(row.seq);
      })
      .immediate();
  }

  /** Returns the sequence numbers of the retained lines as (exclusive start, inclusive end). */
  range(): readonly [number, number] {
    return [this.dropped().seq, this.last().seq];
  }

  /** Returns the line's sequence number, or null if the line is unknown or was pruned. */
  find(id: string): number | null {
    const [time = '', hash = ''] = id.split('-');
    const rows = this.db.prepare<Row>('SELECT seq, at, hash FROM audit WHERE at = ?').all(parseInt(time, 36));
    return rows.find((row) => row.hash.slice(0, hashPartLength) === hash)?.seq ?? null;
  }

  /** Returns the lines in (`after`, `upTo`] whose own fields match, oldest first. */
  between(after: number, upTo: number, filter: AuditFilter): AuditLine[] {
    return this.rowsBetween(after, upTo, filter, false).map(lineOf);
  }

  /** Like `between`, but leaves `path` and `text` to the caller for the lines with `details.items`. */
  candidatesBetween(after: number, upTo: number, filter: AuditFilter): AuditCandidate[] {
    const { evictedUpTo } = this.znodes;
    return this.rowsBetween(after, upTo, filter, true).map((row) => ({
      line: lineOf(row),
      seq: row.seq,
      hasAllZnodes: row.znodes !== null && row.seq > evictedUpTo,
    }));
  }

  private rowsBetween(after: number, upTo: number, filter: AuditFilter, anyJob: boolean): Row[] {
    const { sql, values } = conditionsOf(filter, anyJob);
    return this.db
      .prepare<Row>(`SELECT * FROM audit WHERE seq > ? AND seq <= ?${sql} ORDER BY seq`)
      .all(after, upTo, ...values);
  }

  /** Returns the last sequence number forwarded to a target. A new target starts with the next line. */
  sent(target: string): number {
    const row = this.db
      .prepare<Pick<ChainLink, 'seq'>>('SELECT seq FROM auditSent WHERE target = ?')
      .get(target);
    return this.unstoredSent.get(target) ?? row?.seq ?? this.markSent(target, this.last().seq);
  }

  markSent(target: string, seq: number): number {
    const mark = this.db.prepare(
      'INSERT INTO auditSent VALUES (?, ?) ON CONFLICT (target) DO UPDATE SET seq = excluded.seq',
    );
    if (tryWrite(() => mark.run(target, seq))) this.unstoredSent.delete(target);
    else this.unstoredSent.set(target, seq);
    return seq;
  }

  /** Verifies the hash chain. `known` lists ids that were recorded elsewhere, such as in syslog, and must exist. */
  check(known: readonly string[] = []): AuditCheck {
    const dropped = this.dropped();
    const { evictedUpTo } = this.znodes;
    const missing = new Set(known);
    let before = dropped;
    let first: string | null = null;
    let last: string | null = null;
    const result = (fault: string | null): AuditCheck => ({
      lines: before.seq - dropped.seq,
      first,
      last,
      fault,
    });
    for (const row of this.db.prepare<Row>('SELECT * FROM audit ORDER BY seq').iterate()) {
      const previous: string = last ?? 'the beginning';
      if (row.seq !== before.seq + 1)
        return result(`${row.seq - before.seq - 1} lines are missing after ${previous}`);
      const hasOtherZnodes =
        row.znodes !== null && row.seq > evictedUpTo && this.znodes.digestOf(row.seq) !== row.znodes;
      if (hasOtherZnodes || hashOfRow(before.hash, row) !== row.hash)
        return result(`The line after ${previous} was changed: ${new Date(row.at).toISOString()} ${row.act}`);
      before = row;
      last = idOf(row);
      first ??= last;
      missing.delete(last);
    }
    const { seq } = this.db
      .prepare<{ seq: number }>(`SELECT seq FROM sqlite_sequence WHERE name = 'audit'`)
      .get() ?? { seq: 0 };
    if (seq > before.seq) return result(`${seq - before.seq} lines are missing at the end`);
    const [lost] = missing;
    return result(lost === undefined ? null : `There is no line ${lost}`);
  }
}
