import { ValueFormatError } from './decoded-value';

/**
 * A sequential byte reader. It limits the number of parts, so that reading ends even if a corrupt value declares
 * millions of empty ones.
 */
export class ByteReader {
  at = 0;
  private readonly view: DataView;
  private depth = 0;

  constructor(
    private readonly bytes: Uint8Array,
    readonly budget = { parts: 1_000_000 },
  ) {
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  get left(): number {
    return this.bytes.length - this.at;
  }

  /** Reads one part, which may be nested, and enforces the count and depth limits. */
  part<T>(read: () => T): T {
    this.budget.parts -= 1;
    this.depth += 1;
    if (this.budget.parts < 0 || this.depth > 100) throw new ValueFormatError('too many parts');
    const found = read();
    this.depth -= 1;
    return found;
  }

  take(length: number): Uint8Array {
    const from = this.skip(length);
    return this.bytes.subarray(from, this.at);
  }

  u8(): number {
    return this.view.getUint8(this.skip(1));
  }

  i8(): number {
    return this.view.getInt8(this.skip(1));
  }

  u16(): number {
    return this.view.getUint16(this.skip(2));
  }

  i16(): number {
    return this.view.getInt16(this.skip(2));
  }

  u32(): number {
    return this.view.getUint32(this.skip(4));
  }

  i32(): number {
    return this.view.getInt32(this.skip(4));
  }

  u64(): bigint {
    return this.view.getBigUint64(this.skip(8));
  }

  i64(): bigint {
    return this.view.getBigInt64(this.skip(8));
  }

  float(littleEndian = false): number {
    return shortest(this.view.getFloat32(this.skip(4), littleEndian));
  }

  double(littleEndian = false): number {
    return this.view.getFloat64(this.skip(8), littleEndian);
  }

  /** Seven bits per byte, least significant first, as in protobuf and Avro. */
  varint(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.u8();
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) return BigInt.asUintN(64, value);
    }
    throw new ValueFormatError('a number of more than 64 bits');
  }

  /** A varint as a number, which is faster for small values such as lengths and tags. */
  count(): number {
    let value = 0;
    for (let factor = 1; factor <= 2 ** 63; factor *= 128) {
      const byte = this.u8();
      value += (byte & 127) * factor;
      if (byte < 128) return value;
    }
    throw new ValueFormatError('a number of more than 64 bits');
  }

  /** Advances by `length` bytes and returns the previous offset. */
  private skip(length: number): number {
    if (!(length >= 0 && length <= this.left)) throw new ValueFormatError('cut off');
    this.at += length;
    return this.at - length;
  }
}

/** Decodes zigzag encoding, which keeps small negative numbers short. */
export function unzigzag(value: bigint): bigint {
  return (value >> 1n) ^ -(value & 1n);
}

/** Returns the shortest decimal for a 32-bit float: 1.1 instead of 1.100000023841858. */
function shortest(value: number): number {
  for (let digits = 6; digits < 10; digits += 1) {
    const short = Number(value.toPrecision(digits));
    if (Math.fround(short) === value) return short;
  }
  return value;
}
