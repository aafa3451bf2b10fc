import 'server-only';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { storedReader } from '@/lib/base/stored-json';
import { parentPath } from '@/lib/protocol/path';

import { countWithin } from '@/lib/services/core/databases/within-bytes';
import { BackupScope } from '@/lib/data/backup/scope';
import { importError, type ImportNode } from '@/lib/data/imports/imported';
import { asBuffer } from '@/lib/store/sqlite/blob';
import { connectDatabase, type Db } from '@/lib/store/sqlite/driver';
import { makePrivateFolder } from './uploads';
import { storedAcl, storedNodeKind } from '@/lib/services/core/databases/stored-values';

/**
 * Holds the znodes of an import on disk during planning, in constant memory. Returns them parents first, with siblings
 * sorted by name.
 */

/** The limits of a page: znodes, and bytes of their values. A page always has at least one znode. */
const pageNodes = 500;
const pageBytes = 16 * 1_048_576;
const pathsPage = 1_000;

/** The file is never read after a crash, so it needs no durability. */
const pragmas = `PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; PRAGMA locking_mode = EXCLUSIVE;
  PRAGMA cache_size = -32000; PRAGMA temp_store = FILE;`;
const schema = `CREATE TABLE nodes (key TEXT PRIMARY KEY, line INTEGER, data BLOB, acl TEXT, more TEXT);
  CREATE TABLE unread (key TEXT PRIMARY KEY) WITHOUT ROWID;`;

/** These keys sort a path directly before its descendants, because no name contains such a low character. */
const keyOf = (at: string): string => at.replaceAll('/', '\u0001');
const pathOf = (key: string): string => key.replaceAll('\u0001', '/');
/** An upper bound for the keys of a path's descendants. */
const endOf = (at: string): string => `${keyOf(at)}\u0002`;

const storedDetails = z.looseObject({
  isNot: z.enum(['ephemeral', 'masked', 'damaged']).optional(),
  kind: storedNodeKind.optional(),
  quota: z.string().optional(),
  cversion: z.number().optional(),
  isText: z.literal(true).optional(),
  isFolder: z.literal(true).optional(),
});

interface Row {
  readonly key: string;
  readonly data: Uint8Array | null;
  readonly acl: string | null;
  readonly more: string;
}

export interface FoundNode {
  readonly node: ImportNode;
  readonly line?: number;
}

export class Staging {
  private readonly db: Db;
  private readonly insert;
  private readonly findNode;
  private readonly findUnread;
  private hasUnread = false;
  count = 0;
  /** False if the file does not list all of its unreadable paths. */
  isUnreadKnown = true;
  /** Where a znode that the file lacks may be deleted. */
  scope = BackupScope.whole;

  constructor(private readonly file: string) {
    makePrivateFolder(path.dirname(file));
    this.db = connectDatabase(file);
    this.db.exec(`${pragmas} ${schema} BEGIN`);
    this.insert = this.db.prepare(
      'INSERT INTO nodes (key, line, data, acl, more) VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING',
    );
    this.findNode = this.db.prepare('SELECT 1 FROM nodes WHERE key >= ? AND key < ? LIMIT 1');
    this.findUnread = this.db.prepare('SELECT 1 FROM unread WHERE key = ?');
  }

  add(nodes: readonly FoundNode[]): void {
    for (const { node, line } of nodes) {
      const { path: at, data, acl, isNot, kind, quota, cversion, isText, isFolder } = node;
      const more = JSON.stringify({ isNot, kind, quota, cversion, isText, isFolder });
      if (this.insert.run(keyOf(at), line ?? null, data, acl && JSON.stringify(acl), more).changes === 0)
        throw importError(`${JSON.stringify(at.slice(0, 200))} appears twice`, line);
      this.count += 1;
    }
  }

  addUnread(paths: readonly string[]): void {
    const insert = this.db.prepare('INSERT OR IGNORE INTO unread (key) VALUES (?)');
    for (const at of paths) insert.run(keyOf(at));
    this.hasUnread ||= paths.length > 0;
  }

  /** Whether the file has a znode or one of its descendants. */
  has(at: string): boolean {
    return this.findNode.get(keyOf(at), endOf(at)) !== undefined;
  }

  /** Whether the export could not read a znode or one of its ancestors. */
  isUnread(at: string): boolean {
    if (!this.hasUnread) return false;
    for (let above = at; above !== '/' && above !== ''; above = parentPath(above))
      if (this.isNamedUnread(above)) return true;
    return this.isNamedUnread('');
  }

  isNamedUnread(at: string): boolean {
    return this.findUnread.get(keyOf(at)) !== undefined;
  }

  *unread(): Generator<string> {
    const query = this.db.prepare<{ key: string }>(
      `SELECT key FROM unread WHERE key > ? ORDER BY key LIMIT ${pathsPage}`,
    );
    if (this.isNamedUnread('')) yield '';
    for (let after = ''; ;) {
      const rows = query.all(after);
      for (const { key } of rows) yield pathOf(key);
      if (rows.length < pathsPage) return;
      after = rows.at(-1)!.key;
    }
  }

  *pages(): Generator<readonly ImportNode[]> {
    const from = 'FROM nodes WHERE key >= ? ORDER BY key LIMIT ?';
    const sizes = this.db.prepare<{ bytes: number | null }>(`SELECT length(data) AS bytes ${from}`);
    const values = this.db.prepare<Row>(`SELECT key, data, acl, more ${from}`);
    for (let first = ''; ;) {
      const rows = values.all(first, countWithin(sizes.all(first, pageNodes), pageBytes));
      if (rows.length === 0) return;
      yield rows.map(nodeOf);
      // No key lies between a path and the beginning of its children's keys.
      first = keyOf(`${rows.at(-1)!.key}/`);
    }
  }

  close(): void {
    this.db.close();
    rmSync(this.file, { force: true });
  }
}

const aclFrom = storedReader(storedAcl, 'ACL');
const detailsFrom = storedReader(storedDetails, 'znode');

function nodeOf({ key, data, acl, more }: Row): ImportNode {
  return {
    path: pathOf(key),
    data: data && asBuffer(data),
    acl: acl === null ? null : aclFrom(acl),
    ...detailsFrom(more),
  };
}
