import { createContext, Script } from 'node:vm';
import { ApiError } from '@/lib/api/errors';
import { searchFields, type ValueMatch } from '@/lib/api/searches';
import { compilePattern, groupsMax, needsIndentedJson } from '@/lib/base/search-pattern';
import {
  matchesIn,
  StoredText,
  type StoredTextOptions,
  type TextMatch,
} from '@/lib/data/formats/stored-text';
import { nodeName } from '@/lib/protocol/path';
import type { Encoding } from '@/lib/base/encodings';
import { decodeAs } from '@/lib/base/decode-text';
import {
  flagged,
  excerptOf,
  decodedPath,
  unpackedBytesMax,
  type Match,
  type SearchCriteria,
  type ValueFormat,
} from './match';
import { simpleTextOf } from './simple-text';
import { readValueWithZstd } from './zstd';

/** Finds users' patterns. A preview and the replacement that follows it use the same matches. */

/** For one batch of znodes. */
const limitMs = 2_000;
const listedMax = 50;
const shownChars = { before: 24, match: 200, after: 80 };

const sandbox = createContext({ work: null });
const callWork = new Script('work()');

/** V8 also interrupts a regular expression that is backtracking. */
export function withinLimit<Result>(work: () => Result, currentPath: () => string): Result {
  sandbox['work'] = work;
  try {
    return callWork.runInContext(sandbox, { timeout: limitMs }) as Result;
  } catch (error) {
    if ((error as { code?: string }).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    const path = currentPath();
    throw new ApiError('SLOW_PATTERN', `The pattern took more than ${limitMs / 1_000} s at ${path}.`, {
      path,
    });
  } finally {
    sandbox['work'] = null;
  }
}

export interface SearchedZnode extends ValueFormat {
  readonly path: string;
  readonly data: Uint8Array | null;
}

interface ValueTexts {
  /** The decoded text comes first, because the Tree page shows it. A byte order mark is left out. */
  readonly texts: readonly StoredText[];
  /** Null unless the value is stored as the first text, so that a replacement can write it. */
  readonly encoding: Encoding | null;
  readonly flag?: 'isUnparsed' | 'isUndecoded' | undefined;
}

const withoutBom = (text: string): string => (text.startsWith('\uFEFF') ? text.slice(1) : text);
const bufferOf = (data: Uint8Array): Buffer => Buffer.from(data.buffer, data.byteOffset, data.byteLength);

export async function textsOf(
  { path, data, schema, encoding }: SearchedZnode,
  { text: wanted, keyValueFormat }: Pick<StoredTextOptions, 'keyValueFormat'> & { readonly text: string },
): Promise<ValueTexts> {
  const options = { path, isIndented: needsIndentedJson(wanted), keyValueFormat, decodesUrls: true };
  if (data === null) return { texts: [], encoding: null };
  const bytes = bufferOf(data);
  const simple = schema === null ? simpleTextOf(bytes, encoding) : undefined;
  const { text, stuck, isUndecoded } =
    simple === undefined
      ? await readValueWithZstd(data, { path, schema, encoding, bytesMax: unpackedBytesMax })
      : { text: simple, stuck: null, isUndecoded: simple === null };
  const textOf = (source: string): StoredText => new StoredText(withoutBom(source), options);
  if (!isUndecoded && text !== null && text === decodeAs(data, encoding))
    return { texts: [textOf(text)], encoding };
  const texts = [...(text === null ? [] : [textOf(text)]), textOf(bytes.toString('utf8'))];
  const flag = isUndecoded ? 'isUndecoded' : text === null && stuck !== null ? 'isUnparsed' : undefined;
  return { texts, encoding: null, flag };
}

export const hasAny = (matches: Iterator<TextMatch>): boolean => matches.next().done !== true;

const shortened = (text: string, max: number): string =>
  text.length > max ? `${text.slice(0, max)}…` : text;

function previewOf(
  { source, inEditor }: StoredText,
  { view: { text }, found: match, ...range }: TextMatch,
): ValueMatch {
  const { index } = match;
  const end = index + match[0].length;
  const head = inEditor.text.slice(0, inEditor.indexAt(range.start));
  const before = /[^\r\n]*$/.exec(text.slice(Math.max(0, index - shownChars.before - 1), index))![0];
  const after = /^[^\r\n]*/.exec(text.slice(end, end + shownChars.after + 1))![0];
  const start =
    inEditor.text
      .slice(head.length, inEditor.indexAt(range.end))
      .slice(0, shownChars.match)
      .split(/[\r\n]/)
      .find(Boolean) ?? '';
  return {
    line: (source.slice(0, range.start).match(/\r\n|\r|\n/g)?.length ?? 0) + 1,
    before: before.length > shownChars.before ? `…${before.slice(1)}` : before.trimStart(),
    groups: match.slice(0, groupsMax + 1).map((group) => shortened(group ?? '', shownChars.match)),
    after: shortened(after, shownChars.after),
    anchor: { text: start, skips: start === '' ? 0 : head.split(start).length - 1 },
  };
}

export class PatternMatcher {
  private readonly names: RegExp;
  private readonly values: RegExp;

  constructor(private readonly wanted: SearchCriteria) {
    const pattern = { ...wanted, syntax: wanted.syntax ?? 'text' };
    this.names = compilePattern(pattern, 'name');
    this.values = compilePattern(pattern, 'value');
  }

  /** Takes many znodes, because each start of the time limit costs a thread. */
  async matches(znodes: readonly SearchedZnode[]): Promise<(Match | null)[]> {
    const values: ValueTexts[] = [];
    for (const znode of znodes) values.push(await textsOf(znode, this.wanted));
    let current = '';
    return withinLimit(
      () =>
        znodes.map(({ path }, index) => {
          const match = this.matchOf((current = path), values[index]!);
          const { flag } = values[index]!;
          return flag === undefined ? match : flagged(match, flag);
        }),
      () => current,
    );
  }

  private matchOf(path: string, { texts, encoding }: ValueTexts): Match | null {
    const { places, previews = false } = this.wanted;
    const isIn = (text: string): boolean =>
      [text, decodedPath(text)].some((one) => this.names.exec(one)?.[0]);
    const shown = texts.find((one) => one.has(this.values));
    const text = shown ?? texts.find((one) => one.hasEscapes && hasAny(matchesIn(one.stored, this.values)));
    const found = {
      name: places.includes('name') && isIn(nodeName(path)),
      path: places.includes('path') && isIn(path),
      value: text !== undefined,
    };
    const where = searchFields.filter((place) => found[place]);
    if (text === undefined) return where.length === 0 ? null : { places: where, excerpt: null };
    const listed: TextMatch[] = [];
    let count = 0;
    for (const match of shown?.matches(this.values) ?? matchesIn(text.stored, this.values))
      if (count++ < listedMax) listed.push(match);
    const { view, found: first } = listed[0]!;
    const excerpt = excerptOf(view.text, first.index, Math.min(first[0].length, shownChars.match));
    if (!previews) return { places: where, excerpt };
    const matches = listed.map((match) => previewOf(text, match));
    const kept = encoding === null || text !== texts[0] ? 'binary' : shown === undefined ? 'escape' : null;
    return { places: where, excerpt, preview: { count, matches, kept } };
  }
}
