import { textIn } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';
import type { MarkedChange } from '@/lib/base/marked-change';
import { excerpts, firstChange, rowDiff } from '@/lib/base/text-changes';
import { hexText } from '@/lib/data/values/bytes';
import { formatOf, type Format } from './detect';
import { childName, type Documents, type Field } from './field';
import { readEnv } from './read/env';
import { readJson } from './read/json';
import { readKeyValues, readProperties } from './read/properties';
import { readYamlOutline } from './read/yaml-outline';
import { rootOf } from './root';

/** Reduces a change of a value to one short line. Pure. */

/** The first difference. It has a `field` if both values are JSON, YAML or properties. */
export interface ValuePreview extends MarkedChange {
  /** The number of other fields that differ. */
  readonly more?: number;
  /** The number of other differences: within that field and in comments, or within a value that has no fields. */
  readonly moreInText?: number;
  /** If secrets are hidden and there are other differences: the first fields whose secrets differ. */
  readonly secrets?: string[];
}

/** Null is a znode without data, and undefined is no znode. */
export type Value = Uint8Array | null | undefined;

const hexBytesMax = 8;

/** The last `#` of a line may also be a part of a value. */
const commentsOf = (text: string): string[] =>
  text.split(/[\r\n]/).flatMap((line) => {
    const at = /^\s*[#!]/.test(line) ? 0 : line.lastIndexOf(' #');
    return at < 0 ? [] : line.slice(at).trim();
  });

/** Counts the runs of changed comments. `values` are those of the changed fields, which are counted already. */
function changedComments(before: string, after: string, values: string): number {
  const old = commentsOf(before);
  const now = commentsOf(after);
  return rowDiff()(old, now).filter(([fromA, toA, fromB, toB]) =>
    [...old.slice(fromA, toA), ...now.slice(fromB, toB)].some((comment) => !values.includes(comment)),
  ).length;
}

/** XML is previewed as text. */
const readers: Partial<Record<Format, (text: string) => Documents | null>> = {
  json: readJson,
  yaml: readYamlOutline,
  properties: readProperties,
  keyValue: readKeyValues,
  env: readEnv,
};

function rootIn(format: Format, text: string): Field | null {
  try {
    const found = readers[format]?.(text.startsWith('\uFEFF') ? text.slice(1) : text);
    return found ? rootOf(found) : null;
  } catch {
    // The text repeats a key, has an invalid escape, or is nested deeper than the stack.
    return null;
  }
}

type Change = readonly [name: string, before: string | undefined, after: string | undefined];

/** Lists the leaves that differ: first those that the new text has, in its order. */
function changedLeaves(before: Field, after: Field, part: 'meaning' | 'text'): Change[] {
  const changed: Change[] = [];
  const removed: Change[] = [];
  // A collection is a leaf if it is empty, or for its YAML anchor or tag.
  const leafOf = (field: Field | undefined): string | undefined => {
    if (field === undefined || field.kind === 'scalar') return field?.[part];
    return field.children.length > 0 ? field.meaning || undefined : field.kind === 'map' ? '{}' : '[]';
  };
  const visit = (old: Field | undefined, now: Field | undefined, name: () => string, depth: number): void => {
    const [from, to] = depth > 1 ? [leafOf(old), leafOf(now)] : [];
    if (from !== to) (to === undefined ? removed : changed).push([name(), from, to]);
    const nameOf = (parent: Field, child: Field) => () =>
      depth === 0 ? '' : childName(name(), parent, child);
    const ours = old?.children ?? [];
    const theirs = now?.children ?? [];
    const isAligned = ours.length === theirs.length && ours.every(({ id }, at) => id === theirs[at]!.id);
    const twins = isAligned ? null : new Map(ours.map((child) => [child.id, child]));
    theirs.forEach((child, at) => {
      const twin = twins === null ? ours[at] : twins.get(child.id);
      twins?.delete(child.id);
      if (child.kind !== 'scalar' || twin?.kind !== 'scalar' || twin[part] !== child[part])
        visit(twin, child, nameOf(now!, child), depth + 1);
    });
    for (const child of twins?.values() ?? []) visit(child, undefined, nameOf(old!, child), depth + 1);
  };
  visit(before, after, () => '', 0);
  return [...changed, ...removed];
}

function fieldPreview(from: string, to: string): ValuePreview | null {
  const format = formatOf(from);
  const before = format && rootIn(format, from);
  // Java reads any text as properties, and `.env` ignores it.
  const isAlike = format === 'json' || format === 'yaml' || (before !== null && formatOf(to) !== null);
  const after = before && isAlike ? rootIn(format, to) : null;
  if (before === null || after === null) return null;
  const changed = changedLeaves(before, after, format === 'json' ? 'meaning' : 'text');
  if (changed.length === 0) return null;
  const [name, old, now] = changed[0]!;
  const { moreInText: inField = 0, ...change } = firstChange(old, now);
  const values = changed.flatMap(([, ...sides]) => sides).join('\n');
  const moreInText = inField + (format === 'json' ? 0 : changedComments(from, to, values));
  return {
    field: excerpts(name, undefined).before,
    ...change,
    ...(changed.length > 1 && { more: changed.length - 1 }),
    ...(moreInText > 0 && { moreInText }),
  };
}

/** Returns null for binary data. */
export function textOf(value: Value, encoding: Encoding = 'utf-8'): string | null | undefined {
  if (value === undefined) return undefined;
  return value === null ? 'null' : textIn(value, encoding);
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

export function textPreview(old: string | undefined, now: string | undefined): ValuePreview {
  if (old === undefined || now === undefined) return excerpts(old, now);
  return fieldPreview(old, now) ?? firstChange(old, now);
}

export function valuePreview(before: Value, after: Value, encoding: Encoding = 'utf-8'): ValuePreview {
  const old = textOf(before, encoding);
  const now = textOf(after, encoding);
  return old === null || now === null ? hexPreview(before, after) : textPreview(old, now);
}
