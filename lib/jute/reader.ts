import { getInt, getLong } from '@/lib/base/ints';
import { JuteError } from './error';

/**
 * Reads jute primitives (big-endian, two's complement) from one frame. Each length is checked against the rest of the
 * frame before anything is allocated, so a forged length costs nothing. Buffers are views of the frame: copy one if it
 * must outlive the frame.
 */
export class JuteReader {
  constructor(
    readonly bytes: Buffer,
    public offset = 0,
    readonly end = bytes.length,
  ) {}

  get remaining(): number {
    return this.end - this.offset;
  }

  /** Consumes `size` bytes and returns their offset, so one bounds check covers a record with a fixed layout. */
  need(size: number): number {
    const at = this.offset;
    if (this.end - at < size) throw new JuteError(`needs ${size} bytes, ${this.end - at} left`, at);
    this.offset = at + size;
    return at;
  }

  byte(): number {
    return this.bytes.readInt8(this.need(1));
  }

  /** Any non-zero byte is true, as in Java's DataInput. */
  boolean(): boolean {
    return this.bytes[this.need(1)] !== 0;
  }

  int(): number {
    return getInt(this.bytes, this.need(4));
  }

  long(): bigint {
    return getLong(this.bytes, this.need(8));
  }

  /** Reads a length: −1 for null, otherwise one that fits the remaining bytes at `unit` bytes per element. */
  private length(unit: number): number {
    const at = this.offset;
    const length = this.int();
    if (length < -1) throw new JuteError(`length ${length} is below -1`, at);
    if (length * unit > this.remaining) {
      throw new JuteError(`length ${length} exceeds the ${this.remaining} bytes left`, at);
    }
    return length;
  }

  ustring(): string | null {
    const length = this.length(1);
    if (length < 0) return null;
    const at = this.need(length);
    // The default encoding is UTF-8. Omitting its name saves Node a lookup.
    return this.bytes.toString(undefined, at, at + length);
  }

  /** A view of the frame, not a copy; null and empty are different values. */
  buffer(): Buffer | null {
    const length = this.length(1);
    if (length < 0) return null;
    const at = this.need(length);
    return this.bytes.subarray(at, at + length);
  }

  /** Skips a buffer and returns its length, or −1 for null. Its bytes end at `offset`. */
  skipBuffer(): number {
    const length = this.length(1);
    if (length > 0) this.offset += length;
    return length;
  }

  /**
   * Reads the element count of a vector, or −1 for null. `elementBytesMin` limits a forged count. A count below −1
   * means an empty vector, as in Apache's reader.
   */
  vectorLength(elementBytesMin: number): number {
    const isEmpty = this.remaining >= 4 && this.bytes.readInt32BE(this.offset) < -1;
    if (!isEmpty) return this.length(elementBytesMin);
    this.offset += 4;
    return 0;
  }
}
