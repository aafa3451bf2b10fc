import { ByteWriter } from '../byte-writer';
import type { Plain } from '../plain';
import { asDouble, asList, asMap, asText, asWhole, inPart } from '../plain-parse';
import { parseHexOrText } from '../protobuf-write';
import { ValueFormatError } from '../decoded-value';
import { wireOf, wires, type Struct, type Type } from './types';

/** The inverse of `readThrift`. Fields are written in numeric order. */
export function writeThrift(value: Plain, struct: Struct): Uint8Array {
  const writer = new ByteWriter();
  writeStruct(writer, value, struct);
  return writer.finish();
}

function writeStruct(writer: ByteWriter, value: Plain, struct: Struct): void {
  const found = new Map(asMap(value));
  for (const [number, { name, type, required }] of struct.fields) {
    const part = found.get(name);
    if (part === undefined && required) throw new ValueFormatError(`${name} is missing`);
    if (part === undefined) continue;
    writer.u8(wireOf(type)).u16(number);
    inPart(name, () => write(writer, part, type));
    found.delete(name);
  }
  if (found.size > 0) throw new ValueFormatError(`${[...found.keys()].join()} is unknown`);
  writer.u8(wires.stop);
}

function write(writer: ByteWriter, value: Plain, type: Type): void {
  switch (type.kind) {
    case 'bool':
      if (typeof value !== 'boolean') throw new ValueFormatError('neither true nor false');
      return void writer.u8(value ? 1 : 0);
    case 'i8':
      return void writer.u8(Number(asWhole(value, 8)));
    case 'i16':
      return void writer.u16(Number(asWhole(value, 16)));
    case 'i32':
      return void writer.i32(Number(asWhole(value, 32)));
    case 'i64':
      return void writer.i64(asWhole(value, 64));
    case 'double':
      return void writer.double(asDouble(value));
    case 'string': {
      const bytes = parseHexOrText(asText(value));
      return void writer.i32(bytes.length).raw(bytes);
    }
    case 'enum': {
      const index = typeof value === 'string' ? type.words.indexOf(value) : Number(asWhole(value, 32));
      if (index < 0) throw new ValueFormatError(`there is no ${String(value)}`);
      return void writer.i32(index);
    }
    case 'struct':
      return writeStruct(writer, value, type.struct());
    case 'list':
    case 'set': {
      const parts = asList(value);
      writer.u8(wireOf(type.of)).i32(parts.length);
      return parts.forEach((part) => write(writer, part, type.of));
    }
    case 'map': {
      const parts = pairsOf(value);
      writer.u8(wireOf(type.key)).u8(wireOf(type.value)).i32(parts.length);
      for (const [key, part] of parts) {
        write(writer, key, type.key);
        write(writer, part, type.value);
      }
    }
  }
}

/** A map with non-string keys is represented as a list of key-value pairs. */
function pairsOf(value: Plain): (readonly [Plain, Plain])[] {
  if (!Array.isArray(value)) return [...asMap(value)];
  return (value as readonly Plain[]).map((one) => {
    const entry = asMap(one);
    if (entry.size !== 2 || !entry.has('key') || !entry.has('value'))
      throw new ValueFormatError('not a key and a value');
    return [entry.get('key')!, entry.get('value')!] as const;
  });
}
