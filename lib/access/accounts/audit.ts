import { parseStoredOrNull } from '@/lib/base/stored-json';
import type { Db } from '@/lib/store/sqlite/open';
import { hashOf } from './hashes';
import { storedAuditDetails } from './stored';

/**
 * What people did with the console: logins, refusals, revealed values, downloads and changes. Lines are only added, and each has a
 * hash of itself and of the line before it. So a line that was changed or removed in between shows. The oldest are dropped when there
 * are too many, and the hash of the last dropped one is kept.
 */

export type AuditResult = 'done' | 'started' | 'refused' | 'failed' | 'unknown';

export interface AuditEntry {
  /** Epoch milliseconds. */
  readonly at: number;
  /** `user:ann`, `token:deploy`; `console` for its own work, null for somebody unknown. */
  readonly who: string | null;
  /** The address. */
  readonly from: string | null;
  readonly act: string;
  readonly cluster: string | null;
  readonly path: string | null;
  readonly reason: string | null;
  readonly result: AuditResult;
  readonly details: Readonly<Record<string, unknown>> | null;
}

export interface AuditLine extends AuditEntry {
  /** Its time and a part of its hash. It does not say how many lines there are: some readers see a part of them. */
  readonly id: string;
}

export interface AuditFilter {
  /** Epoch milliseconds, the first included and the second not. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** `user:ann`, or `ann` for a person or token of that name, or an address. */
  readonly who?: string | undefined;
  readonly act?: string | undefined;
  readonly cluster?: string | undefined;
  /** This znode and all below it. */
  readonly path?: string | undefined;
  readonly result?: string | undefined;
  readonly text?: string | undefined;
}

export interface AuditBounds {
  readonly ageMs: number;
  readonly lines: number;
}

interface Row extends Omit<AuditEntry, 'from' | 'details'> {
  readonly seq: number;
  readonly origin: string | null;
  readonly details: string | null;
  readonly hash: string;
}

/** The line that the next one follows. */
interface Last {
  readonly seq: number;
  readonly hash: string;
}

export interface AuditCheck {
  readonly lines: number;
  /** Ids of the oldest and the newest line. */
  readonly first: string | null;
  readonly last: string | null;
  /** What is wrong, in words; null where the chain is whole. */
  readonly fault: string | null;
}

/** Old lines are looked for once in so many new ones, and no more than this are dropped at a time. */
const pruneEvery = 100;
const pruneAtOnce = 2_000;
const hashPartLength = 32;

const hashOfRow = (before: string, row: Omit<Row, 'hash'>): string =>
  hashOf(
    JSON.stringify([
      ...[before, row.seq, row.at, row.who, row.origin, row.act, row.cluster, row.path, row.reason],
      ...[row.result, row.details],
    ]),
  );

const idOf = ({ at, hash }: Pick<Row, 'at' | 'hash'>): string =>
  `${at.toString(36)}-${hash.slice(0, hashPartLength)}`;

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

/** A condition for each thing that is asked for. */
function conditionsOf(filter: AuditFilter): { readonly sql: string; readonly values: (string | number)[] } {
  const { from, to, who, act, cluster, path, result, text } = filter;
  const parts: (readonly [string, ...(string | number)[]])[] = [];
  if (from !== undefined) parts.push(['at >= ?', from]);
  if (to !== undefined) parts.push(['at < ?', to]);
  if (who !== undefined)
    parts.push(['(who IN (?, ?, ?) OR origin = ?)', who, `user:${who}`, `token:${who}`, who]);
  if (act !== undefined) parts.push(['act = ?', act]);
  if (cluster !== undefined) parts.push(['cluster = ?', cluster]);
  if (result !== undefined) parts.push(['result = ?', result]);
  if (path !== undefined && path !== '/')
    parts.push(['(path = ? OR substr(path, 1, ?) = ?)', path, [...path].length + 1, `${path}/`]);
  if (path === '/') parts.push(['path IS NOT NULL']);
  if (text !== undefined)
    parts.push([
      `instr(lower(concat_ws(char(10), who, origin, act, cluster, path, reason, result, details)), lower(?)) > 0`,
      text,
    ]);
  return {
    sql: parts.map(([sql]) => ` AND ${sql}`).join(''),
    values: parts.flatMap(([, ...values]) => values),
  };
}

export class Audit {
  private sincePrune = 0;

  constructor(
    private readonly db: Db,
    /** The command line drops nothing: it does not know the settings. */
    private readonly bounds: AuditBounds = { ageMs: Infinity, lines: Infinity },
  ) {}

  note(entry: AuditEntry): AuditLine {
    const { from, details, ...rest } = entry;
    const insert = this.db.prepare(
      `INSERT INTO audit (seq, at, who, origin, act, cluster, path, reason, result, details, hash)
       VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    );
    // The command line notes lines too: nobody may write between the look at the last line and the next one.
    const row = this.db
      .transaction((): Row => {
        const last = this.last();
        const bare = {
          ...rest,
          seq: last.seq + 1,
          origin: from,
          details: details === null ? null : JSON.stringify(details),
        };
        const hash = hashOfRow(last.hash, bare);
        insert.run(
          ...[bare.seq, bare.at, bare.who, bare.origin, bare.act, bare.cluster, bare.path, bare.reason],
          ...[bare.result, bare.details, hash],
        );
        return { ...bare, hash };
      })
      .immediate() as Row;
    this.sincePrune += 1;
    if (this.sincePrune >= pruneEvery) this.prune(entry.at);
    return lineOf(row);
  }

  private last(): Last {
    const last = this.db.prepare('SELECT seq, hash FROM audit ORDER BY seq DESC LIMIT 1').get();
    return (last ?? this.dropped()) as Last;
  }

  private dropped(): Last {
    return this.db.prepare('SELECT seq, hash FROM auditDropped').get() as Last;
  }

  /** Only whole beginnings are dropped, whatever the clock did. */
  prune(now = Date.now()): void {
    this.sincePrune = 0;
    const { ageMs, lines } = this.bounds;
    this.db
      .transaction(() => {
        const dropped = this.dropped();
        // In the order of lines, which finds the first one at once; the index by time would sort all that are young.
        const young = this.db
          .prepare('SELECT seq FROM audit WHERE +at >= ? ORDER BY seq LIMIT 1')
          .get(now - ageMs) as Pick<Last, 'seq'> | undefined;
        const last = this.last().seq;
        const end = Math.max((young?.seq ?? last + 1) - 1, last - lines);
        const seq = Math.min(end, dropped.seq + pruneAtOnce);
        const row = this.db.prepare('SELECT seq, hash FROM audit WHERE seq = ?').get(seq) as Last | undefined;
        if (row === undefined) return;
        this.db.prepare('UPDATE auditDropped SET seq = ?, hash = ?').run(row.seq, row.hash);
        this.db.prepare('DELETE FROM audit WHERE seq <= ?').run(row.seq);
      })
      .immediate();
  }

  /** The numbers of the lines that are kept: all after the first and up to the second. */
  range(): readonly [number, number] {
    return [this.dropped().seq, this.last().seq];
  }

  /** Where a line is; null where it is not known, or no longer. */
  find(id: string): number | null {
    const [time = '', hash = ''] = id.split('-');
    const rows = this.db
      .prepare('SELECT seq, at, hash FROM audit WHERE at = ?')
      .all(parseInt(time, 36)) as Row[];
    return rows.find((row) => row.hash.slice(0, hashPartLength) === hash)?.seq ?? null;
  }

  /** Lines after one number and up to another, the oldest first. */
  between(after: number, upTo: number, filter: AuditFilter): AuditLine[] {
    const { sql, values } = conditionsOf(filter);
    const rows = this.db
      .prepare(`SELECT * FROM audit WHERE seq > ? AND seq <= ?${sql} ORDER BY seq`)
      .all(after, upTo, ...values) as Row[];
    return rows.map(lineOf);
  }

  /** How far a target has the lines; a new one begins with the next. */
  sent(target: string): number {
    const row = this.db.prepare('SELECT seq FROM auditSent WHERE target = ?').get(target) as
      Pick<Last, 'seq'> | undefined;
    return row?.seq ?? this.markSent(target, this.last().seq);
  }

  markSent(target: string, seq: number): number {
    this.db
      .prepare('INSERT INTO auditSent VALUES (?, ?) ON CONFLICT (target) DO UPDATE SET seq = excluded.seq')
      .run(target, seq);
    return seq;
  }

  /** Computes the chain anew. `known` are ids that were noted elsewhere, such as in a syslog. */
  check(known: readonly string[] = []): AuditCheck {
    const dropped = this.dropped();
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
    for (const row of this.db.prepare('SELECT * FROM audit ORDER BY seq').iterate() as Iterable<Row>) {
      const previous: string = last ?? 'the beginning';
      if (row.seq !== before.seq + 1)
        return result(`${row.seq - before.seq - 1} lines are missing after ${previous}`);
      if (hashOfRow(before.hash, row) !== row.hash)
        return result(`The line after ${previous} was changed: ${new Date(row.at).toISOString()} ${row.act}`);
      before = row;
      last = idOf(row);
      first ??= last;
      missing.delete(last);
    }
    const { seq } = (this.db.prepare(`SELECT seq FROM sqlite_sequence WHERE name = 'audit'`).get() ?? {
      seq: 0,
    }) as { seq: number };
    if (seq > before.seq) return result(`${seq - before.seq} lines are missing at the end`);
    const [lost] = missing;
    return result(lost === undefined ? null : `There is no line ${lost}`);
  }
}
