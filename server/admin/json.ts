import { javaDouble } from '@/lib/base/java-text';

/**
 * Writes JSON like Apache's AdminServer (Jackson's default pretty printer): one line per field, arrays on one line, and
 * ` : ` between name and value. 64-bit numbers are bigints, so they are never rounded. Lists and objects are streamed,
 * so a large one is never held in memory.
 */
export type Json = string | number | bigint | boolean | null | JavaDouble | JsonList | JsonObject;
export type JsonField = readonly [name: string, value: Json];

/** A Java double, which is written with a decimal point even if it is whole. */
export class JavaDouble {
  constructor(readonly value: number) {}

  toString(): string {
    return javaDouble(this.value);
  }
}

export class JsonList {
  constructor(readonly items: Iterable<Json>) {}
}

/** Fields are written in iteration order. */
export class JsonObject {
  constructor(readonly fields: Iterable<JsonField>) {}
}

/** Escapes like JSON.stringify, but with upper-case hex for control characters, as Jackson does. */
function text(value: string): string {
  return JSON.stringify(value).replace(/\\u[0-9a-f]{4}/g, (escape) => `\\u${escape.slice(2).toUpperCase()}`);
}

/** A Java long: the 64 bits read as signed. */
function long(value: bigint): string {
  return BigInt.asIntN(64, value).toString();
}

/** Yields the text of `value` lazily. A number must be a safe integer, a JavaDouble or a bigint. */
export function* jsonText(value: Json, indent = ''): Generator<string, void, void> {
  if (value instanceof JsonObject) return yield* objectText(value, indent);
  if (value instanceof JsonList) return yield* listText(value, indent);
  if (typeof value === 'string') yield text(value);
  else if (typeof value === 'bigint') yield long(value);
  else yield String(value);
}

function* objectText({ fields }: JsonObject, indent: string): Generator<string, void, void> {
  const inner = `${indent}  `;
  let separator = '{';
  for (const [name, value] of fields) {
    yield `${separator}\n${inner}${text(name)} : `;
    yield* jsonText(value, inner);
    separator = ',';
  }
  yield separator === '{' ? '{ }' : `\n${indent}}`;
}

function* listText({ items }: JsonList, indent: string): Generator<string, void, void> {
  let separator = '[ ';
  for (const item of items) {
    yield separator;
    yield* jsonText(item, indent);
    separator = ', ';
  }
  yield separator === '[ ' ? '[ ]' : ' ]';
}
