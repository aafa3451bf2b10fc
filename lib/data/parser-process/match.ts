import type { SearchField } from '@/lib/api/searches';
import { readableName } from '@/lib/base/readable-names';
import { nodeName } from '@/lib/protocol/path';
import { readValue } from '@/lib/data/values/read';
import type { Schema } from '@/lib/data/values/decoded-value';

/** Checks whether a znode matches a search, and in which parts. Pure. */

export interface SearchCriteria {
  readonly text: string;
  readonly places: readonly SearchField[];
  readonly matchCase: boolean;
}

export interface Match {
  readonly places: SearchField[];
  readonly excerpt: string | null;
}

const before = 30;
const after = 90;
/** Only this much of a compressed value is searched, so that one znode does not delay the others. */
const unpackedBytesMax = 4 * 1_048_576;

/**
 * Names and paths match both as stored and as decoded. Values also match by their decompressed or decoded text. `data`
 * is null if the value was not read or is null.
 */
export async function matchOf(
  wanted: SearchCriteria,
  path: string,
  data: Uint8Array | null,
  schema: Schema | null = null,
): Promise<Match | null> {
  const fold = (text: string) => (wanted.matchCase ? text : text.toLowerCase());
  const needle = fold(wanted.text);
  const has = (text: string): boolean => fold(text).includes(needle);
  const places: SearchField[] = [];
  const name = nodeName(path);
  if (wanted.places.includes('name') && (has(name) || has(readableName(name)))) places.push('name');
  if (wanted.places.includes('path') && (has(path) || has(readablePath(path)))) places.push('path');
  const excerpt =
    wanted.places.includes('value') && data !== null
      ? await find(data, { path, schema }, fold, needle)
      : null;
  if (excerpt !== null) places.push('value');
  return places.length === 0 ? null : { places, excerpt };
}

function readablePath(path: string): string {
  return path
    .split('/')
    .map((name) => readableName(name))
    .join('/');
}

/** Returns an excerpt of the stored value, or else of the decoded one, or null. Protobuf messages are decoded first. */
async function find(
  data: Uint8Array,
  how: { readonly path: string; readonly schema: Schema | null },
  fold: (text: string) => string,
  needle: string,
): Promise<string | null> {
  const stored = Buffer.from(data.buffer, data.byteOffset, data.byteLength).toString('utf8');
  const excerptIn = (text: string): string | null => {
    const at = fold(text).indexOf(needle);
    return at < 0 ? null : excerptOf(text, at, needle.length);
  };
  const asStored = excerptIn(stored);
  if (asStored !== null && how.schema === null) return asStored;
  const { text } = await readValue(data, { ...how, bytesMax: unpackedBytesMax });
  return (text === null || text === stored ? null : excerptIn(text)) ?? asStored;
}

/** Returns one line, with control characters replaced. */
function excerptOf(text: string, at: number, length: number): string {
  const from = Math.max(0, at - before);
  const to = Math.min(text.length, at + length + after);
  const cut = text.slice(from, to).replace(/[\p{Cc}\u202a-\u202e\u2066-\u2069\ufffd]+/gu, ' ');
  return `${from > 0 ? '…' : ''}${cut.trim()}${to < text.length ? '…' : ''}`;
}
