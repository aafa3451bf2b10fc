import type { Stat } from '@/lib/protocol/data';
import { pathError } from '@/lib/protocol/path';
import type { LensReader, Znode } from './lens';

/** Reads fields of untrusted values. Each field is validated, and an invalid one is treated as missing. */

export type Fields = Readonly<Record<string, unknown>>;

const none: Fields = {};
const decoder = new TextDecoder();

export const utf8Text = (znode: Znode | null): string => (znode === null ? '' : decoder.decode(znode.data));

export const fieldsOf = (value: unknown): Fields | null =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : null;

export const textOf = (value: unknown): string | null =>
  typeof value === 'string' ? value : typeof value === 'number' ? String(value) : null;

/** Also accepts a number in quotes, which several systems write. */
export function numberOf(value: unknown): number | null {
  const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
  return typeof number === 'number' && Number.isFinite(number) ? number : null;
}

export const isName = (text: string): boolean => /^[^/]{1,255}$/.test(text) && pathError(`/${text}`) === null;

export const isTrue = (value: unknown): boolean => value === true || value === 'true';

export const listOf = (value: unknown): readonly unknown[] =>
  Array.isArray(value) ? (value as unknown[]) : [];

/** Returns a valid list itself, because a large Kafka has tens of thousands. */
export function numbersOf(value: unknown): readonly number[] {
  const list = listOf(value);
  return list.every(Number.isFinite)
    ? (list as readonly number[])
    : list.flatMap((one) => numberOf(one) ?? []);
}

export function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return null;
  }
}

const read = new WeakMap<Znode, Fields | null>();
const brace = 0x7b;
/** Detecting the format of a larger value would be slow. */
const guessedMax = 262_144;

/** Decodes a value and returns it as a JSON object, or null if it is not one. */
export async function objectIn(
  reader: Pick<LensReader, 'text'> & Partial<Pick<LensReader, 'noteDamaged'>>,
  znode: Znode | null,
): Promise<Fields | null> {
  if (znode === null || znode.data.length === 0) return null;
  if (!read.has(znode)) {
    const isGuessed = znode.data[0] !== brace;
    const text = !isGuessed
      ? utf8Text(znode)
      : znode.data.length > guessedMax
        ? null
        : await reader.text(znode);
    read.set(znode, text === null ? null : fieldsOf(jsonOf(text)));
  }
  const fields = read.get(znode) ?? null;
  if (fields === null) reader.noteDamaged?.(znode.path);
  return fields;
}

/** Like `objectIn`, but returns an empty object instead of null. */
export const fieldsIn = async (reader: LensReader, znode: Znode | null): Promise<Fields> =>
  (await objectIn(reader, znode)) ?? none;

/** Parses lines such as `host: a`. */
export function parseColonLines(text: string): ReadonlyMap<string, string> {
  const pairs = text.split('\n').flatMap((line): [string, string][] => {
    const at = line.indexOf(': ');
    return at < 0 ? [] : [[line.slice(0, at).trim(), line.slice(at + 2).trim()]];
  });
  return new Map(pairs);
}

export const createdAt = ({ ctime }: Pick<Stat, 'ctime'>): number => Number(ctime);
export const changedAt = ({ mtime }: Pick<Stat, 'mtime'>): number => Number(mtime);

/** The largest offset of a time zone from UTC. */
const zonesMs = 14 * 3_600_000;

/**
 * Returns the start time of something whose value also contains a time, in an unknown time zone. The znode's ctime is
 * exact unless the tree was copied or restored. Then the time in the value is older than any zone offset explains.
 */
export function beganAt(stat: Pick<Stat, 'ctime'>, written: string | undefined): number {
  const own = createdAt(stat);
  const match = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)/.exec(written ?? '');
  const inValue = match === null ? NaN : Date.parse(`${match[1]}T${match[2]}Z`);
  return inValue > 0 && inValue + zonesMs < own ? inValue : own;
}
