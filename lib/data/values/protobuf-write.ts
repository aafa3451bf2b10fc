import { ByteWriter } from './byte-writer';
import { encodeText } from './bytes';
import type { Plain } from './plain';
import { asDouble, asList, asMap, asText, asWhole, inPart } from './plain-parse';
import { pairOf, type Kind, type Message } from './protobuf';
import { ValueFormatError } from './decoded-value';

/** The inverse of `readMessage`. Fields are written in numeric order. */
export function writeMessage(value: Plain, message: Message): Uint8Array {
  const found = asMap(value);
  const writer = new ByteWriter();
  const names = new Set<string>();
  for (const [number, [name, kind, count]] of Object.entries(message.fields)) {
    names.add(name);
    if (!found.has(name)) {
      if (count === 'one') throw new ValueFormatError(`${name} is missing`);
      continue;
    }
    inPart(name, () => {
      const part = found.get(name)!;
      const parts = count === 'many' ? asList(part) : count === 'map' ? entries(part) : [part];
      for (const one of parts) writeField(writer, Number(number), one, count === 'map' ? pairOf(kind) : kind);
    });
  }
  const unknown = [...found.keys()].find((name) => !names.has(name));
  if (unknown !== undefined) throw new ValueFormatError(`${unknown} is unknown`);
  return writer.finish();
}

function entries(value: Plain): Plain[] {
  return [...asMap(value)].map(
    ([key, part]) =>
      new Map([
        ['key', key],
        ['value', part],
      ]),
  );
}

function writeField(writer: ByteWriter, number: number, value: Plain, kind: Kind): void {
  const tag = (wire: number): ByteWriter => writer.varint(BigInt(8 * number + wire));
  if (kind === 'double') tag(1).double(asDouble(value), true);
  else if (kind === 'text' || kind === 'bytes' || (typeof kind === 'object' && 'fields' in kind)) {
    const bytes =
      kind === 'text'
        ? encodeText(asText(value))
        : kind === 'bytes'
          ? parseHexOrText(asText(value))
          : writeMessage(value, kind as Message);
    tag(2).varint(BigInt(bytes.length)).raw(bytes);
  } else tag(0).varint(numberOf(value, kind));
}

function numberOf(value: Plain, kind: Kind): bigint {
  if (Array.isArray(kind) && typeof value === 'string') {
    const index = (kind as readonly string[]).indexOf(value);
    if (index < 0 || value === '') throw new ValueFormatError(`there is no ${value}`);
    return BigInt(index);
  }
  if (kind === 'bool') {
    if (typeof value !== 'boolean') throw new ValueFormatError('neither true nor false');
    return value ? 1n : 0n;
  }
  const number = asWhole(value, 65);
  return kind === 'sint' ? (number << 1n) ^ (number >> 63n) : number;
}

/** Parses `0x…` as hex, and anything else as UTF-8. */
export function parseHexOrText(text: string): Uint8Array {
  const digits = /^0x((?:[0-9a-f]{2})*)$/.exec(text)?.[1];
  if (digits === undefined) return encodeText(text);
  return Uint8Array.from({ length: digits.length / 2 }, (_, at) =>
    Number.parseInt(digits.slice(2 * at, 2 * at + 2), 16),
  );
}
