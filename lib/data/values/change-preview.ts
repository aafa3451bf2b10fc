import { isReadable } from '@/lib/base/readable';
import { decodeText, differingSpan, hexText } from './bytes';
import { jsonFields, propertyFields, type Fields } from './leaf-fields';
import { yamlFields } from './yaml-fields';

/** Reduces a change of a value to one short line. Pure. */

export interface ValuePreview {
  /** The first field that differs, if both values are JSON, YAML or properties. `more` counts the other ones. */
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
  const isShort = Math.max(before?.length ?? 0, after?.length ?? 0) <= 2 * shownPrefix;
  const start = same <= shownPrefix || isShort ? 0 : same - contextCharacters;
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
    fieldPreview(yamlFields(old), yamlFields(now)) ??
    fieldPreview(propertyFields(old), propertyFields(now)) ??
    excerpts(old, now)
  );
}
