import type { MarkedChange } from '@/lib/base/marked-change';
import { isReadable } from '@/lib/base/readable';
import { excerpts, firstChange, rowDiff } from '@/lib/base/text-changes';
import { decodeText, hexText } from './bytes';
import { jsonFields, propertyFields, type Fields } from './leaf-fields';
import { yamlFields } from './yaml-fields';

/** Reduces a change of a value to one short line. Pure. */

/** The first difference. It has a `field` if both values are JSON, YAML or properties. */
export interface ValuePreview extends MarkedChange {
  /** The number of other fields that differ. */
  readonly more?: number;
  /** The number of other differences: within that field and in comments, or within a value that has no fields. */
  readonly moreInText?: number;
}

/** Null is a znode without data, and undefined is no znode. */
type Value = Uint8Array | null | undefined;

const hexBytesMax = 8;

/** The last `#` of a line may also be a part of a value. */
const commentsOf = (text: string): string[] =>
  text.split(/[\r\n]/).flatMap((line) => {
    const at = /^\s*[#!]/.test(line) ? 0 : line.lastIndexOf(' #');
    return at < 0 ? [] : line.slice(at).trim();
  });

/** Counts the runs of changed comments. `values` are those of the changed fields, which are counted already. */
function changedComments(before: string, after: string, values: string): number {
  const [old, now] = [commentsOf(before), commentsOf(after)];
  return rowDiff()(old, now).filter(([fromA, toA, fromB, toB]) =>
    [...old.slice(fromA, toA), ...now.slice(fromB, toB)].some((comment) => !values.includes(comment)),
  ).length;
}

function fieldPreview(
  fieldsOf: (text: string) => Fields | null,
  from: string,
  to: string,
): ValuePreview | null {
  const before = fieldsOf(from);
  const after = before && fieldsOf(to);
  if (before === null || after === null) return null;
  const keys = [...new Set([...after.keys(), ...before.keys()])];
  const changed = keys.filter((key) => before.get(key)?.value !== after.get(key)?.value);
  if (changed.length === 0) return null;
  const [old, now] = [before.get(changed[0]!), after.get(changed[0]!)];
  const { moreInText: inField = 0, ...change } = firstChange(old?.value, now?.value);
  const values = changed.flatMap((key) => [before.get(key)?.value, after.get(key)?.value]).join('\n');
  const moreInText = inField + (fieldsOf === jsonFields ? 0 : changedComments(from, to, values));
  return {
    field: excerpts((now ?? old)!.name, undefined).before,
    ...change,
    ...(changed.length > 1 && { more: changed.length - 1 }),
    ...(moreInText > 0 && { moreInText }),
  };
}

/** Returns null for binary data. */
function textOf(value: Value): string | null | undefined {
  if (value === undefined) return undefined;
  const text = value === null ? 'null' : decodeText(value);
  return text !== null && isReadable(text) ? text : null;
}

function hexPreview(before: Value, after: Value): ValuePreview {
  const hunks = before && after ? rowDiff()(Array.from(before, String), Array.from(after, String)) : [];
  const from = Math.max(0, (hunks[0]?.[0] ?? 0) - 1);
  const end = from + hexBytesMax;
  const moreInText = hunks.filter(([fromA, , fromB]) => Math.max(fromA, fromB) >= end).length;
  const side = (bytes: Uint8Array | null): string => {
    if (bytes === null || bytes.length === 0) return bytes === null ? 'null' : '""';
    return `${from > 0 ? '…' : ''}${hexText(bytes.subarray(from, end))}${end < bytes.length ? '…' : ''}`;
  };
  return {
    ...(before !== undefined && { before: side(before) }),
    ...(after !== undefined && { after: side(after) }),
    ...(moreInText > 0 && { moreInText }),
  };
}

export function valuePreview(before: Value, after: Value): ValuePreview {
  const [old, now] = [textOf(before), textOf(after)];
  if (old === null || now === null) return hexPreview(before, after);
  if (old === undefined || now === undefined) return excerpts(old, now);
  return (
    fieldPreview(jsonFields, old, now) ??
    fieldPreview(yamlFields, old, now) ??
    fieldPreview(propertyFields, old, now) ??
    firstChange(old, now)
  );
}
