import { ValueFormatError } from './decoded-value';

/** A decoded binary value, in a JSON-like form that preserves every digit. */
export type Plain =
  | null
  | boolean
  | number
  | bigint
  | string
  | Digits
  | Uint8Array
  | readonly Plain[]
  | ReadonlyMap<string, Plain>;

/** A number as text, for digits that JavaScript would drop: `19.90`. */
export class Digits {
  constructor(readonly text: string) {}
}

/** A map that also retains its original keys, which may not be strings. */
export class Entries extends Map<string, Plain> {
  constructor(
    entries: readonly (readonly [string, Plain])[],
    readonly keyParts: readonly Plain[],
  ) {
    super(entries);
  }
}

/** Builds a map with string keys. Returns a list of key-value pairs if a key is not a scalar, or two keys collide. */
export function entriesOf(pairs: readonly (readonly [Plain, Plain])[]): Plain {
  const named = pairs.map(([key, value]) => [nameOf(key), value] as const);
  const names = new Set(named.map(([name]) => name));
  const keys = pairs.map(([key]) => key);
  if (!names.has(undefined) && names.size === pairs.length)
    return new Entries(named as readonly (readonly [string, Plain])[], keys);
  return pairs.map(
    ([key, value]) =>
      new Map<string, Plain>([
        ['key', key],
        ['value', value],
      ]),
  );
}

function nameOf(key: Plain): string | undefined {
  if (key instanceof Digits) return key.text;
  return typeof key === 'object' && key !== null ? undefined : String(key);
}

const charactersMax = 4_000_000;

/** Formats as JSON, with bytes as `0x…`. The length is limited, because input can reference one part many times. */
export function plainText(value: Plain): string {
  let text = '';
  const add = (piece: string): void => {
    text += piece;
    if (text.length > charactersMax) throw new ValueFormatError(`more than ${charactersMax} characters`);
  };
  const list = (marks: string, indent: string, parts: readonly (() => void)[]): void => {
    add(marks[0]!);
    parts.forEach((part, index) => {
      add(`${index === 0 ? '' : ','}\n${indent}  `);
      part();
    });
    add(parts.length === 0 ? marks[1]! : `\n${indent}${marks[1]}`);
  };
  const write = (one: Plain, indent: string): void => {
    const inner = `${indent}  `;
    if (one instanceof Uint8Array) add(`"${hexOf(one)}"`);
    else if (one instanceof Digits) add(one.text);
    else if (one instanceof Map) {
      const entries = [...(one as ReadonlyMap<string, Plain>)];
      const parts = entries.map(([name, part]) => () => {
        add(`${JSON.stringify(name)}: `);
        write(part, inner);
      });
      list('{}', indent, parts);
    } else if (Array.isArray(one)) {
      const parts = (one as readonly Plain[]).map((part) => () => write(part, inner));
      list('[]', indent, parts);
    } else if (typeof one === 'string') add(JSON.stringify(one));
    else add(typeof one === 'number' && !Number.isFinite(one) ? `"${one}"` : String(one));
  };
  write(value, '');
  return text;
}

function hexOf(bytes: Uint8Array): string {
  if (bytes.length > charactersMax) throw new ValueFormatError('too long');
  let text = '0x';
  for (const byte of bytes) text += byte.toString(16).padStart(2, '0');
  return text;
}

/** Returns a number if that is lossless, otherwise the bigint. */
export function wholeNumber(value: bigint): number | bigint {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}
