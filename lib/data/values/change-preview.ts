import { parseProperties, PropertiesError } from '@/lib/base/properties';
import { isReadable } from '@/lib/base/readable';
import { decodeText, differingSpan, hexText } from './bytes';

/** Reduces a change of a value to one short line. Pure. */

export interface ValuePreview {
  /** The first field that differs, if both values are JSON or properties. `more` counts the other ones. */
  readonly field?: string;
  readonly more?: number;
  /** Absent if the znode or the field did not exist. */
  readonly before?: string;
  readonly after?: string;
}

/** Null is a znode without data, and undefined is no znode. */
type Value = Uint8Array | null | undefined;

const charactersMax = 80;
/** A common beginning up to this length is shown. */
const prefixMax = 12;
const contextCharacters = 4;
const hexBytesMax = 8;
const depthMax = 32;
const fieldLengthMax = 1_000;

/** Leaves by a key that is unique, unlike their names. */
type Fields = Map<string, { readonly name: string; readonly value: string }>;

interface Level {
  readonly key: string;
  readonly name: string;
  /** The index in an array, or the quoted name in an object. Null while a name is expected. */
  step: number | string | null;
}

const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],]|[^\s{}[\],:"]+/g;

/** Names a list item or a key below its parent, as in `routes[40].to`. */
export const fieldName = (parent: string, step: number | string): string =>
  typeof step === 'number' ? `${parent}[${step}]` : `${parent}${parent === '' ? '' : '.'}${step}`;

function fieldAt(level: Level | undefined): { key: string; name: string } {
  if (level === undefined) return { key: '', name: '' };
  const { key, name, step } = level;
  if (typeof step !== 'string') return { key: `${key}[${step}]`, name: fieldName(name, step ?? 0) };
  return { key: key + step, name: fieldName(name, step.slice(1, -1)) };
}

function isJsonTree(text: string): boolean {
  try {
    return /^\s*[[{]/.test(text) && JSON.parse(text) !== null;
  } catch {
    return false;
  }
}

/** Reads the tokens itself, because `JSON.parse` rounds 64-bit numbers. */
function jsonFields(text: string): Fields | null {
  if (!isJsonTree(text)) return null;
  const fields: Fields = new Map();
  const levels: Level[] = [];
  for (const [token] of text.matchAll(tokens)) {
    const level = levels.at(-1);
    if (token === '}' || token === ']') levels.pop();
    else if (token === ',') level!.step = typeof level!.step === 'number' ? level!.step + 1 : null;
    else if (level?.step === null) level.step = token;
    else {
      const { key, name } = fieldAt(level);
      if (levels.length > depthMax || key.length > fieldLengthMax) return null;
      if (token === '{' || token === '[') levels.push({ key, name, step: token === '[' ? 0 : null });
      else if (level !== undefined) fields.set(key, { name, value: token });
    }
  }
  return fields;
}

/** Java accepts any text as properties, so each line must look like `name=value`. */
function propertyFields(text: string): Fields | null {
  const lines = text.split('\n').filter((line) => !/^\s*([#!]|$)/.test(line));
  if (lines.length < 2 || !lines.every((line) => /^\s*[\w.-]+\s*=/.test(line))) return null;
  try {
    return new Map([...parseProperties(text)].map(([name, value]) => [name, { name, value }]));
  } catch (error) {
    if (error instanceof PropertiesError) return null;
    throw error;
  }
}

const isLowSurrogate = (text: string, at: number): boolean => /[\udc00-\udfff]/.test(text[at] ?? '');

function excerpt(text: string, from = 0): string {
  if (text === '') return '""';
  const end = from + charactersMax - (isLowSurrogate(text, from + charactersMax) ? 1 : 0);
  const line = text.slice(from, end).replace(/\r?\n\s*/g, '↵');
  return `${from > 0 ? '…' : ''}${line}${end < text.length ? '…' : ''}`;
}

/** Skips a long common beginning, so that the difference is visible in a narrow cell. */
export function excerpts(
  before: string | undefined,
  after: string | undefined,
  shownPrefix = prefixMax,
): ValuePreview {
  let same = 0;
  while (before?.[same] !== undefined && before[same] === after?.[same]) same += 1;
  const start = same <= shownPrefix ? 0 : same - contextCharacters;
  const from = start > 0 && isLowSurrogate(before ?? '', start) ? start - 1 : start;
  return {
    ...(before !== undefined && { before: excerpt(before, from) }),
    ...(after !== undefined && { after: excerpt(after, from) }),
  };
}

function fieldPreview(before: Fields | null, after: Fields | null): ValuePreview | null {
  if (before === null || after === null) return null;
  const keys = [...new Set([...after.keys(), ...before.keys()])];
  const [first, ...others] = keys.filter((key) => before.get(key)?.value !== after.get(key)?.value);
  if (first === undefined) return null;
  const [old, now] = [before.get(first), after.get(first)];
  return {
    field: excerpt((now ?? old)!.name),
    ...excerpts(old?.value, now?.value),
    ...(others.length > 0 && { more: others.length }),
  };
}

/** Returns null for binary data. */
function textOf(value: Value): string | null | undefined {
  if (value === undefined) return undefined;
  const text = value === null ? 'null' : decodeText(value);
  return text !== null && isReadable(text) ? text : null;
}

function hexPreview(before: Value, after: Value): ValuePreview {
  const from = before && after ? Math.max(0, differingSpan(before, after).prefix - 1) : 0;
  const side = (bytes: Uint8Array | null): string => {
    if (bytes === null || bytes.length === 0) return bytes === null ? 'null' : '""';
    const end = from + hexBytesMax;
    return `${from > 0 ? '…' : ''}${hexText(bytes.subarray(from, end))}${end < bytes.length ? '…' : ''}`;
  };
  return {
    ...(before !== undefined && { before: side(before) }),
    ...(after !== undefined && { after: side(after) }),
  };
}

export function valuePreview(before: Value, after: Value): ValuePreview {
  const [old, now] = [textOf(before), textOf(after)];
  if (old === null || now === null) return hexPreview(before, after);
  if (old === undefined || now === undefined) return excerpts(old, now);
  return (
    fieldPreview(jsonFields(old), jsonFields(now)) ??
    fieldPreview(propertyFields(old), propertyFields(now)) ??
    excerpts(old, now)
  );
}
