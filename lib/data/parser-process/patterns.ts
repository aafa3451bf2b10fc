import { isUtf8 } from 'node:buffer';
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
import type { Schema } from '@/lib/data/values/decoded-value';
import { legacyTextOf } from '@/lib/data/values/legacy-text';
import { nodeName } from '@/lib/protocol/path';
import type { Encoding } from '@/lib/base/encodings';
import {
  asUnparsed,
  excerptOf,
  decodedPath,
  mayFindMixedText,
  unpackedBytesMax,
  type Match,
  type SearchCriteria,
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

export interface SearchedZnode {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly schema: Schema | null;
}

interface ValueTexts {
  /** The decoded text comes first, because the Tree page shows it. A byte order mark is left out. */
  readonly texts: readonly StoredText[];
  /** Null unless the value is stored as the first text, so that a replacement can write it. */
  readonly encoding: Encoding | null;
  readonly isUnparsed?: boolean;
}

const withoutBom = (text: string): string => (text.startsWith('\uFEFF') ? text.slice(1) : text);
const bufferOf = (data: Uint8Array): Buffer => Buffer.from(data.buffer, data.byteOffset, data.byteLength);

export async function textsOf(
  { path, data, schema }: SearchedZnode,
  { text: wanted, keyValueFormat }: Pick<StoredTextOptions, 'keyValueFormat'> & { readonly text: string },
): Promise<ValueTexts> {
  const options = { path, isIndented: needsIndentedJson(wanted), keyValueFormat, decodesUrls: true };
  if (data === null) return { texts: [], encoding: null };
  const stored = new StoredText(withoutBom(bufferOf(data).toString('utf8')), options);
  let text = schema === null ? simpleTextOf(bufferOf(data)) : undefined;
  const legacy = text === undefined && (schema?.read(data) ?? null) === null ? legacyTextOf(data) : null;
  if (legacy !== null) {
    const texts = [new StoredText(legacy.text, options), ...(mayFindMixedText(wanted) ? [stored] : [])];
    return { texts, encoding: legacy.encoding };
  }
  let stuck = null;
  if (text === undefined)
    ({ text, stuck } = await readValueWithZstd(data, { path, schema, bytesMax: unpackedBytesMax }));
  if (text === null) return { texts: [stored], encoding: null, isUnparsed: stuck !== null };
  const decoded = withoutBom(text);
  if (decoded !== stored.source) return { texts: [new StoredText(decoded, options), stored], encoding: null };
  return { texts: [stored], encoding: isUtf8(data) ? 'utf-8' : null };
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
          return values[index]!.isUnparsed === true ? asUnparsed(match) : match;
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
