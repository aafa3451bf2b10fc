import { putInt, putLong } from '@/lib/base/ints';

/** Up to this length, a loop copies a string faster than a call into Node. */
const shortTextMax = 48;

/** Writes jute primitives into one growing buffer. `patchInt` fills in a length that is known only later. */
export class JuteWriter {
  private bytes: Buffer;
  private length = 0;

  constructor(capacityBytes = 256) {
    this.bytes = Buffer.allocUnsafe(capacityBytes);
  }

  get size(): number {
    return this.length;
  }

  /** Reserves `size` bytes and returns their offset. */
  private grow(size: number): number {
    const at = this.length;
    const needed = at + size;
    if (needed > this.bytes.length) {
      const larger = Buffer.allocUnsafe(Math.max(needed, this.bytes.length * 2));
      this.bytes.copy(larger, 0, 0, at);
      this.bytes = larger;
    }
    this.length = needed;
    return at;
  }

  /**
   * Reserves `size` bytes and returns their offset. Fill them through `target` before any other call. On hot paths, one
   * bounds check then covers a record with a fixed layout.
   */
  reserve(size: number): number {
    return this.grow(size);
  }

  /** The underlying buffer. Any call that grows the writer replaces it. */
  get target(): Buffer {
    return this.bytes;
  }

  byte(value: number): void {
    const at = this.grow(1);
    this.bytes[at] = value & 0xff;
  }

  boolean(value: boolean): void {
    this.byte(value ? 1 : 0);
  }

  int(value: number): void {
    const at = this.grow(4);
    putInt(this.bytes, at, value);
  }

  long(value: bigint): void {
    if (BigInt.asIntN(64, value) !== value) throw new RangeError(`${value} does not fit a long of 64 bits`);
    const at = this.grow(8);
    putLong(this.bytes, at, value);
  }

  ustring(value: string | null): void {
    if (value === null) return this.int(-1);
    // A UTF-16 unit needs at most 3 bytes. The real length is patched in, which avoids measuring the string first.
    const at = this.grow(4 + value.length * 3);
    const written = this.putAscii(value, at + 4) ? value.length : this.bytes.write(value, at + 4, 'utf8');
    putInt(this.bytes, at, written);
    this.length = at + 4 + written;
  }

  /** Returns false if the string is long or not ASCII. The caller must then overwrite the bytes. */
  private putAscii(value: string, at: number): boolean {
    if (value.length > shortTextMax) return false;
    const { bytes } = this;
    let all = 0;
    for (let index = 0; index < value.length; index += 1) all |= bytes[at + index] = value.charCodeAt(index);
    return all < 0x80;
  }

  buffer(value: Uint8Array | null): void {
    if (value === null) return this.int(-1);
    const at = this.grow(4 + value.length);
    putInt(this.bytes, at, value.length);
    this.bytes.set(value, at + 4);
  }

  /** Writes the bytes without a length prefix. */
  raw(value: Uint8Array): void {
    // Grow first, because growing replaces `this.bytes`.
    const at = this.grow(value.length);
    this.bytes.set(value, at);
  }

  /** Writes a part of `source` without a length prefix. */
  section(source: Buffer, start: number, end: number): void {
    const at = this.grow(end - start);
    source.copy(this.bytes, at, start, end);
  }

  /** Discards everything after the first `size` bytes. */
  truncate(size: number): void {
    this.length = size;
  }

  patchInt(at: number, value: number): void {
    this.bytes.writeInt32BE(value, at);
  }

  reset(): void {
    this.length = 0;
  }

  /** A view of what was written; valid until the next write or reset. */
  view(): Buffer {
    return this.bytes.subarray(0, this.length);
  }

  copy(): Buffer {
    return Buffer.from(this.view());
  }
}
