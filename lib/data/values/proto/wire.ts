import { ScalarType, type DescExtension, type DescField } from '@bufbuild/protobuf';
import { ByteReader, unzigzag } from '../byte-reader';
import { decodeText, toBase64 } from '../bytes';
import type { Plain } from '../plain';
import { ValueFormatError } from '../decoded-value';

/** Protobuf's wire types, and their conversion to protobuf's JSON form. */

export const wires = {
  varint: 0,
  fixed64: 1,
  delimited: 2,
  groupStart: 3,
  groupEnd: 4,
  fixed32: 5,
} as const;

export type ProtoField = DescField | DescExtension;
export type WireValue = bigint | Uint8Array;

export function readWireValue(reader: ByteReader, wire: number): WireValue {
  switch (wire) {
    case wires.varint:
      return reader.varint();
    case wires.delimited:
      return reader.take(reader.count());
    case wires.fixed64:
      return reader.take(8);
    case wires.fixed32:
      return reader.take(4);
    default:
      throw new ValueFormatError('no protobuf');
  }
}

export function wireOf({ scalar, message }: Pick<ProtoField, 'scalar' | 'message'>): number {
  if (message !== undefined) return wires.delimited;
  switch (scalar) {
    case ScalarType.DOUBLE:
    case ScalarType.FIXED64:
    case ScalarType.SFIXED64:
      return wires.fixed64;
    case ScalarType.FLOAT:
    case ScalarType.FIXED32:
    case ScalarType.SFIXED32:
      return wires.fixed32;
    case ScalarType.STRING:
    case ScalarType.BYTES:
      return wires.delimited;
    default:
      return wires.varint;
  }
}

/** `raw` must have the wire type of `kind`. */
export function scalarOf(kind: ScalarType, raw: WireValue): Plain {
  if (typeof raw === 'bigint') {
    switch (kind) {
      case ScalarType.BOOL:
        return raw !== 0n;
      case ScalarType.INT32:
        return Number(BigInt.asIntN(32, raw));
      case ScalarType.UINT32:
        return Number(BigInt.asUintN(32, raw));
      case ScalarType.SINT32:
        return Number(BigInt.asIntN(32, unzigzag(BigInt.asUintN(32, raw))));
      case ScalarType.SINT64:
        return String(unzigzag(raw));
      case ScalarType.INT64:
        return String(BigInt.asIntN(64, raw));
      default:
        return String(raw);
    }
  }
  const reader = new ByteReader(raw);
  switch (kind) {
    case ScalarType.STRING:
      return decodeText(raw) ?? raw;
    case ScalarType.DOUBLE:
      return reader.double(true);
    case ScalarType.FLOAT:
      return shortest(reader.float(true));
    case ScalarType.FIXED32:
      return new DataView(raw.buffer, raw.byteOffset).getUint32(0, true);
    case ScalarType.SFIXED32:
      return new DataView(raw.buffer, raw.byteOffset).getInt32(0, true);
    case ScalarType.FIXED64:
      return String(new DataView(raw.buffer, raw.byteOffset).getBigUint64(0, true));
    case ScalarType.SFIXED64:
      return String(new DataView(raw.buffer, raw.byteOffset).getBigInt64(0, true));
    default:
      return toBase64(raw);
  }
}

/** Returns the shortest decimal for a 32-bit float: 0.1 instead of 0.10000000149011612. */
function shortest(value: number): number {
  for (let digits = 6; digits < 9; digits += 1) {
    const short = Number(value.toPrecision(digits));
    if (Math.fround(short) === value) return short;
  }
  return value;
}
