import 'server-only';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';

export interface Rule {
  readonly path: string;
  readonly message: string;
}

export interface StoredFile {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly at: number;
  readonly by: string | null;
}

export function storedFiles(cluster: string): StoredFile[] {
  return journalDatabase()
    .prepare<StoredFile>(
      'SELECT name, bytes, at, addedBy AS by FROM protobufFiles WHERE cluster = ? ORDER BY at, name',
    )
    .all(cluster);
}

export function storeFiles(cluster: string, files: readonly StoredFile[]): void {
  const db = journalDatabase();
  const insert = db.prepare(
    'INSERT OR REPLACE INTO protobufFiles (cluster, name, bytes, at, addedBy) VALUES (?, ?, ?, ?, ?)',
  );
  db.transaction(() => {
    for (const { name, bytes, at, by } of files) insert.run(cluster, name, bytes, at, by);
  })();
}

export function forgetFile(cluster: string, name: string): void {
  journalDatabase().prepare('DELETE FROM protobufFiles WHERE cluster = ? AND name = ?').run(cluster, name);
}

export function storedRules(cluster: string): Rule[] {
  return journalDatabase()
    .prepare<Rule>('SELECT path, message FROM protobufPaths WHERE cluster = ? ORDER BY path')
    .all(cluster);
}

export function storeRule(cluster: string, path: string, message: string | null): void {
  const db = journalDatabase();
  if (message === null)
    db.prepare('DELETE FROM protobufPaths WHERE cluster = ? AND path = ?').run(cluster, path);
  else
    db.prepare('INSERT OR REPLACE INTO protobufPaths (cluster, path, message) VALUES (?, ?, ?)').run(
      cluster,
      path,
      message,
    );
}
