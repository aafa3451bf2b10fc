import { ByteReader } from './byte-reader';
import { decodeText } from './bytes';
import { wholeNumber, type Plain } from './plain';
import { ValueFormatError } from './decoded-value';

/** Reads MessagePack. Its package is not used, because it allocates as many items as a corrupt value declares. */
export function readMessagePack(bytes: Uint8Array): Plain {
  const reader = new ByteReader(bytes);
  const value = readPart(reader);
  if (reader.left > 0) throw new ValueFormatError('something follows');
  return value;
}

/** Only a non-empty top-level map or list is detected automatically. */
export function looksLikeMessagePack(bytes: Uint8Array): boolean {
  const first = bytes[0] ?? 0;
  return (
    bytes.length > 3 && ((first > 0x80 && first < 0xa0 && first !== 0x90) || (first >= 0xdc && first <= 0xdf))
  );
}

const sized: Readonly<Record<number, (reader: ByteReader) => Plain>> = {
  0xc0: () => null,
  0xc2: () => false,
  0xc3: () => true,
  0xc4: (reader) => reader.take(reader.u8()),
  0xc5: (reader) => reader.take(reader.u16()),
  0xc6: (reader) => reader.take(reader.u32()),
  0xc7: (reader) => extension(reader, reader.u8()),
  0xc8: (reader) => extension(reader, reader.u16()),
  0xc9: (reader) => extension(reader, reader.u32()),
  0xca: (reader) => reader.float(),
  0xcb: (reader) => reader.double(),
  0xcc: (reader) => reader.u8(),
  0xcd: (reader) => reader.u16(),
  0xce: (reader) => reader.u32(),
  0xcf: (reader) => wholeNumber(reader.u64()),
  0xd0: (reader) => reader.i8(),
  0xd1: (reader) => reader.i16(),
  0xd2: (reader) => reader.i32(),
  0xd3: (reader) => wholeNumber(reader.i64()),
  0xd4: (reader) => extension(reader, 1),
  0xd5: (reader) => extension(reader, 2),
  0xd6: (reader) => extension(reader, 4),
  0xd7: (reader) => extension(reader, 8),
  0xd8: (reader) => extension(reader, 16),
  0xd9: (reader) => text(reader, reader.u8()),
  0xda: (reader) => text(reader, reader.u16()),
  0xdb: (reader) => text(reader, reader.u32()),
  0xdc: (reader) => list(reader, reader.u16()),
  0xdd: (reader) => list(reader, reader.u32()),
  0xde: (reader) => map(reader, reader.u16()),
  0xdf: (reader) => map(reader, reader.u32()),
};

function readPart(reader: ByteReader): Plain {
  return reader.part(() => {
    const first = reader.u8();
    if (first < 0x80) return first;
    if (first < 0x90) return map(reader, first & 15);
    if (first < 0xa0) return list(reader, first & 15);
    if (first < 0xc0) return text(reader, first & 31);
    if (first >= 0xe0) return first - 256;
    const read = sized[first];
    if (read === undefined) throw new ValueFormatError('an unknown kind');
    return read(reader);
  });
}

function text(reader: ByteReader, length: number): Plain {
  const bytes = reader.take(length);
  return decodeText(bytes) ?? bytes;
}

function list(reader: ByteReader, length: number): Plain {
  const parts: Plain[] = [];
  for (let index = 0; index < length; index += 1) parts.push(readPart(reader));
  return parts;
}

function map(reader: ByteReader, length: number): Plain {
  const parts = new Map<string, Plain>();
  for (let index = 0; index < length; index += 1) {
    const name = readPart(reader);
    if (typeof name !== 'string' && typeof name !== 'number')
      throw new ValueFormatError('an invalid map key');
    parts.set(String(name), readPart(reader));
  }
  return parts;
}

/** Type -1 is a timestamp of 4, 8 or 12 bytes. */
function extension(reader: ByteReader, length: number): Plain {
  const type = reader.i8();
  const data = reader.take(length);
  const inner = new ByteReader(data);
  if (type === -1 && length === 4) return isoTime(inner.u32(), 0);
  if (type === -1 && length === 8) {
    const both = inner.u64();
    return isoTime(Number(both & 0x3_ffff_ffffn), Number(both >> 34n));
  }
  if (type === -1 && length === 12) {
    const nanoseconds = inner.u32();
    return isoTime(Number(inner.i64()), nanoseconds);
  }
  return new Map<string, Plain>([
    ['type', type],
    ['data', data],
  ]);
}

function isoTime(seconds: number, nanoseconds: number): string {
  const time = new Date(seconds * 1000 + Math.floor(nanoseconds / 1_000_000));
  if (Number.isNaN(time.getTime())) throw new ValueFormatError('no time');
  return time.toISOString();
}
