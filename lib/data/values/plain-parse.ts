import { parseTree, type Node, type ParseError } from 'jsonc-parser';
import { Digits, wholeNumber, type Plain } from './plain';
import { ValueFormatError } from './decoded-value';

/** Parses edited JSON, and preserves the key order and every digit, which `JSON.parse` does not. */
export function parsePlain(text: string): Plain {
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { disallowComments: true });
  if (root === undefined || errors.length > 0) throw new ValueFormatError('not valid JSON');
  return plainOf(root, text);
}

function plainOf(node: Node, text: string): Plain {
  const parts = node.children ?? [];
  if (node.type === 'array') return parts.map((part) => plainOf(part, text));
  if (node.type === 'object') {
    const entries = new Map(
      parts.map(({ children: [name, value] = [] }) => [String(name!.value), plainOf(value!, text)] as const),
    );
    if (entries.size < parts.length) throw new ValueFormatError('a name appears twice');
    return entries;
  }
  if (node.type !== 'number') return node.value as string | boolean | null;
  const digits = text.slice(node.offset, node.offset + node.length);
  return /^-?\d+$/.test(digits) ? wholeNumber(BigInt(digits)) : new Digits(digits);
}

export function asText(value: Plain | undefined): string {
  if (typeof value !== 'string') throw new ValueFormatError('not a text');
  return value;
}

/** Requires an integer that fits into `bits`. Digit strings are accepted, because map keys are strings. */
export function asWhole(value: Plain | undefined, bits: number): bigint {
  const isNumber = typeof value === 'bigint' || typeof value === 'number';
  if (!isNumber && !(typeof value === 'string' && /^-?\d+$/.test(value)))
    throw new ValueFormatError('not a number');
  const number = BigInt(value as string | number | bigint);
  if (BigInt.asIntN(bits, number) !== number) throw new ValueFormatError('too large a number');
  return number;
}

/** NaN and the infinities are strings, because JSON has no literals for them. */
export function asDouble(value: Plain | undefined): number {
  if (value instanceof Digits) return Number(value.text);
  if (typeof value === 'number' || typeof value === 'bigint') return Number(value);
  if (value === 'NaN' || value === 'Infinity' || value === '-Infinity') return Number(value);
  throw new ValueFormatError('not a number');
}

export function asMap(value: Plain | undefined): ReadonlyMap<string, Plain> {
  if (!(value instanceof Map)) throw new ValueFormatError('not an object');
  return value as ReadonlyMap<string, Plain>;
}

export function asList(value: Plain | undefined): readonly Plain[] {
  if (!Array.isArray(value)) throw new ValueFormatError('not a list');
  return value as readonly Plain[];
}

export function inPart<T>(name: string, write: () => T): T {
  try {
    return write();
  } catch (error) {
    throw error instanceof ValueFormatError ? new ValueFormatError(`${name}: ${error.message}`) : error;
  }
}
