import { ByteReader, unzigzag } from './byte-reader';
import { decodeText, startsWith } from './bytes';
import { inflate } from './deflate';
import { wholeNumber, type Plain } from './plain';
import { ValueFormatError, unpackedBytesMax } from './decoded-value';
import { unpackSnappy } from './snappy';

/**
 * Reads Avro container files, which include their schema. Avro packages compile the schema to code, which the page's
 * security policy forbids.
 */

const magic = [0x4f, 0x62, 0x6a, 1];

export function isAvro(bytes: Uint8Array): boolean {
  return startsWith(bytes, magic);
}

type Schema = string | readonly Schema[] | SchemaObject;
interface SchemaObject {
  readonly type: Schema;
  readonly name?: string;
  readonly namespace?: string;
  readonly fields?: readonly { readonly name: string; readonly type: Schema }[];
  readonly symbols?: readonly string[];
  readonly items?: Schema;
  readonly values?: Schema;
  readonly size?: number;
}

/** Returns the list of records, or the record itself if there is only one. */
export function readAvro(bytes: Uint8Array): Plain {
  const reader = new ByteReader(bytes);
  reader.take(magic.length);
  const header = blocks(reader, () => [text(reader), reader.take(long(reader))] as const);
  const meta = new Map(header);
  const schema = JSON.parse(decodeText(meta.get('avro.schema') ?? new Uint8Array(0)) ?? '') as Schema;
  const codec = decodeText(meta.get('avro.codec') ?? new Uint8Array(0));
  const mark = reader.take(16);
  const names = new Map<string, SchemaObject>();
  const records: Plain[] = [];
  let left = unpackedBytesMax;
  while (reader.left > 0) {
    const count = long(reader);
    const content = unpackBlock(reader.take(long(reader)), codec ?? '', left);
    const block = new ByteReader(content, reader.budget);
    left -= content.length;
    for (let index = 0; index < count; index += 1) records.push(read(block, schema, names));
    if (block.left > 0 || !startsWith(reader.take(16), mark)) throw new ValueFormatError('a broken block');
  }
  return records.length === 1 ? records[0]! : records;
}

function unpackBlock(bytes: Uint8Array, codec: string, bytesMax: number): Uint8Array {
  if (codec === '' || codec === 'null') return bytes;
  // Snappy's checksum follows its block.
  if (codec === 'snappy') return unpackSnappy(bytes.subarray(0, -4), bytesMax);
  if (codec !== 'deflate') throw new ValueFormatError(`packed by ${codec}`);
  return inflate(bytes, bytesMax, true);
}

/** Reads a zigzag varint. */
function long(reader: ByteReader): number {
  return Number(unzigzag(reader.varint()));
}

function text(reader: ByteReader): string {
  const found = decodeText(reader.take(long(reader)));
  if (found === null) throw new ValueFormatError('not text');
  return found;
}

/** Lists and maps are split into blocks that end with an empty one. A negative count is followed by the byte size. */
function blocks<T>(reader: ByteReader, part: () => T): T[] {
  const parts: T[] = [];
  for (;;) {
    const count = long(reader);
    if (count === 0) return parts;
    if (count < 0) long(reader);
    for (let index = 0; index < Math.abs(count); index += 1) parts.push(reader.part(part));
  }
}

const simple: Readonly<Record<string, (reader: ByteReader) => Plain>> = {
  null: () => null,
  boolean: (reader) => reader.u8() !== 0,
  int: long,
  long: (reader) => wholeNumber(unzigzag(reader.varint())),
  float: (reader) => reader.float(true),
  double: (reader) => reader.double(true),
  bytes: (reader) => reader.take(long(reader)),
  string: text,
};

function read(reader: ByteReader, schema: Schema, names: Map<string, SchemaObject>): Plain {
  return reader.part(() => {
    if (typeof schema === 'string') {
      if (Object.hasOwn(simple, schema)) return simple[schema]!(reader);
      const named = names.get(schema) ?? names.get(schema.slice(schema.lastIndexOf('.') + 1));
      if (named === undefined) throw new ValueFormatError(`no type ${schema}`);
      return read(reader, named, names);
    }
    if (Array.isArray(schema)) {
      const chosen = (schema as readonly Schema[])[long(reader)];
      if (chosen === undefined) throw new ValueFormatError('no such choice');
      return read(reader, chosen, names);
    }
    return readObject(reader, schema as SchemaObject, names);
  });
}

function readObject(reader: ByteReader, schema: SchemaObject, names: Map<string, SchemaObject>): Plain {
  if (schema.name !== undefined) {
    names.set(schema.name, schema);
    if (schema.namespace !== undefined) names.set(`${schema.namespace}.${schema.name}`, schema);
  }
  switch (schema.type) {
    case 'record':
    case 'error':
      return new Map(
        (schema.fields ?? []).map(({ name, type }) => [name, read(reader, type, names)] as const),
      );
    case 'enum':
      return schema.symbols?.[long(reader)] ?? null;
    case 'fixed':
      return reader.take(schema.size ?? 0);
    case 'array':
      return blocks(reader, () => read(reader, schema.items ?? 'null', names));
    case 'map':
      return new Map(
        blocks(reader, () => [text(reader), read(reader, schema.values ?? 'null', names)] as const),
      );
    default:
      return read(reader, schema.type, names);
  }
}
