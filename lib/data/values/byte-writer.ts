import { encodeText, joinByteArrays } from './bytes';

/** A sequential byte writer. It is big-endian, like Java. */
export class ByteWriter {
  private readonly parts: Uint8Array[] = [];

  raw(part: Uint8Array): this {
    this.parts.push(part);
    return this;
  }

  u8(value: number): this {
    return this.raw(Uint8Array.of(value));
  }

  u16(value: number): this {
    return this.raw(Uint8Array.of(value >> 8, value));
  }

  i32(value: number): this {
    return this.raw(Uint8Array.of(value >> 24, value >> 16, value >> 8, value));
  }

  i64(value: bigint): this {
    const view = new DataView(new ArrayBuffer(8));
    view.setBigInt64(0, value);
    return this.raw(new Uint8Array(view.buffer));
  }

  double(value: number, littleEndian = false): this {
    const view = new DataView(new ArrayBuffer(8));
    view.setFloat64(0, value, littleEndian);
    return this.raw(new Uint8Array(view.buffer));
  }

  /** Seven bits per byte, least significant first. */
  varint(value: bigint): this {
    const found: number[] = [];
    let rest = BigInt.asUintN(64, value);
    for (; rest > 127n; rest >>= 7n) found.push(Number(rest & 127n) | 128);
    return this.raw(Uint8Array.of(...found, Number(rest)));
  }

  /** Writes a four-byte length, then UTF-8. */
  text(value: string): this {
    const bytes = encodeText(value);
    return this.i32(bytes.length).raw(bytes);
  }

  finish(): Uint8Array {
    return joinByteArrays(this.parts);
  }
}
