import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { AssertionFailure } from '@/lib/base/assert';
import { getInt } from '@/lib/base/ints';
import { JuteError } from '@/lib/jute/error';
import { JuteReader } from '@/lib/jute/reader';
import { aclList, statPersistedBytes } from '@/lib/protocol/data';
import { adler32 } from './adler32';
import type { PreparedRows, SnapshotSink } from './contract';
import type { Disk } from './disk';
import { diskError, StorageError } from './errors';
import type { SnapshotFile } from './files';
import { heldDisk } from './held-files';
import { snappyChunks } from './snappy';
import { gunzipUntilDamage } from './snapshot-compression';
import { digestVersion, endMark, sealBytes, snapshotHeader } from './snapshot-format';

/**
 * Loads a snapshot file into a sink. This dominates the startup time with a million znodes, so nodes are parsed with
 * plain index arithmetic from chunks that fit the CPU cache, and the checksum runs over whole chunks.
 */

const chunkBytes = 256 << 10;

/** A damaged snapshot. Recovery then tries an older one. The message names the file and the reason. */
export class SnapshotDamage extends StorageError {}

/** The file's uncompressed bytes, read through one reused buffer. */
class SnapshotSource {
  bytes = Buffer.alloc(0);
  filled = 0;
  at = 0;
  private adler = 1;
  /** The bytes before this index are included in `adler`. */
  private summedTo = 0;

  constructor(private readonly chunks: AsyncIterator<Buffer>) {}

  get available(): number {
    return this.filled - this.at;
  }

  /** Buffers at least `length` bytes from `at`. Returns false if the file is too short. */
  async need(length: number): Promise<boolean> {
    while (this.available < length) {
      const next = await this.chunks.next();
      if (next.done) return false;
      this.append(next.value);
    }
    return true;
  }

  private append(chunk: Buffer): void {
    if (this.filled + chunk.length > this.bytes.length) {
      this.sum();
      const kept = this.filled - this.at;
      // Grow with the bytes actually read, so that a damaged length cannot cause a huge allocation.
      const needed = kept + chunk.length;
      const target = needed > this.bytes.length ? Buffer.allocUnsafe(2 * needed) : this.bytes;
      this.bytes.copy(target, 0, this.at, this.filled);
      this.bytes = target;
      this.filled = kept;
      this.at = this.summedTo = 0;
    }
    chunk.copy(this.bytes, this.filled);
    this.filled += chunk.length;
  }

  /** Returns the checksum of all bytes consumed so far. */
  sum(): number {
    this.adler = adler32(this.bytes, this.summedTo, this.at, this.adler);
    this.summedTo = this.at;
    return this.adler;
  }

  reader(): JuteReader {
    return new JuteReader(this.bytes, this.at, this.filled);
  }
}

/** Starts computing the CRCs of a snapshot's nodes in another thread. Returns null if that is not worthwhile. */
export type CrcHelper = (
  file: SnapshotFile,
  fileBytes: number,
) => { readonly rows: PreparedRows; stop(): void } | null;

export interface SnapshotReadOptions {
  /** Called after the whole file is read and verified, before the sink finishes. An error here counts as damage. */
  readonly beforeFinish?: () => Promise<void>;
  readonly disk?: Disk;
  /** Yields to other work between two chunks of the file. */
  readonly pause?: () => Promise<void>;
  /** Delivers all nodes before the damage of a compressed file. */
  readonly salvages?: boolean;
}

/** Each chunk is valid until the next one is requested. The following one is read meanwhile. */
async function* fileChunks(
  path: string,
  { disk = heldDisk, pause }: SnapshotReadOptions,
): AsyncGenerator<Buffer> {
  const file = await disk.open(path, 'read');
  let reading = Promise.resolve(0);
  try {
    const bytes = Math.min((await file.size()) + 1, chunkBytes);
    let chunk = Buffer.allocUnsafe(bytes);
    let next = Buffer.allocUnsafe(bytes);
    let read = await file.read(chunk, 0, 0);
    for (let position = read; read > 0; position += read) {
      reading = file.read(next, 0, position);
      // Its error is thrown below.
      reading.catch(() => {});
      yield chunk.subarray(0, read);
      await pause?.();
      read = await reading;
      [chunk, next] = [next, chunk];
    }
  } finally {
    await reading.catch(() => {});
    await file.close();
  }
}

async function* copies(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) yield Buffer.from(chunk);
}

function gzipChunks(packed: AsyncIterable<Buffer>): AsyncIterator<Buffer> {
  const source = Readable.from(copies(packed), { objectMode: false });
  // The iterator throws the errors of both streams.
  const gunzip = pipeline(source, createGunzip({ chunkSize: 1 << 20 }), () => {});
  return gunzip[Symbol.asyncIterator]() as AsyncIterator<Buffer>;
}

function unpacked(
  chunks: AsyncGenerator<Buffer>,
  { compression }: SnapshotFile,
  { salvages = false }: SnapshotReadOptions,
): AsyncIterator<Buffer> {
  if (compression === 'gz') return salvages ? gunzipUntilDamage(chunks) : gzipChunks(chunks);
  return compression === 'snappy' ? snappyChunks(chunks, salvages) : chunks;
}

/** Reads the whole file. Throws SnapshotDamage if it is not a valid snapshot. */
export async function readSnapshot(
  file: SnapshotFile,
  sink: SnapshotSink,
  options: SnapshotReadOptions = {},
): Promise<void> {
  const chunks = fileChunks(file.path, options);
  const source = new SnapshotSource(unpacked(chunks, file, options));
  try {
    await readHeader(source);
    await readSessions(source, sink);
    await readAcls(source, sink);
    await readNodes(source, sink);
    await checkSeal(source, 'its checksum');
    await readDigest(source, sink);
    await options.beforeFinish?.();
  } catch (error) {
    if (error instanceof AssertionFailure || error instanceof StorageError) throw error;
    const code = (error as NodeJS.ErrnoException).code;
    if (code !== undefined && !code.startsWith('Z_'))
      throw diskError('Reading the snapshot', file.path, error);
    const reason =
      error instanceof JuteError
        ? `a record is truncated or invalid: ${error.message}`
        : (error as Error).message;
    throw new SnapshotDamage(`${file.path} is damaged: ${reason}`, { cause: error });
  } finally {
    await chunks.return(null);
  }
  sink.finish(file.zxid);
}

/** A faster `readSnapshot`, for a state that nothing reads during the load. */
export async function loadSnapshot(
  file: SnapshotFile,
  sink: SnapshotSink,
  disk: Disk,
  helper?: CrcHelper,
): Promise<void> {
  // `readSnapshot` reports an unreadable file.
  const found = await disk.stat(file.path).catch(() => null);
  const crcs = found && helper?.(file, found.size);
  const end = sink.inBulk?.(crcs?.rows ?? (() => null));
  try {
    await readSnapshot(file, sink, { disk, beforeFinish: async () => end?.() });
  } finally {
    crcs?.stop();
  }
}

async function required(source: SnapshotSource, length: number, what: string): Promise<void> {
  if (!(await source.need(length))) throw new JuteError(`the file ends inside ${what}`, source.at);
}

async function readHeader(source: SnapshotSource): Promise<void> {
  const expected = snapshotHeader();
  await required(source, expected.length, 'the header');
  if (source.bytes.compare(expected, 0, 4, source.at, source.at + 4) !== 0) {
    throw new JuteError('it does not begin with "ZKSN"', 0);
  }
  source.at += expected.length;
}

async function count(source: SnapshotSource, what: string): Promise<number> {
  await required(source, 4, what);
  const value = source.bytes.readInt32BE(source.at);
  if (value < 0) throw new JuteError(`${value} is not a valid number of ${what}`, source.at);
  source.at += 4;
  return value;
}

async function readSessions(source: SnapshotSource, sink: SnapshotSink): Promise<void> {
  for (let left = await count(source, 'sessions'); left > 0; left -= 1) {
    await required(source, 12, 'the sessions');
    sink.session(source.bytes.readBigInt64BE(source.at), source.bytes.readInt32BE(source.at + 8));
    source.at += 12;
  }
}

async function readAcls(source: SnapshotSource, sink: SnapshotSink): Promise<void> {
  // An ACL list has no byte length, so one that is not fully buffered is parsed again with more bytes.
  for (let left = await count(source, 'ACLs'); left > 0; left -= 1) {
    for (let wanted = 12; ;) {
      await required(source, wanted, 'the ACLs');
      const reader = source.reader();
      const aclId = reader.long();
      try {
        const acl = aclList.read(reader);
        source.at = reader.offset;
        sink.acl(aclId, acl);
        break;
      } catch (error) {
        if (!(error instanceof JuteError)) throw error;
        wanted = source.available + 1;
      }
    }
  }
}

const slash = 0x2f;
/** aclId and StatPersisted, which follow each node's data. */
const nodeTailBytes = 8 + statPersistedBytes;

async function readNodes(source: SnapshotSource, sink: SnapshotSink): Promise<void> {
  for (;;) {
    const { bytes } = source;
    const reader = source.reader();
    // Parse all complete nodes in the buffer without awaiting.
    for (;;) {
      const { at } = source;
      if (source.available < endMark.length) break;
      const pathLength = getInt(bytes, at);
      if (pathLength < 0) throw new JuteError('a path has a negative length', at);
      const pathEnd = at + 4 + pathLength;
      if (pathLength === 1 && bytes[at + 4] === slash) {
        source.at = pathEnd;
        return;
      }
      if (pathEnd + 4 > source.filled) break;
      const path = bytes.toString(undefined, at + 4, pathEnd);
      const dataLength = getInt(bytes, pathEnd);
      const end = pathEnd + 4 + (dataLength < 0 ? 0 : dataLength) + nodeTailBytes;
      if (end > source.filled) break;
      reader.offset = pathEnd;
      sink.node(path, reader);
      if (reader.offset !== end) throw new JuteError(`the node ${path} was not read to its end`, at);
      source.at = end;
    }
    await required(source, await wantedBytes(source), 'the nodes');
  }
}

/** Returns the size of the node at `source.at`. */
async function wantedBytes(source: SnapshotSource): Promise<number> {
  await required(source, endMark.length, 'the nodes');
  const pathLength = source.bytes.readInt32BE(source.at);
  if (pathLength < 0) throw new JuteError('a path has a negative length', source.at);
  // The end mark is the path "/" without further fields.
  if (pathLength === 1 && source.bytes[source.at + 4] === slash) return endMark.length;
  await required(source, 8 + pathLength, 'the nodes');
  const dataLength = source.bytes.readInt32BE(source.at + 4 + pathLength);
  return 8 + pathLength + Math.max(dataLength, 0) + nodeTailBytes;
}

async function checkSeal(source: SnapshotSource, what: string): Promise<void> {
  const expected = source.sum();
  await required(source, sealBytes, what);
  const isValid =
    source.bytes.readBigInt64BE(source.at) === BigInt(expected) &&
    source.bytes.compare(endMark, 0, endMark.length, source.at + 8, source.at + sealBytes) === 0;
  if (!isValid) throw new JuteError(`${what} does not match its bytes`, source.at);
  source.at += sealBytes;
}

/** Reads the digest trailer. It is absent if digests were disabled, and before 3.6. */
async function readDigest(source: SnapshotSource, sink: SnapshotSink): Promise<void> {
  if (!(await source.need(20 + sealBytes))) return;
  const zxid = source.bytes.readBigInt64BE(source.at);
  const version = source.bytes.readInt32BE(source.at + 8);
  const treeDigest = source.bytes.readBigInt64BE(source.at + 12);
  source.at += 20;
  await checkSeal(source, 'the checksum of its digest');
  // Apache's first snapshot of an empty folder has zxid 0 and digest 0. Apache also ignores that digest.
  if (version === digestVersion && zxid > 0n) sink.digest(zxid, treeDigest);
  await skipLastZxid(source);
}

/** Skips the last zxid (since 3.9), which the file name already has, but verifies its seal. */
async function skipLastZxid(source: SnapshotSource): Promise<void> {
  if (!(await source.need(8 + sealBytes))) return;
  source.at += 8;
  await checkSeal(source, 'the checksum of its last transaction');
}
