import type { ScratchFile } from '@/lib/data/backup/scratch-file';
import type { Acl } from '@/lib/protocol/data';
import type { Content, ContentKind } from '../contents';
import type { Versions } from '../plan';

/**
 * The binary form of a compared znode: a header, then its key, versions, ACL and value. A chunk is a series of such
 * records, sorted by key.
 */

export interface SideNode extends Content {
  /** Its children may not be read. */
  readonly isClosed?: boolean;
  /** It is not certain that the znode existed. */
  readonly isUncertain?: boolean;
  readonly isSystem?: boolean;
  /** A mask covers its value, which is unknown unless the user may reveal it. */
  readonly isMasked?: boolean;
  /** Set only for a running cluster. A plan detects later changes with them. */
  readonly versions?: Versions;
}

/** The offsets of the header's fields. */
const field = { keyBytes: 0, aclBytes: 4, dataBytes: 8, versionBytes: 12, flags: 13, kind: 14 } as const;
export const headerBytes = 22;
const flag = {
  unknown: 1,
  implied: 2,
  closed: 4,
  system: 8,
  uncertain: 16,
  noData: 32,
  removed: 64,
  masked: 128,
} as const;
const kinds: readonly (ContentKind | null)[] = [null, 'persistent', 'container', 'ephemeral'];
/** The kind of a TTL znode is stored as this number plus its TTL in milliseconds. */
const ttlFrom = 16;

/** A chunk is sorted in one step, which must not block the event loop for long. */
const chunkNodes = 20_000;
const chunkBytes = 4 * 1_048_576;
/** Below this length, a loop compares bytes faster than a native call. */
const loopBytesMax = 48;

/** These keys sort a path directly before its descendants, because no name contains such a low character. */
export const pathSortKey = (path: string): string => (path === '/' ? '' : path.replaceAll('/', '\u0001'));
const pathOf = (key: string): string => (key === '' ? '/' : key.replaceAll('\u0001', '/'));

function flagsOf(node: SideNode): number {
  return (
    (node.isUnknown === true ? flag.unknown : 0) |
    (node.isImplied === true ? flag.implied : 0) |
    (node.isClosed === true ? flag.closed : 0) |
    (node.isUncertain === true ? flag.uncertain : 0) |
    (node.isSystem === true ? flag.system : 0) |
    (node.isMasked === true ? flag.masked : 0) |
    (node.data === null ? flag.noData : 0)
  );
}

export interface SortedChunk {
  readonly bytes: Buffer;
  readonly count: number;
}

/** Collects znodes in any order. Of two records with one path, the later one counts. */
export class ChunkBuilder {
  private bytes = Buffer.alloc(0);
  private keys: string[] = [];
  /** Where each record begins, and where the last one ends. */
  private offsets = [0];
  private lastAcl: { readonly acl: readonly Acl[]; readonly bytes: Buffer } | null = null;

  get isFull(): boolean {
    return this.keys.length >= chunkNodes || this.offsets[this.keys.length]! >= chunkBytes;
  }

  add(node: SideNode): void {
    this.write(node, flagsOf(node));
  }

  /** Cancels the earlier records of a path. */
  remove(path: string): void {
    this.write({ path, data: null, acl: null, kind: null }, flag.removed);
  }

  /** Returns the records so far, and begins a new chunk. */
  take(): SortedChunk {
    const { keys, offsets } = this;
    const order = keys.map((_, index) => index);
    order.sort((a, b) => (keys[a]! < keys[b]! ? -1 : keys[a] === keys[b] ? 0 : 1));
    const bytes = Buffer.allocUnsafe(offsets[keys.length]!);
    for (let from = 0, size = 0; from < order.length;) {
      let to = from + 1;
      while (to < order.length && order[to] === order[to - 1]! + 1) to += 1;
      size += this.bytes.copy(bytes, size, offsets[order[from]!], offsets[order[to - 1]! + 1]);
      from = to;
    }
    this.keys = [];
    this.offsets = [0];
    return { bytes, count: keys.length };
  }

  private aclBytes(acl: readonly Acl[]): Buffer {
    if (this.lastAcl?.acl !== acl) {
      const text = JSON.stringify(acl.map(({ scheme, id, perms }) => [scheme, id, perms]));
      this.lastAcl = { acl, bytes: Buffer.from(text) };
    }
    return this.lastAcl.bytes;
  }

  private write({ path, data, acl, kind, ttlMs, versions }: SideNode, flags: number): void {
    const key = pathSortKey(path);
    const versionText =
      versions === undefined ? '' : `${versions.czxid} ${versions.version} ${versions.aversion}`;
    const entries = acl === null ? null : this.aclBytes(acl);
    const aclBytes = entries?.length ?? 0;
    const dataBytes = data?.length ?? 0;
    const start = this.offsets[this.keys.length]!;
    // A UTF-16 code unit takes at most three bytes.
    const needed = start + headerBytes + 3 * key.length + versionText.length + aclBytes + dataBytes;
    if (needed > this.bytes.length) {
      const larger = Buffer.allocUnsafe(needed + Math.min(needed, chunkBytes));
      this.bytes.copy(larger, 0, 0, start);
      this.bytes = larger;
    }
    const { bytes } = this;
    const keyBytes = bytes.write(key, start + headerBytes);
    let at = start + headerBytes + keyBytes;
    if (versionText !== '') at += bytes.write(versionText, at, 'latin1');
    if (entries !== null) bytes.set(entries, at);
    if (data !== null) bytes.set(data, at + aclBytes);
    bytes.writeUInt32LE(keyBytes, start + field.keyBytes);
    bytes.writeUInt32LE(aclBytes, start + field.aclBytes);
    bytes.writeUInt32LE(dataBytes, start + field.dataBytes);
    bytes[start + field.versionBytes] = versionText.length;
    bytes[start + field.flags] = flags;
    bytes.writeDoubleLE(kind === 'ttl' ? ttlFrom + (ttlMs ?? 0) : kinds.indexOf(kind), start + field.kind);
    this.keys.push(key);
    this.offsets.push(at + aclBytes + dataBytes);
  }
}

/** Returns the size of a record without its value. */
export const sizeBeforeValue = (bytes: Buffer, at: number): number =>
  headerBytes +
  bytes.readUInt32LE(at + field.keyBytes) +
  bytes[at + field.versionBytes]! +
  bytes.readUInt32LE(at + field.aclBytes);

const keyAt = (bytes: Buffer, at: number): string =>
  bytes.toString('utf8', at + headerBytes, at + headerBytes + bytes.readUInt32LE(at + field.keyBytes));

/** Yields the path and the offset of each record of a chunk. */
export function* pathsIn(chunk: Buffer): Generator<{ readonly path: string; readonly at: number }> {
  for (
    let at = 0;
    at < chunk.length;
    at += sizeBeforeValue(chunk, at) + chunk.readUInt32LE(at + field.dataBytes)
  )
    yield { path: pathOf(keyAt(chunk, at)), at };
}

/** Erases the value of a record, and marks it as unknown. */
export function hideValue(chunk: Buffer, at: number): void {
  const start = at + sizeBeforeValue(chunk, at);
  chunk.fill(0, start, start + chunk.readUInt32LE(at + field.dataBytes));
  chunk[at + field.flags]! |= flag.unknown | flag.noData;
}

export function markMasked(chunk: Buffer, at: number): void {
  chunk[at + field.flags]! |= flag.masked;
}

function isSameRange(one: Buffer, from: number, other: Buffer, otherFrom: number, length: number): boolean {
  if (length > loopBytesMax)
    return one.compare(other, otherFrom, otherFrom + length, from, from + length) === 0;
  for (let at = 0; at < length; at += 1) if (one[from + at] !== other[otherFrom + at]) return false;
  return true;
}

/** A record in a file. `bytes` has it from `at` on, except perhaps for its value, which is then read on demand. */
export class StoredNode {
  readonly key: string;
  /** The size of the whole record. */
  readonly size: number;
  private readonly flags: number;
  private readonly aclAt: number;
  private readonly dataAt: number;

  constructor(
    private readonly file: ScratchFile,
    readonly position: number,
    private readonly bytes: Buffer,
    private readonly at: number,
  ) {
    this.key = keyAt(bytes, at);
    this.flags = bytes[at + field.flags]!;
    this.dataAt = at + sizeBeforeValue(bytes, at);
    this.aclAt = this.dataAt - bytes.readUInt32LE(at + field.aclBytes);
    this.size = this.dataAt - at + bytes.readUInt32LE(at + field.dataBytes);
  }

  static read(file: ScratchFile, position: number): StoredNode {
    const size = sizeBeforeValue(file.read(position, headerBytes), 0);
    return new StoredNode(file, position, file.read(position, size), 0);
  }

  get path(): string {
    return pathOf(this.key);
  }

  get kind(): ContentKind | null {
    const kind = this.bytes.readDoubleLE(this.at + field.kind);
    return kind >= ttlFrom ? 'ttl' : (kinds[kind] ?? null);
  }

  get ttlMs(): number | undefined {
    const kind = this.bytes.readDoubleLE(this.at + field.kind);
    return kind > ttlFrom ? kind - ttlFrom : undefined;
  }

  get isUncertain(): boolean {
    return (this.flags & flag.uncertain) !== 0;
  }

  get isClosed(): boolean {
    return (this.flags & flag.closed) !== 0;
  }

  get isSystem(): boolean {
    return (this.flags & flag.system) !== 0;
  }

  get isUnknown(): boolean {
    return (this.flags & flag.unknown) !== 0;
  }

  get isMasked(): boolean {
    return (this.flags & flag.masked) !== 0;
  }

  get isImplied(): boolean {
    return (this.flags & flag.implied) !== 0;
  }

  get isRemoved(): boolean {
    return (this.flags & flag.removed) !== 0;
  }

  get versions(): Versions | null {
    const length = this.bytes[this.at + field.versionBytes]!;
    if (length === 0) return null;
    const [czxid = '', version, aversion] = this.bytes
      .toString('latin1', this.aclAt - length, this.aclAt)
      .split(' ');
    return { czxid, version: Number(version), aversion: Number(aversion) };
  }

  get acl(): Acl[] | null {
    if (this.aclAt === this.dataAt) return null;
    const entries = JSON.parse(this.bytes.toString('utf8', this.aclAt, this.dataAt)) as [
      string,
      string,
      number,
    ][];
    return entries.map(([scheme, id, perms]) => ({ scheme, id, perms }));
  }

  /** Whether the ACL is missing, or has an id that ends like a hidden digest. This is cheaper than reading it. */
  get mayHideAcl(): boolean {
    return this.aclAt === this.dataAt || this.bytes.subarray(this.aclAt, this.dataAt).includes(':x"');
  }

  /** -1 for null data, which differs from empty data. */
  get dataLength(): number {
    return (this.flags & flag.noData) === 0 ? this.at + this.size - this.dataAt : -1;
  }

  /** May be a view of a larger buffer. Use `content` for a value that is kept. */
  get data(): Buffer | null {
    const { dataAt, dataLength } = this;
    if (dataLength < 0) return null;
    return this.isLoaded
      ? this.bytes.subarray(dataAt, dataAt + dataLength)
      : this.file.read(this.position + dataAt - this.at, dataLength);
  }

  private get isLoaded(): boolean {
    return this.at + this.size <= this.bytes.length;
  }

  hasSameData(other: StoredNode): boolean {
    const { dataLength } = this;
    if (dataLength !== other.dataLength) return false;
    if (dataLength <= 0) return true;
    return this.isLoaded && other.isLoaded
      ? isSameRange(this.bytes, this.dataAt, other.bytes, other.dataAt, dataLength)
      : this.data!.equals(other.data!);
  }

  /** Whether both ACLs have the same entries in the same order. */
  hasIdenticalAcl(other: StoredNode): boolean {
    const length = this.dataAt - this.aclAt;
    return (
      length === other.dataAt - other.aclAt &&
      isSameRange(this.bytes, this.aclAt, other.bytes, other.aclAt, length)
    );
  }

  content(): Content {
    const { path, kind, ttlMs, data, acl, isUnknown, isImplied } = this;
    return {
      path,
      kind,
      data: data && Buffer.from(data),
      acl,
      ...(ttlMs !== undefined && { ttlMs }),
      ...(isUnknown && { isUnknown }),
      ...(isImplied && { isImplied }),
    };
  }
}
