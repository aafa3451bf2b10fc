import { ByteReader } from '../byte-reader';
import { ByteWriter } from '../byte-writer';
import { readUtf } from '../java/blocks';
import { toModified } from '../java/text';
import { entriesOf, type Plain } from '../plain';
import { asMap, asText, inPart } from '../plain-parse';
import { ValueFormatError } from '../decoded-value';

/** The state of an Apache NiFi component: a version, a count, then keys and values, each after a presence flag. */

const version = 1;

export function readNifi(bytes: Uint8Array, path: string): Plain {
  const reader = new ByteReader(bytes);
  if (reader.u8() !== version) throw new ValueFormatError('not a NiFi state');
  const count = reader.i32();
  if (count < 0) throw new ValueFormatError('not a NiFi state');
  const part = (): Plain => {
    const mark = reader.u8();
    if (mark > 1) throw new ValueFormatError('not a NiFi state');
    return mark === 1 ? readUtf(reader) : null;
  };
  const entries: (readonly [Plain, Plain])[] = [];
  for (let left = count; left > 0; left -= 1) entries.push(reader.part(() => [part(), part()] as const));
  if (reader.left > 0) throw new ValueFormatError('something follows');
  // Without readable keys, only the path can identify these few bytes.
  const isNamed =
    entries.length > 0 && entries.every(([key]) => typeof key === 'string' && /^[^\p{Cc}]+$/u.test(key));
  if (!isNamed && !/\/components\/[^/]+$/.test(path)) throw new ValueFormatError('not a NiFi state');
  return entriesOf(entries);
}

export function writeNifi(value: Plain): Uint8Array {
  const entries = asMap(value);
  const writer = new ByteWriter().u8(version).i32(entries.size);
  const add = (text: string): void => {
    const bytes = toModified(text);
    if (bytes.length > 0xffff) throw new ValueFormatError('longer than 65,535 bytes');
    writer.u8(1).u16(bytes.length).raw(bytes);
  };
  for (const [key, part] of entries) {
    add(key);
    if (part === null) writer.u8(0);
    else inPart(key, () => add(asText(part)));
  }
  return writer.finish();
}
