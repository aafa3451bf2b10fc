import 'server-only';
import { detachedBytes } from '@/lib/protocol/detached-bytes';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { readAcl, stat as statRecord, type Stat, writeAcl } from '@/lib/protocol/data';
import type { ZnodeImage } from '@/lib/data/history/changes';
import { knownTreeMigrations } from '@/lib/store/schemas/known-tree-schema';
import { asBuffer } from '@/lib/store/sqlite/blob';
import type { Db } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';

/**
 * The last known state of watched znodes. A watch only reports that a znode changed, and this store has its previous
 * state. It is on disk, so that it survives a restart. Where values must not be on disk, they are in memory, and the
 * images of a later start lack them.
 */

interface Row {
  readonly stat: Uint8Array;
  readonly acl: Uint8Array;
  readonly data: Uint8Array | null;
}

const packed = (write: (writer: JuteWriter) => void): Buffer => {
  const writer = new JuteWriter(128);
  write(writer);
  return writer.copy();
};

const readStat = (bytes: Uint8Array): Stat => statRecord.read(new JuteReader(asBuffer(bytes)));

export class KnownTree {
  private readonly db: Db;
  /** The number of the current walk, which marks the znodes that it has seen. */
  private walk: number;
  /** The number of znodes, which is reported after every change. Null until they are counted. */
  private count: number | null = null;
  /** Not written until the history has their changes, so that a killed console detects them again. */
  private readonly staged = new Map<string, ZnodeImage | null>();

  private readonly memory = new Map<string, Buffer>();

  constructor(
    file: string,
    isInMemory: boolean,
    /** Whether the value of a znode must stay off the disk. */
    private readonly withholds: (path: string) => boolean = () => isInMemory,
  ) {
    this.db = openDatabase(file, knownTreeMigrations);
    if (isInMemory && this.state('values') !== 'memory') {
      this.db.exec('PRAGMA secure_delete = ON');
      this.clear();
    }
    this.setState('values', isInMemory ? 'memory' : 'disk');
    this.walk = Number(this.state('walk') ?? 0);
  }

  /** Takes the values off the disk that were stored before they had to be withheld, also from free pages and the log. */
  withholdStored(): void {
    const rows = this.db.prepare<{ path: string }>('SELECT path FROM znodes WHERE length(data) > 0').all();
    const paths = rows.map(({ path }) => path).filter((path) => this.withholds(path));
    if (paths.length === 0) return;
    this.inTransaction(() => {
      for (const path of paths) {
        const { data } = this.db.prepare<Row>('SELECT data FROM znodes WHERE path = ?').get(path)!;
        this.memory.set(path, asBuffer(data!));
        this.db.prepare('UPDATE znodes SET data = NULL WHERE path = ?').run(path);
      }
    });
    this.db.exec('VACUUM');
    this.db.prepare('PRAGMA wal_checkpoint(TRUNCATE)').all();
  }

  state(name: string): string | null {
    const row = this.db.prepare<{ value: string }>('SELECT value FROM state WHERE name = ?').get(name);
    return row?.value ?? null;
  }

  private setState(name: string, value: string): void {
    if (this.state(name) !== value)
      this.db.prepare('INSERT OR REPLACE INTO state VALUES (?, ?)').run(name, value);
  }

  /** The last transaction that this store includes, or null before the first walk has ended. */
  get position(): bigint | null {
    const text = this.state('position');
    return text === null ? null : BigInt(text);
  }

  stage(path: string, image: ZnodeImage | null): void {
    this.staged.set(path, image);
  }

  /** Stores a state that no change of the history depends on. */
  put(path: string, image: ZnodeImage | null): void {
    if (this.staged.has(path)) this.stage(path, image);
    else this.set(path, image);
  }

  /** Call this when passing changes to the history. Call the result once the history has stored them up to a zxid. */
  prepare(states: Readonly<Record<string, string>>): (zxid: bigint) => void {
    const images = [...this.staged];
    return (zxid) =>
      this.inTransaction(() => {
        for (const [path, image] of images) {
          this.set(path, image);
          if (this.staged.get(path) === image) this.staged.delete(path);
        }
        for (const [name, value] of Object.entries(states)) this.setState(name, value);
        this.setState('position', String(zxid));
      });
  }

  get size(): number {
    this.count ??= this.db.prepare<{ count: number }>('SELECT count(*) AS count FROM znodes').get()!.count;
    return this.count;
  }

  inTransaction(work: () => void): void {
    const { count } = this;
    try {
      this.db.transaction(work)();
    } catch (error) {
      this.count = count;
      throw error;
    }
  }

  beginWalk(): void {
    this.walk += 1;
    this.setState('walk', String(this.walk));
  }

  /** Marks a znode as seen in this walk, and returns its known Stat. Null if it must be read. */
  markSeen(path: string): Stat | null {
    const row = this.db
      .prepare<Pick<Row, 'stat'> & { readonly bytes: number | null }>(
        'SELECT stat, length(data) AS bytes FROM znodes WHERE path = ?',
      )
      .get(path);
    if (row !== undefined) this.db.prepare('UPDATE znodes SET walk = ? WHERE path = ?').run(this.walk, path);
    if (this.staged.has(path)) return this.staged.get(path)?.stat ?? null;
    if (row === undefined) return null;
    const stat = readStat(row.stat);
    return row.bytes === null && stat.dataLength > 0 && !this.memory.has(path) ? null : stat;
  }

  unseen(): string[] {
    const rows = this.db.prepare('SELECT path FROM znodes WHERE walk < ? ORDER BY path DESC').all(this.walk);
    return (rows as { path: string }[]).map(({ path }) => path);
  }

  get(path: string): ZnodeImage | null {
    if (this.staged.has(path)) return this.staged.get(path)!;
    const row = this.db.prepare<Row>('SELECT stat, acl, data FROM znodes WHERE path = ?').get(path);
    if (row === undefined) return null;
    return {
      stat: readStat(row.stat),
      acl: readAcl(new JuteReader(asBuffer(row.acl))),
      data: row.data === null ? (this.memory.get(path) ?? null) : asBuffer(row.data),
    };
  }

  private set(path: string, image: ZnodeImage | null): void {
    const { changes } = this.db.prepare('DELETE FROM znodes WHERE path = ?').run(path);
    if (this.count !== null) this.count += Number(image !== null) - changes;
    this.memory.delete(path);
    if (image === null) return;
    const { stat, acl, data } = image;
    const isWithheld = data !== null && data.length > 0 && this.withholds(path);
    if (isWithheld) this.memory.set(path, detachedBytes(data));
    this.db.prepare('INSERT INTO znodes VALUES (?, ?, ?, ?, ?)').run(
      path,
      packed((writer) => statRecord.write(writer, stat)),
      packed((writer) => writeAcl(writer, acl)),
      isWithheld ? null : data,
      this.walk,
    );
  }

  clear(): void {
    this.staged.clear();
    this.memory.clear();
    this.count = null;
    this.db.exec("DELETE FROM znodes; DELETE FROM state WHERE name NOT IN ('walk', 'values')");
  }

  close(): void {
    this.db.close();
  }
}
