import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { JuteError } from '@/lib/jute/error';
import { JuteReader } from '@/lib/jute/reader';
import { JuteWriter } from '@/lib/jute/writer';
import { readAcl, stat, writeAcl, type Acl } from '@/lib/protocol/data';
import {
  recordedKinds,
  type ZnodeImage,
  type DraftWithId,
  type StoredChange,
  type StoredImage,
} from './changes';

/**
 * Changes are stored in blocks. The head has everything except values and ACLs, so that listing changes does not read
 * those. A value that several changes in a block share is stored once.
 */

export interface HistoryBlock {
  readonly head: Buffer;
  readonly body: Buffer;
}

/** The values and ACLs of a block. Images refer to them by index. */
export interface BlockBody {
  readonly values: readonly (Buffer | null)[];
  readonly acls: readonly (readonly Acl[])[];
}

export class DamagedBlockError extends Error {
  override readonly name = 'DamagedBlockError';
}

/** More than the writer ever puts into a block, so a block that inflates to more is damaged. */
const unpackedBytesMax = 1 << 30;

function readWhole<Result>(bytes: Buffer, packed: boolean, read: (reader: JuteReader) => Result): Result {
  try {
    const plain = packed ? inflateRawSync(bytes, { maxOutputLength: unpackedBytesMax }) : bytes;
    return read(new JuteReader(plain));
  } catch (error) {
    throw new DamagedBlockError((error as Error).message, { cause: error });
  }
}

const none = -1;
const unknown = -2;
const long = 0x1_0000_0000;

function writeNumber(writer: JuteWriter, value: number): void {
  writer.int(Math.floor(value / long));
  writer.int(value % long);
}

const readNumber = (reader: JuteReader): number => reader.int() * long + (reader.int() >>> 0);

class Contents {
  private readonly values: (Buffer | null)[] = [];
  private readonly acls = new Map<readonly Acl[], number>();
  private readonly latest = new Map<string, { mzxid: bigint; value: number }>();

  valueOf(path: string, { stat: { mzxid }, data }: ZnodeImage): number {
    const known = this.latest.get(path);
    if (known?.mzxid === mzxid && this.values[known.value]?.length === data?.length) return known.value;
    const value = this.values.push(data) - 1;
    this.latest.set(path, { mzxid, value });
    return value;
  }

  aclOf(acl: readonly Acl[]): number {
    return this.acls.getOrInsert(acl, this.acls.size);
  }

  write(writer: JuteWriter): void {
    writer.int(this.values.length);
    for (const value of this.values) writer.buffer(value);
    writer.int(this.acls.size);
    for (const acl of this.acls.keys()) writeAcl(writer, acl);
  }
}

function writeImage(
  writer: JuteWriter,
  path: string,
  image: ZnodeImage | null | undefined,
  contents: Contents,
): void {
  if (!image) return writer.int(image === null ? none : unknown);
  writer.int(contents.valueOf(path, image));
  writer.int(contents.aclOf(image.acl));
  stat.write(writer, image.stat);
}

function readImage(reader: JuteReader): StoredImage | null | undefined {
  const value = reader.int();
  if (value < 0) return value === none ? null : undefined;
  return { value, acl: reader.int(), stat: stat.read(reader) };
}

function writeChange(writer: JuteWriter, change: DraftWithId, contents: Contents): void {
  const start = writer.size;
  writer.int(0);
  writer.ustring(change.path);
  writeNumber(writer, change.id);
  writeNumber(writer, change.atMs);
  writeNumber(writer, change.sinceMs ?? 0);
  writer.long(change.zxid);
  writer.long(change.session);
  writer.byte(recordedKinds.indexOf(change.kind));
  writer.int(change.thinned);
  writeImage(writer, change.path, change.before, contents);
  writeImage(writer, change.path, change.after, contents);
  writer.patchInt(start, writer.size - start - 4);
}

function readChange(reader: JuteReader, path: string): StoredChange {
  const id = readNumber(reader);
  const atMs = readNumber(reader);
  const sinceMs = readNumber(reader) || null;
  const zxid = reader.long();
  const session = reader.long();
  const kind = recordedKinds[reader.byte()];
  if (kind === undefined) throw new JuteError('a change of an unknown kind', reader.offset);
  const thinned = reader.int();
  const before = readImage(reader);
  return { id, atMs, sinceMs, zxid, session, kind, thinned, path, before, after: readImage(reader) ?? null };
}

/** Serializes changes. `packed` compresses them, which is not worthwhile for a block that is soon rewritten. */
export function writeBlock(changes: readonly DraftWithId[], packed: boolean): HistoryBlock {
  const contents = new Contents();
  const head = new JuteWriter(changes.length * 256);
  head.int(changes.length);
  for (const change of changes) writeChange(head, change, contents);
  const body = new JuteWriter(4096);
  contents.write(body);
  if (!packed) return { head: head.copy(), body: body.copy() };
  return { head: deflateRawSync(head.view(), { level: 1 }), body: deflateRawSync(body.view(), { level: 1 }) };
}

/**
 * Returns the changes, oldest first. Skipping an unwanted path is ten times faster than decoding it. Throws
 * DamagedBlockError.
 */
export function readHead(
  bytes: Buffer,
  packed: boolean,
  isWanted: (path: string) => boolean = () => true,
): StoredChange[] {
  return readWhole(bytes, packed, (reader) => {
    const found: StoredChange[] = [];
    for (let left = reader.int(); left > 0; left -= 1) {
      const length = reader.int();
      const end = reader.offset + length;
      const path = reader.ustring();
      if (path === null || end < reader.offset || end > reader.end)
        throw new JuteError(`a change of ${length} bytes`, reader.offset);
      if (isWanted(path)) found.push(readChange(reader, path));
      else reader.offset = end;
    }
    return found;
  });
}

/** Throws DamagedBlockError. */
export function readBody(bytes: Buffer, packed: boolean): BlockBody {
  return readWhole(bytes, packed, (reader) => {
    const readList = <Item>(read: () => Item): Item[] =>
      Array.from({ length: Math.max(reader.vectorLength(4), 0) }, read);
    const values = readList(() => reader.buffer());
    return { values, acls: readList(() => readAcl(reader)) };
  });
}

/** Throws DamagedBlockError. */
export function imageOf({ stat: known, value, acl }: StoredImage, body: BlockBody): ZnodeImage {
  const data = body.values[value];
  const list = body.acls[acl];
  if (data === undefined || list === undefined) throw new DamagedBlockError('a value or an ACL is missing');
  return { stat: known, data, acl: list };
}
