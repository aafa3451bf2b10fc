import { ByteWriter } from '../byte-writer';
import { joinByteArrays } from '../bytes';
import { Digits, type Plain } from '../plain';
import { asDouble, asText, asWhole } from '../plain-parse';
import { ValueFormatError, attempt } from '../decoded-value';
import { readJavaObject, type Leaf } from './stream';
import { toModified } from './text';

/**
 * Replaces strings and numbers in a serialized object in place. Each replacement is verified by parsing the object
 * again, and is kept only if it reduces the differences from the requested value.
 */

/** A larger object is read-only. */
const bytesMax = 65_536;
const triesMax = 200;

/** The size is limited because each keystroke parses the object. Excludes TreeSets: Java trusts their order. */
export function canReplaceIn(bytes: Uint8Array): boolean {
  return bytes.length <= bytesMax && !String.fromCharCode(...bytes).includes('java.util.TreeSet');
}

export function writeJavaObject(wanted: Plain, before: Uint8Array, path: string): Uint8Array {
  let now = { bytes: before, left: differences(readJavaObject(before, path), wanted) };
  for (let tries = 0; now.left.length > 0;) {
    const [{ from, to }] = now.left as [Difference];
    const leaves: Leaf[] = [];
    readJavaObject(now.bytes, path, leaves);
    let next: typeof now | null = null;
    for (const leaf of leaves) {
      if (leaf.value !== from) continue;
      tries += 1;
      if (tries > triesMax) throw new ValueFormatError('too large to be edited');
      next = attempt(() => replaced(now.bytes, leaf, to, path, wanted));
      if (next !== null && next.left.length < now.left.length) break;
      next = null;
    }
    if (next === null) throw new ValueFormatError(unsupportedEditMessage);
    now = next;
  }
  return now.bytes;
}

function replaced(bytes: Uint8Array, leaf: Leaf, to: Plain, path: string, wanted: Plain) {
  const next = joinByteArrays([bytes.subarray(0, leaf.from), encode(to, leaf.type), bytes.subarray(leaf.to)]);
  return { bytes: next, left: differences(readJavaObject(next, path), wanted) };
}

const unsupportedEditMessage = 'only strings and numbers can be changed here';

interface Difference {
  readonly from: Plain;
  readonly to: Plain;
}

function differences(now: Plain, wanted: Plain): Difference[] {
  if (isScalar(now) || isScalar(wanted)) return isSame(now, wanted) ? [] : [{ from: now, to: wanted }];
  const parts = partsOf(now);
  const others = partsOf(wanted);
  const isAlike =
    Array.isArray(now) === Array.isArray(wanted) &&
    parts.length === others.length &&
    parts.every(([name], index) => name === others[index]![0]);
  if (!isAlike) throw new ValueFormatError(unsupportedEditMessage);
  return parts.flatMap(([, part], index) => differences(part, others[index]![1]));
}

function isScalar(value: Plain): boolean {
  return !Array.isArray(value) && !(value instanceof Map);
}

function partsOf(value: Plain): (readonly [string | number, Plain])[] {
  return Array.isArray(value)
    ? (value as readonly Plain[]).map((part, index) => [index, part] as const)
    : [...(value as ReadonlyMap<string, Plain>)];
}

/** Compares the values by their JSON form. */
function isSame(now: Plain, wanted: Plain): boolean {
  if (typeof now === 'number' && wanted instanceof Digits) return now === Number(wanted.text);
  if (now instanceof Digits) return shownNumber(wanted) === now.text;
  if (now instanceof Uint8Array)
    return wanted === `0x${[...now].map((byte) => byte.toString(16).padStart(2, '0')).join('')}`;
  return now === wanted || (typeof now === 'number' && !Number.isFinite(now) && wanted === String(now));
}

function shownNumber(value: Plain): string | null {
  if (value instanceof Digits) return value.text;
  return typeof value === 'number' || typeof value === 'bigint' ? String(value) : null;
}

const bits: Readonly<Record<string, number>> = { B: 8, S: 16, I: 32, J: 64 };

function encode(value: Plain, type: string): Uint8Array {
  const writer = new ByteWriter();
  if (type === 'T') {
    const text = toModified(asText(value));
    if (text.length > 0xffff) throw new ValueFormatError('too long a text');
    return writer.u16(text.length).raw(text).finish();
  }
  if (type === 'D') return writer.double(asDouble(value)).finish();
  if (type === 'Z' && typeof value === 'boolean') return writer.u8(value ? 1 : 0).finish();
  const size = bits[type];
  if (size === undefined) throw new ValueFormatError(unsupportedEditMessage);
  return writer
    .i64(asWhole(value, size))
    .finish()
    .slice(-size / 8);
}
