import 'server-only';
import { rmSync, statfsSync } from 'node:fs';
import path from 'node:path';
import Database from 'libsql';
import { z } from 'zod';
import type { ComparisonList, DifferenceRow, DifferencesQuery } from '@/lib/api/comparisons';
import { comparisonLists } from '@/lib/api/comparisons';
import { parseStored } from '@/lib/base/stored-json';
import {
  differencePart,
  type Content,
  type ContentKind,
  type DifferencePart,
} from '@/lib/data/compare/contents';
import type { Acl } from '@/lib/protocol/data';
import type { Db } from '@/lib/store/sqlite/open';
import { diskFull, makePrivateFolder } from '../transfer/uploads';

/**
 * Stores both sides of a comparison on disk, each left znode directly before its counterpart. Memory use is constant,
 * and rules can change without reading the sides again. A value that is equal on both sides is stored once.
 */

const pragmas = `PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA locking_mode = EXCLUSIVE; PRAGMA temp_store = FILE;`;
const storedEntries = z.array(z.tuple([z.string(), z.string(), z.number()]));
const schema = `CREATE TABLE acls (id INTEGER PRIMARY KEY, entries TEXT NOT NULL UNIQUE);
  CREATE TABLE data (id INTEGER PRIMARY KEY, bytes BLOB NOT NULL);
  CREATE TABLE nodes (
    key TEXT NOT NULL, side INTEGER NOT NULL, data INTEGER, acl INTEGER, kind INTEGER NOT NULL, flags INTEGER NOT NULL, stamp TEXT,
    PRIMARY KEY (key, side)
  ) WITHOUT ROWID;
  CREATE TABLE found (seq INTEGER PRIMARY KEY, list INTEGER NOT NULL, key TEXT NOT NULL UNIQUE, parts INTEGER NOT NULL);
  CREATE INDEX foundByList ON found (list, seq);`;

/** The size of SQLite's cache while the file is busy, and while it is idle. */
const busyCacheKb = 24_000;
const idleCacheKb = 1_000;
const pageRows = 2_000;
const aclCacheMax = 1_000;
/** The disk space left free for the console's databases, and how much is written between two checks of it. */
const reservedBytes = 256 * 1_048_576;
const spaceCheckEveryBytes = 32 * 1_048_576;

/** These keys sort a path directly before its descendants, because no name contains such a low character. */
const keyOf = (at: string): string => (at === '/' ? '' : at.replaceAll('/', '\u0001'));
const pathOf = (key: string): string => (key === '' ? '/' : key.replaceAll('\u0001', '/'));

export const sides = { left: 0, right: 1 } as const;
export type SideName = keyof typeof sides;

const kinds: readonly (ContentKind | null)[] = [null, 'persistent', 'container', 'ephemeral', 'ttl'];
/** The kind of a TTL znode is stored as this number plus its TTL in milliseconds. */
const ttlFrom = 16;
/** Empty data needs no row, and differs from null data. */
const emptyDataId = 0;
const flag = { unknown: 1, implied: 2, closed: 4, system: 8, uncertain: 16 } as const;

/** The versions of a znode, with which a plan detects later changes. */
export interface Stamp {
  readonly czxid: string;
  readonly version: number;
  readonly aversion: number;
}

export interface SideNode extends Content {
  /** Its children may not be read. */
  readonly isClosed?: boolean;
  /** It is not certain that the znode existed. */
  readonly isUncertain?: boolean;
  readonly isSystem?: boolean;
  readonly stamp?: Stamp;
}

interface Row {
  readonly key: string;
  readonly side: number;
  readonly data: number | null;
  readonly acl: number | null;
  readonly kind: number;
  readonly flags: number;
  readonly stamp: string | null;
}

export interface Pair {
  readonly path: string;
  readonly left: StagedNode | null;
  readonly right: StagedNode | null;
}

/** A stored znode whose value and ACL are loaded on demand. */
export class StagedNode {
  constructor(
    private readonly pairs: ComparisonStore,
    readonly path: string,
    private readonly row: Row,
  ) {}

  /** Equal on both sides if they have the same value. */
  get dataId(): number | null {
    return this.row.data;
  }

  get aclId(): number | null {
    return this.row.acl;
  }

  get kind(): ContentKind | null {
    return this.row.kind >= ttlFrom ? 'ttl' : (kinds[this.row.kind] ?? null);
  }

  get isUncertain(): boolean {
    return (this.row.flags & flag.uncertain) !== 0;
  }

  get ttlMs(): number | undefined {
    return this.row.kind > ttlFrom ? this.row.kind - ttlFrom : undefined;
  }

  get isClosed(): boolean {
    return (this.row.flags & flag.closed) !== 0;
  }

  get isSystem(): boolean {
    return (this.row.flags & flag.system) !== 0;
  }

  get isUnknown(): boolean {
    return (this.row.flags & flag.unknown) !== 0;
  }

  get isImplied(): boolean {
    return (this.row.flags & flag.implied) !== 0;
  }

  get stamp(): Stamp | null {
    if (this.row.stamp === null) return null;
    const [czxid = '', version, aversion] = this.row.stamp.split(' ');
    return { czxid, version: Number(version), aversion: Number(aversion) };
  }

  content(): Content {
    const { path: at, kind, ttlMs, row, isUnknown, isImplied } = this;
    return {
      path: at,
      kind,
      data: this.pairs.data(row.data),
      acl: this.pairs.acl(row.acl),
      ...(ttlMs !== undefined && { ttlMs }),
      ...(isUnknown && { isUnknown }),
      ...(isImplied && { isImplied }),
    };
  }
}

export class ComparisonStore {
  private readonly db: Db;
  private readonly insert;
  private readonly otherData;
  private readonly insertData;
  private readonly insertFound;
  private readonly acls = new Map<string, number>();
  private bytesSinceSpaceCheck = spaceCheckEveryBytes;
  private bytes = [0, 0];

  constructor(private readonly file: string) {
    makePrivateFolder(path.dirname(file));
    this.db = new Database(file);
    this.db.exec(`${pragmas} PRAGMA cache_size = -${busyCacheKb}; ${schema} BEGIN`);
    this.insert = this.db.prepare('INSERT OR REPLACE INTO nodes VALUES (?, ?, ?, ?, ?, ?, ?)');
    // Compiling a statement takes longer than running it.
    this.insertData = this.db.prepare('INSERT INTO data (bytes) VALUES (?)');
    this.insertFound = this.db.prepare('INSERT INTO found (list, key, parts) VALUES (?, ?, ?)');
    this.otherData = this.db.prepare(
      `SELECT data.id AS id, data.bytes AS bytes FROM nodes JOIN data ON data.id = nodes.data
       WHERE key = ? AND side = ? AND length(data.bytes) = ?`,
    );
  }

  bytesOf(side: SideName): number {
    return this.bytes[sides[side]]!;
  }

  add(name: SideName, nodes: readonly SideNode[]): void {
    const side = sides[name];
    for (const node of nodes) {
      const { kind, ttlMs, isUnknown, isImplied, isClosed, isSystem, stamp } = node;
      const key = keyOf(node.path);
      const flags =
        (isUnknown === true ? flag.unknown : 0) |
        (isImplied === true ? flag.implied : 0) |
        (isClosed === true ? flag.closed : 0) |
        (node.isUncertain === true ? flag.uncertain : 0) |
        (isSystem === true ? flag.system : 0);
      const kindId = kind === 'ttl' ? ttlFrom + (ttlMs ?? 0) : kinds.indexOf(kind);
      const stampText = stamp === undefined ? null : `${stamp.czxid} ${stamp.version} ${stamp.aversion}`;
      this.insert.run(
        key,
        side,
        this.dataId(key, side, node.data),
        this.aclId(node.acl),
        kindId,
        flags,
        stampText,
      );
    }
  }

  remove(name: SideName, at: string): void {
    this.db.prepare('DELETE FROM nodes WHERE key = ? AND side = ?').run(keyOf(at), sides[name]);
  }

  private dataId(key: string, side: number, data: Buffer | null): number | null {
    if (data === null) return null;
    if (data.byteLength === 0) return emptyDataId;
    this.bytes[side]! += data.byteLength;
    const other = this.otherData.get(key, 1 - side, data.byteLength) as
      { id: number; bytes: Buffer } | undefined;
    if (other !== undefined && data.equals(Buffer.from(other.bytes))) return other.id;
    this.requireSpace(data.byteLength);
    // A lone Buffer argument would be treated as named parameters.
    return Number(this.insertData.run([data]).lastInsertRowid);
  }

  private requireSpace(bytes: number): void {
    this.bytesSinceSpaceCheck += bytes;
    if (this.bytesSinceSpaceCheck < spaceCheckEveryBytes) return;
    this.bytesSinceSpaceCheck = 0;
    const { bavail, bsize } = statfsSync(path.dirname(this.file));
    if (bavail * bsize < reservedBytes) throw diskFull();
  }

  private aclId(acl: readonly Acl[] | null): number | null {
    if (acl === null) return null;
    const text = JSON.stringify(acl.map(({ scheme, id, perms }) => [scheme, id, perms]));
    const cached = this.acls.get(text);
    if (cached !== undefined) return cached;
    this.db.prepare('INSERT OR IGNORE INTO acls (entries) VALUES (?)').run(text);
    const { id } = this.db.prepare('SELECT id FROM acls WHERE entries = ?').get(text) as { id: number };
    if (this.acls.size < aclCacheMax) this.acls.set(text, id);
    return id;
  }

  data(id: number | null): Buffer | null {
    if (id === null) return null;
    if (id === emptyDataId) return Buffer.alloc(0);
    const row = this.db.prepare('SELECT bytes FROM data WHERE id = ?').get(id) as { bytes: Buffer };
    return Buffer.from(row.bytes);
  }

  dataLength(id: number | null): number {
    if (id === null || id === emptyDataId) return 0;
    const row = this.db.prepare('SELECT length(bytes) AS length FROM data WHERE id = ?').get(id);
    return (row as { length: number }).length;
  }

  acl(id: number | null): Acl[] | null {
    if (id === null) return null;
    const { entries } = this.db.prepare('SELECT entries FROM acls WHERE id = ?').get(id) as {
      entries: string;
    };
    return parseStored(storedEntries, entries, 'ACL').map(([scheme, name, perms]) => ({
      scheme,
      id: name,
      perms,
    }));
  }

  /** Parents before children. */
  *pairs(): Generator<Pair> {
    const page = this.db.prepare(
      `SELECT key, side, data, acl, kind, flags, stamp FROM nodes WHERE key >= ? ORDER BY key, side LIMIT ${pageRows}`,
    );
    for (let first: string | null = ''; first !== null;) {
      const rows = page.all(first) as Row[];
      const last = rows.length < pageRows ? null : rows.at(-1)!.key;
      first = last;
      for (let at = 0; at < rows.length;) {
        const row = rows[at]!;
        // Its counterpart may be on the next page.
        if (row.key === last) break;
        const next = rows[at + 1];
        const other = next?.key === row.key ? next : null;
        at += other === null ? 1 : 2;
        yield this.pairOf(row.key, other === null ? [row] : [row, other]);
      }
    }
  }

  pair(at: string): Pair {
    const rows = this.db.prepare('SELECT * FROM nodes WHERE key = ? ORDER BY side').all(keyOf(at)) as Row[];
    return this.pairOf(keyOf(at), rows);
  }

  private pairOf(key: string, rows: readonly Row[]): Pair {
    const at = pathOf(key);
    const [left, right] = [0, 1].map((side) => {
      const row = rows.find((one) => one.side === side);
      return row === undefined ? null : new StagedNode(this, at, row);
    });
    return { path: at, left: left!, right: right! };
  }

  clearFound(): void {
    this.db.exec('DELETE FROM found');
  }

  addFound(list: ComparisonList, at: string, parts: readonly DifferencePart[]): void {
    const bits = parts.reduce((sum, part) => sum | (1 << differencePart.indexOf(part)), 0);
    this.insertFound.run(comparisonLists.indexOf(list), keyOf(at), bits);
  }

  found({ is, text, after, limit }: DifferencesQuery, isBackwards = false): DifferenceRow[] {
    const wanted = [
      isBackwards ? 'seq < ?' : 'seq > ?',
      ...(is === undefined ? [] : ['list = ?']),
      ...(text === undefined ? [] : ['instr(lower(key), ?) > 0']),
    ];
    const values = [
      after,
      ...(is === undefined ? [] : [comparisonLists.indexOf(is)]),
      ...(text === undefined ? [] : [text.toLowerCase().replaceAll('/', '\u0001')]),
    ];
    const rows = this.db
      .prepare(
        `SELECT seq, list, key, parts FROM found WHERE ${wanted.join(' AND ')} ORDER BY seq ${isBackwards ? 'DESC' : 'ASC'} LIMIT ?`,
      )
      .all(...values, limit) as FoundRow[];
    return rows.map(rowOf);
  }

  foundAt(at: string): DifferenceRow | null {
    const row = this.db.prepare('SELECT seq, list, key, parts FROM found WHERE key = ?').get(keyOf(at));
    return row === undefined ? null : rowOf(row as FoundRow);
  }

  shrinkCache(): void {
    this.acls.clear();
    this.db.exec(`PRAGMA cache_size = -${idleCacheKb}; PRAGMA shrink_memory`);
  }

  growCache(): void {
    this.db.exec(`PRAGMA cache_size = -${busyCacheKb}`);
  }

  close(): void {
    if (this.db.open) this.db.close();
    rmSync(this.file, { force: true });
  }
}

interface FoundRow {
  readonly seq: number;
  readonly list: number;
  readonly key: string;
  readonly parts: number;
}

function rowOf({ seq, list, key, parts }: FoundRow): DifferenceRow {
  return {
    seq,
    path: pathOf(key),
    is: comparisonLists[list]!,
    in: differencePart.filter((_, index) => (parts & (1 << index)) !== 0),
  };
}
