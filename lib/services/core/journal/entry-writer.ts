import type { ChangeKind, ChangeOutcome, CopyEndpoints, NodeImage } from '@/lib/api/changes';
import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import type { Db } from '@/lib/store/sqlite/driver';
import type { Author } from '../access/actor';
import type { JournaledWrite } from '../clusters/journaled-writes';
import { journalKey } from '../databases/journal-keys';
import type { IntendedResult } from './outcome-of';
import { storedImage } from './stored-image';

/** Writes the journal's rows. Each method returns how the journal has grown, and must be called in a transaction. */

export interface NewChange {
  readonly cluster: string;
  readonly at: number;
  readonly path: string;
  readonly kind: ChangeKind;
  readonly actor: Author;
  readonly job?: string | null;
  /** The job's summary row, which lists show. */
  readonly isJobHead?: boolean;
  /** Set on the summary row of a copy or move. */
  readonly copy?: CopyEndpoints | null;
  readonly items?: number | null;
  readonly undoes?: number | null;
  readonly restoredTo?: number | null;
  readonly before: NodeImage | null;
  readonly after: NodeImage | null;
  /** The intended result of a single change. */
  readonly intended?: IntendedResult;
  readonly outcome?: ChangeOutcome;
  readonly code?: string | null;
  readonly message?: string | null;
}

export interface Settlement {
  readonly outcome: ChangeOutcome;
  readonly code?: string | null;
  readonly message?: string | null;
  readonly path?: string;
  readonly after?: NodeImage | null;
  /** Removes the stored `before`, because it belongs to another znode than the one that was written. */
  readonly dropsBefore?: boolean;
  readonly items?: number | null;
  /** The write's session and zxid. */
  readonly sent?: JournaledWrite;
}

export interface Settled extends Settlement {
  readonly id: number;
}

/** A job's entries for the znodes of one transaction that succeeded. */
export interface AppliedEntries {
  readonly sent: JournaledWrite;
  readonly entries: readonly { readonly id: number; readonly after: NodeImage | null }[];
}

export interface Growth {
  /** 1 for the listed entries, 0 for the per-znode entries of jobs. */
  readonly head: 0 | 1;
  readonly bytes: number;
  readonly entries: number;
}

/** The approximate size of a row and its indexes, without its texts. */
const rowBytes = 300;

const transactionOf = (sent?: JournaledWrite): [session: string | null, zxid: string | null] => [
  (sent?.session ?? null) === null ? null : formatSessionId(sent!.session!),
  (sent?.zxid ?? null) === null ? null : formatZxid(sent!.zxid!),
];

export class EntryWriter {
  constructor(private readonly db: Db) {}

  insert(ids: readonly number[], changes: readonly NewChange[]): Growth[] {
    const insert = this.db.prepare(
      `INSERT INTO changes (id, cluster, at, path, kind, head, address, name, reason, outcome, code, message,
         job, items, undoes, before, after, bytes, intended, copy, restoredTo)
       VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    );
    return changes.map((change, index) => {
      const { at, path, kind, actor, job = null, copy = null, intended } = change;
      const before = storedImage(change.before);
      const after = storedImage(change.after);
      const bytes = rowBytes + path.length + (before?.length ?? 0) + (after?.length ?? 0);
      const head = job === null || change.isJobHead === true ? 1 : 0;
      insert.run(
        ids[index]!,
        journalKey(this.db, change.cluster),
        at,
        path,
        kind,
        head,
        actor.address,
        actor.name,
        actor.reason,
        change.outcome ?? 'unknown',
        change.code ?? null,
        change.message ?? null,
        job,
        change.items ?? null,
        change.undoes ?? null,
        before,
        after,
        bytes,
        intended === undefined ? null : JSON.stringify(intended),
        copy === null ? null : JSON.stringify(copy),
        change.restoredTo ?? null,
      );
      return { head, bytes, entries: 1 };
    });
  }

  /** Leaves out the entries that no longer exist. */
  settle(settled: readonly Settled[]): (Growth & { readonly id: number })[] {
    const update = this.db.prepare(
      `UPDATE changes SET outcome = ?, code = ?, message = ?, path = coalesce(?, path),
         after = coalesce(?, after), items = coalesce(?, items), bytes = bytes + ?, session = coalesce(?, session),
         zxid = coalesce(?, zxid) WHERE id = ? RETURNING head`,
    );
    return settled.flatMap((one) => {
      const { id, outcome, code = null, message = null, path = null, items = null, sent } = one;
      if (one.dropsBefore) this.db.prepare('UPDATE changes SET before = NULL WHERE id = ?').run(id);
      const after = storedImage(one.after ?? null);
      const bytes = after?.length ?? 0;
      const row = update.get(outcome, code, message, path, after, items, bytes, ...transactionOf(sent), id);
      return row === undefined ? [] : { id, head: (row as Pick<Growth, 'head'>).head, bytes, entries: 0 };
    });
  }

  /** Like `settle`, but several times faster. */
  settleApplied({ sent, entries }: AppliedEntries): Growth[] {
    const ids = entries.map(({ id }) => id);
    if (entries.every(({ after }) => after === null)) {
      this.db
        .prepare(
          `UPDATE OR FAIL changes SET outcome = 'done', session = ?, zxid = ?
           WHERE id IN (SELECT value FROM json_each(?))`,
        )
        .run(...transactionOf(sent), JSON.stringify(ids));
      return [];
    }
    const update = this.db.prepare(
      `UPDATE changes SET outcome = 'done', session = ?, zxid = ?, after = ?, bytes = bytes + ? WHERE id = ?`,
    );
    const transaction = transactionOf(sent);
    let bytes = 0;
    for (const { id, after } of entries) {
      const stored = storedImage(after);
      const length = stored?.length ?? 0;
      // The disk budget may have deleted the entry since it was opened.
      bytes += length * update.run(...transaction, stored, length, id).changes;
    }
    return [{ head: 0, bytes, entries: 0 }];
  }

  drop(ids: readonly number[]): Growth[] {
    const among = 'id IN (SELECT value FROM json_each(?))';
    // The index avoids reading the images, which come before the size in a row.
    const growths = this.db
      .prepare<Growth>(
        `SELECT head, -sum(bytes) AS bytes, -count(*) AS entries FROM changes INDEXED BY changesByAge
         WHERE head IN (0, 1) AND ${among} GROUP BY head`,
      )
      .all(JSON.stringify(ids));
    this.db.prepare(`DELETE FROM changes WHERE ${among}`).run(JSON.stringify(ids));
    return growths;
  }
}
