import { getInt, getLong } from '@/lib/base/ints';
import { JuteError } from '@/lib/jute/error';
import { JuteReader } from '@/lib/jute/reader';
import { id as idRecord, type Id } from '@/lib/protocol/data';
import type { QuorumPacket } from './quorum-packet';

/**
 * Parses packets from a stream of chunks. Packets have no length prefix, so they are measured field by field. A packet
 * within one chunk is not copied. An invalid length ends the link before anything is allocated.
 */

/** `int type, long zxid, int length of data`. */
const headBytes = 16;
/** The maximum number of auth ids in a packet. A larger count is malformed. */
const idsMax = 10_000;
const typeMax = 19;
/** This much of a chunk completes most packets that began in the previous chunk. */
const bridgeBytes = 2048;

/** Enough for the packets that learners send before they are synced. The longest is LearnerInfo, with 20 bytes. */
export const earlyDataBytesMax = 256;

/** Skips `expected` and returns true if exactly these bytes come next. */
function skips(reader: JuteReader, expected: Buffer): boolean {
  const { bytes, offset } = reader;
  if (reader.remaining < expected.length) return false;
  for (let at = 0; at < expected.length; at += 1) if (bytes[offset + at] !== expected[at]) return false;
  reader.offset += expected.length;
  return true;
}

export class PacketReader {
  private chunks: Buffer[] = [];
  private received = 0;
  /** The number of bytes needed before parsing can continue. */
  private wanted = 1;
  private bytes: Buffer = Buffer.alloc(0);
  private at = 0;
  /** The ids of the last request, and their bytes. The next request usually has the same ones. */
  private lastIds: { readonly bytes: Buffer; readonly ids: readonly Id[] } | null = null;

  /** `dataBytesMax` limits a packet's data (jute.maxbuffer plus a margin, as in Apache's BinaryInputArchive). */
  constructor(public dataBytesMax: number) {}

  push(chunk: Buffer): void {
    if (chunk.length > 0) this.chunks.push(chunk);
    this.received += chunk.length;
  }

  /** Returns all unconsumed bytes, for raw data between packets. `skip` consumes them. */
  rest(): Buffer {
    this.join();
    return this.at === 0 ? this.bytes : this.bytes.subarray(this.at);
  }

  skip(bytes: number): void {
    this.at += bytes;
  }

  /** Defers parsing until `bytes` bytes are available in total. */
  want(bytes: number): void {
    this.wanted = bytes;
  }

  get available(): number {
    return this.bytes.length - this.at + this.received;
  }

  get hasWanted(): boolean {
    return this.available >= this.wanted;
  }

  private join(): void {
    if (this.received === 0) return;
    const kept = this.bytes.length - this.at;
    if (kept === 0 && this.chunks.length === 1) this.bytes = this.chunks[0]!;
    else this.bytes = Buffer.concat([this.bytes.subarray(this.at), ...this.chunks]);
    this.at = 0;
    this.received = 0;
    this.chunks = [];
  }

  /** Returns the next packet, or null if it is incomplete. Throws JuteError if it is malformed. */
  next(): QuorumPacket | null {
    if (!this.hasWanted) return null;
    const bridged = this.chunks.length === 1 ? this.bridge(this.chunks[0]!) : null;
    if (bridged !== null) return bridged;
    this.join();
    return this.read(this.bytes, this.at);
  }

  /** Reads a short packet that ends in `chunk`, without copying the whole chunk. */
  private bridge(chunk: Buffer): QuorumPacket | null {
    const { bytes, at } = this;
    const kept = bytes.length - at;
    if (kept === 0 || kept > bridgeBytes || chunk.length <= bridgeBytes) return null;
    const packet = this.read(Buffer.concat([bytes.subarray(at), chunk], kept + bridgeBytes), 0);
    if (packet === null) return null;
    if (this.at < kept) {
      this.at += at;
    } else {
      this.at -= kept;
      this.bytes = this.chunks.pop()!;
      this.received = 0;
    }
    return packet;
  }

  /** If it finds a packet, sets `this.at` to its end in `bytes`. */
  private read(bytes: Buffer, at: number): QuorumPacket | null {
    if (bytes.length - at < headBytes) return this.short(headBytes);
    const type = getInt(bytes, at);
    if (type < 1 || type > typeMax) throw new JuteError(`${type} is not a valid quorum packet type`, 0);
    const length = getInt(bytes, at + 12);
    if (length < -1 || length > this.dataBytesMax) {
      throw new JuteError(`data of ${length} bytes exceeds the limit of ${this.dataBytesMax}`, 12);
    }
    const dataEnd = at + headBytes + Math.max(length, 0);
    if (bytes.length < dataEnd + 4) return this.short(dataEnd + 4 - at);
    const reader = new JuteReader(bytes, dataEnd);
    const authInfo = this.authInfo(reader);
    if (authInfo === undefined) return this.short(bytes.length - at + 1);
    this.at = reader.offset;
    this.wanted = 1;
    const data = length < 0 ? null : bytes.subarray(at + headBytes, dataEnd);
    return { type, zxid: getLong(bytes, at + 4), data, authInfo };
  }

  private short(wanted: number): null {
    this.wanted = wanted;
    return null;
  }

  /** Returns undefined if the field is incomplete. */
  private authInfo(reader: JuteReader): readonly Id[] | null | undefined {
    const count = reader.int();
    if (count === -1) return null;
    if (count < 0 || count > idsMax)
      throw new JuteError(`${count} is not a valid number of ids`, reader.offset);
    if (count * 8 + reader.offset > reader.end + this.dataBytesMax) return undefined;
    const start = reader.offset;
    const { lastIds } = this;
    if (lastIds?.ids.length === count && skips(reader, lastIds.bytes)) return lastIds.ids;
    try {
      const ids: Id[] = [];
      for (let index = 0; index < count; index += 1) ids.push(idRecord.read(reader));
      this.lastIds = { bytes: Buffer.from(reader.bytes.subarray(start, reader.offset)), ids };
      return ids;
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      if (reader.end - reader.offset > this.dataBytesMax) throw error;
      return undefined;
    }
  }
}
