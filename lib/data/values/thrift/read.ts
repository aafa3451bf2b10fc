import { isReadable } from '@/lib/base/readable';
import { ByteReader } from '../byte-reader';
import { decodeText } from '../bytes';
import { entriesOf, wholeNumber, type Plain } from '../plain';
import { ValueFormatError, attempt } from '../decoded-value';
import { elementsOf, wireOf, wires, type Struct, type Type } from './types';

/** Reads Thrift's binary protocol with a struct definition, or without one by field number. */

/** `strict` rejects unknown fields, which helps to identify the struct. */
export function readThrift(
  bytes: Uint8Array,
  struct: Struct | null = null,
  strict = false,
): ReadonlyMap<string, Plain> {
  const decoder = new Decoder(new ByteReader(bytes), strict);
  const found = decoder.struct(struct);
  if (decoder.reader.left > 0) throw new ValueFormatError('something follows');
  return found;
}

class Decoder {
  constructor(
    readonly reader: ByteReader,
    private readonly strict: boolean,
  ) {}

  struct(struct: Struct | null): ReadonlyMap<string, Plain> {
    const found = new Map<string, Plain>();
    for (let wire = this.reader.u8(); wire !== wires.stop; wire = this.reader.u8()) {
      const number = this.reader.i16();
      const field = struct?.fields.get(number);
      const fits = field !== undefined && isWire(field.type, wire);
      if (this.strict && !fits) throw new ValueFormatError(`no ${struct?.name ?? 'struct'}`);
      const name = fits ? field.name : String(number);
      if (found.has(name)) throw new ValueFormatError('a field that comes twice');
      found.set(name, this.value(wire, fits ? field.type : null));
    }
    const lacking = [...(struct?.fields.values() ?? [])].some(
      (field) => field.required && !found.has(field.name),
    );
    if (lacking) throw new ValueFormatError(`not a whole ${struct?.name ?? 'struct'}`);
    return found;
  }

  private value(wire: number, type: Type | null): Plain {
    return this.reader.part(() => {
      const { reader } = this;
      switch (wire) {
        case wires.bool:
          return flag(reader.u8());
        case wires.i8:
          return reader.i8();
        case wires.double:
          return reader.double();
        case wires.i16:
          return reader.i16();
        case wires.i32:
          return this.word(reader.i32(), type);
        case wires.i64:
          return wholeNumber(reader.i64());
        case wires.string:
          return readable(reader.take(reader.u32()));
        case wires.struct:
          return this.struct(type?.kind === 'struct' ? type.struct() : null);
        case wires.map:
          return this.map(type);
        case wires.set:
        case wires.list:
          return this.list(type);
        default:
          throw new ValueFormatError('an unknown type');
      }
    });
  }

  private word(number: number, type: Type | null): Plain {
    return (type?.kind === 'enum' && type.words[number]) || number;
  }

  private list(type: Type | null): Plain {
    const wire = this.reader.u8();
    const [element = null] = this.elements(type, [wire]);
    return Array.from({ length: this.count() }, () => this.value(wire, element));
  }

  private map(type: Type | null): Plain {
    const keyWire = this.reader.u8();
    const valueWire = this.reader.u8();
    const [key = null, value = null] = this.elements(type, [keyWire, valueWire]);
    return entriesOf(
      Array.from(
        { length: this.count() },
        () => [this.value(keyWire, key), this.value(valueWire, value)] as const,
      ),
    );
  }

  /** Each element takes at least one byte. */
  private count(): number {
    const count = this.reader.i32();
    if (count < 0 || count > this.reader.left) throw new ValueFormatError('cut off');
    return count;
  }

  /** Returns the declared element types, or none if the wire types differ. */
  private elements(type: Type | null, found: readonly number[]): readonly Type[] {
    const declared = type === null ? [] : elementsOf(type);
    return declared.every((one, index) => isWire(one, found[index]!)) ? declared : [];
  }
}

/** Treats i32 and i64 as compatible, because products have widened some fields between versions. */
function isWire(type: Type, wire: number): boolean {
  const declared = wireOf(type);
  return declared === wire || (type.kind !== 'enum' && isInteger(declared) && isInteger(wire));
}

function isInteger(wire: number): boolean {
  return wire === wires.i32 || wire === wires.i64;
}

function flag(byte: number): boolean {
  if (byte > 1) throw new ValueFormatError('neither true nor false');
  return byte === 1;
}

function readable(bytes: Uint8Array): Plain {
  const text = decodeText(bytes);
  return text !== null && isReadable(text) ? text : bytes;
}

/** Whether the bytes are probably a struct: ascending fields that fill the value, and at least one string. */
export function looksLikeThrift(bytes: Uint8Array): boolean {
  if (bytes.length < 8 || bytes[1] !== 0 || bytes.at(-1) !== 0) return false;
  const found = attempt(() => readThrift(bytes));
  if (found === null) return false;
  const numbers = [...found.keys()].map(Number);
  const isOrdered = numbers.every((number, index) => number > (numbers[index - 1] ?? 0) && number < 1000);
  return isOrdered && [...found.values()].some((value) => hasWord(value));
}

function hasWord(value: Plain): boolean {
  if (typeof value === 'string') return value.length > 2;
  if (value instanceof Map) return [...(value as ReadonlyMap<string, Plain>).values()].some(hasWord);
  return Array.isArray(value) && (value as readonly Plain[]).some(hasWord);
}
