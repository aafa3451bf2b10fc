import type { Note, NoteInput } from '@/lib/api/timeline';
import type { Actor } from '@/lib/services/core/access/actor';
import type { Db } from '@/lib/store/sqlite/driver';

/** Operators' notes on the timeline. A removed note can be restored for a day. */

const removedKeptMs = 86_400_000;
const columns = 'id, at, text, name, address, changed AS changedAt';

export class NoteStore {
  constructor(private readonly db: Db) {}

  add(cluster: string, { at, text }: NoteInput, { name, address }: Pick<Actor, 'name' | 'address'>): Note {
    return this.db
      .prepare<Note>(
        `INSERT INTO notes (cluster, at, text, name, address) VALUES (?, ?, ?, ?, ?) RETURNING ${columns}`,
      )
      .all(cluster, at, text, name, address)[0]!;
  }

  change(cluster: string, id: number, { at, text }: NoteInput, now: number): Note | null {
    const row = this.db
      .prepare<Note>(
        `UPDATE notes SET at = ?, text = ?, changed = ? WHERE cluster = ? AND id = ? AND removed IS NULL RETURNING ${columns}`,
      )
      .all(at, text, now, cluster, id)[0];
    return row ?? null;
  }

  /** Sets the time of removal. Null restores the note. */
  mark(cluster: string, id: number, removed: number | null): Note | null {
    const row = this.db
      .prepare<Note>(`UPDATE notes SET removed = ? WHERE cluster = ? AND id = ? RETURNING ${columns}`)
      .all(removed, cluster, id)[0];
    return row ?? null;
  }

  purge(now: number): void {
    this.db.prepare('DELETE FROM notes WHERE removed < ?').run(now - removedKeptMs);
  }

  count(cluster: string): number {
    const row = this.db.prepare('SELECT count(*) AS notes FROM notes WHERE cluster = ?').get(cluster);
    return (row as { notes: number }).notes;
  }

  list(cluster: string, { from, to, limit }: { from: number; to: number; limit: number }): Note[] {
    return this.db
      .prepare<Note>(
        `SELECT ${columns} FROM notes WHERE cluster = ? AND removed IS NULL AND at >= ? AND at <= ?
         ORDER BY at DESC, id DESC LIMIT ?`,
      )
      .all(cluster, from, to, limit);
  }
}
