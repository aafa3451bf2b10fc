import { ScalarType, type DescMessage, type Registry } from '@bufbuild/protobuf';
import { isReadable } from '@/lib/base/readable';
import { ByteReader } from '../byte-reader';
import { decodeText, fromBase64 } from '../bytes';
import { wholeNumber, type Plain } from '../plain';
import { ValueFormatError, attempt } from '../decoded-value';
import { wellKnown } from './well-known';
import { readWireValue, scalarOf, wireOf, wires, type ProtoField, type WireValue } from './wire';

/**
 * Decodes a message with its descriptor into protobuf's JSON form: 64-bit numbers are strings, and bytes are base64.
 * Unknown fields appear under their numbers. The library is not used because it omits those, and allocates an object
 * for each of the millions of empty messages that a corrupt value may declare.
 */

const partsMax = 300_000;
const depthMax = 60;

export interface Described {
  readonly value: Plain;
  /** Field counts, including nested messages. */
  readonly known: number;
  readonly unknown: number;
}

export function readDescribed(bytes: Uint8Array, message: DescMessage, registry: Registry): Described {
  const decoder = new Decoder(registry);
  const value = decoder.message(new ByteReader(bytes, decoder.budget), message, 0);
  return { value, known: decoder.known, unknown: decoder.unknown };
}

type Found = Map<string, Plain>;

class Decoder {
  readonly budget = { parts: partsMax };
  known = 0;
  unknown = 0;
  private readonly fields = new Map<DescMessage, ReadonlyMap<number, ProtoField>>();

  constructor(private readonly registry: Registry) {}

  /** Reads to the end of the input, or of the given group. `message` is null for an unknown type. */
  message(reader: ByteReader, message: DescMessage | null, depth: number, group = 0): Found {
    if (depth > depthMax) throw new ValueFormatError('too deep');
    const found: Found = new Map();
    while (reader.left > 0) {
      const tag = reader.count();
      const number = Math.floor(tag / 8);
      const wire = tag % 8;
      if (number < 1 || number > 536_870_911) throw new ValueFormatError('no protobuf');
      if (wire === wires.groupEnd) {
        if (number === group) return found;
        throw new ValueFormatError('the end of a group that did not begin');
      }
      const field = message === null ? undefined : this.fieldOf(message, number);
      this.budget.parts -= 1;
      if (this.budget.parts < 0) throw new ValueFormatError('too many parts');
      if (wire === wires.groupStart) this.group(reader, field, number, found, depth + 1);
      else this.field(readWireValue(reader, wire), field, { number, wire }, found, depth + 1);
    }
    if (group !== 0) throw new ValueFormatError('cut off');
    return found;
  }

  private group(
    reader: ByteReader,
    field: ProtoField | undefined,
    number: number,
    found: Found,
    depth: number,
  ) {
    const type = field?.message !== undefined && field.delimitedEncoding ? field.message : null;
    const inner = this.message(reader, type, depth, number);
    if (type === null) this.unknown += 1;
    else this.known += 1;
    put(found, type === null ? String(number) : nameOf(field!), inner, field?.fieldKind === 'list');
  }

  private field(
    raw: WireValue,
    field: ProtoField | undefined,
    { number, wire }: { readonly number: number; readonly wire: number },
    found: Found,
    depth: number,
  ): void {
    const packed = field?.fieldKind === 'list' && wire === wires.delimited && wireOf(field) !== wire;
    if (field === undefined || (!packed && wireOf(field) !== wire && field.fieldKind !== 'map')) {
      this.unknown += 1;
      put(found, String(number), this.unnamed(wire, raw, depth), false);
      return;
    }
    this.known += 1;
    const name = nameOf(field);
    if (field.fieldKind === 'map') {
      const entries = found.get(name) ?? new Map<string, Plain>();
      this.entry(field, raw, entries as Found, depth);
      found.set(name, entries);
    } else if (packed) {
      if (!found.has(name)) found.set(name, new Repeated());
      for (const one of this.unpacked(field, raw as Uint8Array))
        put(found, name, this.value(field, one, depth), true);
    } else put(found, name, this.value(field, raw, depth), field.fieldKind === 'list');
  }

  private *unpacked(field: ProtoField, bytes: Uint8Array): Generator<WireValue> {
    const reader = new ByteReader(bytes, this.budget);
    while (reader.left > 0) yield reader.part(() => readWireValue(reader, wireOf(field)));
  }

  private entry(
    field: ProtoField & { readonly fieldKind: 'map' },
    raw: WireValue,
    entries: Found,
    depth: number,
  ) {
    if (typeof raw === 'bigint') throw new ValueFormatError('a number where a map belongs');
    const reader = new ByteReader(raw, this.budget);
    const keyWire = wireOf({ scalar: field.mapKey, message: undefined });
    let key: Plain = scalarOf(field.mapKey, zeroOf(keyWire));
    let value = zeroOf(wireOf(field));
    while (reader.left > 0) {
      const tag = reader.count();
      const part = reader.part(() => readWireValue(reader, tag % 8));
      if (tag === 8 + keyWire) key = scalarOf(field.mapKey, part);
      else if (tag === 16 + wireOf(field)) value = part;
      else throw new ValueFormatError('no entry of a map');
    }
    entries.set(String(key), this.value(field, value, depth));
  }

  private value(field: ProtoField, raw: WireValue, depth: number): Plain {
    if (field.message !== undefined) return this.inner(field.message, raw as Uint8Array, depth);
    if (field.enum === undefined) return scalarOf(field.scalar ?? ScalarType.BYTES, raw);
    const number = Number(BigInt.asIntN(32, raw as bigint));
    return field.enum.value[number]?.name ?? number;
  }

  private inner(message: DescMessage, bytes: Uint8Array, depth: number): Plain {
    const special = wellKnown(message, bytes);
    if (special !== null) return special.value;
    const read = this.message(new ByteReader(bytes, this.budget), message, depth);
    return message.typeName === 'google.protobuf.Any' ? this.any(read, depth) : read;
  }

  /** Expands a google.protobuf.Any if its type is known. */
  private any(read: Found, depth: number): Plain {
    const url = read.get('type_url');
    const packed = read.get('value') ?? '';
    if (typeof url !== 'string' || typeof packed !== 'string' || read.size > 2) return read;
    const type = this.registry.getMessage(url.slice(url.lastIndexOf('/') + 1));
    const inner = type === undefined ? null : attempt(() => this.inner(type, fromBase64(packed), depth + 1));
    if (type === undefined || inner === null) return read;
    const isWhole = !(inner instanceof Map) || wellKnown(type, fromBase64(packed)) !== null;
    return new Map<string, Plain>([
      ['@type', url],
      ...(isWhole ? [['value', inner] as const] : (inner as ReadonlyMap<string, Plain>)),
    ]);
  }

  private unnamed(wire: number, raw: WireValue, depth: number): Plain {
    if (typeof raw === 'bigint') return wholeNumber(BigInt.asIntN(64, raw));
    if (wire === wires.fixed64) return new ByteReader(raw).double(true);
    if (wire === wires.fixed32) return new ByteReader(raw).float(true);
    const text = decodeText(raw);
    if (text !== null && isReadable(text)) return text;
    return attempt(() => this.message(new ByteReader(raw, this.budget), null, depth)) ?? raw;
  }

  private fieldOf(message: DescMessage, number: number): ProtoField | undefined {
    let fields = this.fields.get(message);
    if (fields === undefined) {
      fields = new Map(message.fields.map((field) => [field.number, field]));
      this.fields.set(message, fields);
    }
    return fields.get(number) ?? this.registry.getExtensionFor(message, number);
  }
}

function nameOf(field: ProtoField): string {
  return field.kind === 'extension' ? `[${field.typeName}]` : field.name;
}

/** Returns the default value of a wire type. */
function zeroOf(wire: number): WireValue {
  if (wire === wires.varint) return 0n;
  return new Uint8Array(wire === wires.fixed64 ? 8 : wire === wires.fixed32 ? 4 : 0);
}

/** Collects the values of a repeated field. */
class Repeated extends Array<Plain> {}

function put(found: Found, name: string, value: Plain, isList: boolean): void {
  const before = found.get(name);
  if (before instanceof Repeated) before.push(value);
  else if (isList) found.set(name, Repeated.of(value) as Repeated);
  else if (before !== undefined && /^\d+$/.test(name))
    found.set(name, Repeated.of(before, value) as Repeated);
  else found.set(name, value);
}
