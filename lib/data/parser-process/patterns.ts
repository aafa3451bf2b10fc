import { isUtf8 } from 'node:buffer';
import { createContext, Script } from 'node:vm';
import { ApiError } from '@/lib/api/errors';
import { searchFields, type ValueMatch } from '@/lib/api/searches';
import { compilePattern, expandReplacement, groupsMax, type SearchPattern } from '@/lib/base/search-pattern';
import { slowCharsMax } from '@/lib/data/compare/root';
import type { Schema } from '@/lib/data/values/decoded-value';
import { readValue } from '@/lib/data/values/read';
import { nodeName } from '@/lib/protocol/path';
import { excerptOf, decodedPath, unpackedBytesMax, type Match, type SearchCriteria } from './match';
import { simpleTextOf } from './simple-text';

/** Finds and replaces with users' patterns. A preview and the plan that follows it use the same matches. */

/** For one batch of znodes. */
const limitMs = 2_000;
const listedMax = 50;
const shownChars = { before: 24, match: 200, after: 80 };

const sandbox = createContext({ work: null });
const callWork = new Script('work()');

/** V8 also interrupts a regular expression that is backtracking. */
function withinLimit<Result>(work: () => Result, currentPath: () => string): Result {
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
  readonly texts: readonly string[];
  /** The value is stored as the UTF-8 text that it shows. */
  readonly isPlain: boolean;
}

const withoutBom = (text: string): string => (text.startsWith('\uFEFF') ? text.slice(1) : text);
const bufferOf = (data: Uint8Array): Buffer => Buffer.from(data.buffer, data.byteOffset, data.byteLength);

async function textsOf({ path, data, schema }: SearchedZnode): Promise<ValueTexts> {
  if (data === null) return { texts: [], isPlain: true };
  const stored = withoutBom(bufferOf(data).toString('utf8'));
  let text = schema === null ? simpleTextOf(bufferOf(data)) : undefined;
  if (text === undefined) ({ text } = await readValue(data, { path, schema, bytesMax: unpackedBytesMax }));
  if (text === null) return { texts: [stored], isPlain: false };
  const decoded = withoutBom(text);
  if (decoded !== stored) return { texts: [decoded, stored], isPlain: false };
  return { texts: [stored], isPlain: isUtf8(data) };
}

/** An empty match is no match: there would be nothing to show. */
function* matchesIn(text: string, pattern: RegExp): Generator<RegExpExecArray> {
  for (const match of text.matchAll(pattern)) if (match[0] !== '') yield match;
}

const shortened = (text: string, max: number): string =>
  text.length > max ? `${text.slice(0, max)}…` : text;

function previewOf(text: string, match: RegExpExecArray): ValueMatch {
  const { index } = match;
  const end = index + match[0].length;
  const head = text.slice(0, index);
  const before = /[^\r\n]*$/.exec(head.slice(-shownChars.before - 1))![0];
  const after = /^[^\r\n]*/.exec(text.slice(end, end + shownChars.after + 1))![0];
  const start =
    match[0]
      .slice(0, shownChars.match)
      .split(/[\r\n]/)
      .find(Boolean) ?? '';
  return {
    line: (head.match(/\r\n|\r|\n/g)?.length ?? 0) + 1,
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
    for (const znode of znodes) values.push(await textsOf(znode));
    let current = '';
    return withinLimit(
      () => znodes.map(({ path }, index) => this.matchOf((current = path), values[index]!)),
      () => current,
    );
  }

  private matchOf(path: string, { texts, isPlain }: ValueTexts): Match | null {
    const { places, previews = false } = this.wanted;
    const isIn = (text: string): boolean =>
      [text, decodedPath(text)].some((one) => this.names.exec(one)?.[0]);
    const text = texts.find((one) => matchesIn(one, this.values).next().done !== true);
    const found = {
      name: places.includes('name') && isIn(nodeName(path)),
      path: places.includes('path') && isIn(path),
      value: text !== undefined,
    };
    const where = searchFields.filter((place) => found[place]);
    if (text === undefined) return where.length === 0 ? null : { places: where, excerpt: null };
    const listed: RegExpExecArray[] = [];
    let count = 0;
    for (const match of matchesIn(text, this.values)) if (count++ < listedMax) listed.push(match);
    const excerpt = excerptOf(text, listed[0]!.index, Math.min(listed[0]![0].length, shownChars.match));
    if (!previews) return { places: where, excerpt };
    const matches = listed.map((match) => previewOf(text, match));
    return { places: where, excerpt, preview: { count, matches, isPlain } };
  }
}

export interface Replacement extends SearchPattern {
  readonly replacement: string;
}

export type ReplacedValue =
  | { readonly skipped: 'binary' | 'tooLarge' }
  /** `breaks` is the format that only the old value has. */
  | { readonly data: Buffer; readonly breaks: string | null };

async function brokenFormat(before: string, after: string): Promise<string | null> {
  // A search needs none of these parsers.
  const { structureOf } = await import('@/lib/data/compare/structure');
  const dialect = structureOf(before)?.dialect ?? '';
  const [format = ''] = dialect.split(' ');
  // JSON with a trailing comma or without its quotes may still be valid in a more lenient dialect.
  if (format === 'JSON') return [dialect, format].includes(structureOf(after)?.dialect ?? '') ? null : format;
  if (!['YAML', 'XML'].includes(format) || after.length > slowCharsMax) return null;
  return structureOf(after) === null ? format : null;
}

/** Changes only the bytes of the matches. */
export async function replaceInValue(
  wanted: Replacement,
  znode: SearchedZnode & { readonly data: Uint8Array },
  bytesMax: number,
): Promise<ReplacedValue> {
  const { texts, isPlain } = await textsOf(znode);
  if (!isPlain) return { skipped: 'binary' };
  const text = texts[0]!;
  const replaceAll = (): string | null => {
    let [result, from] = ['', 0];
    for (const match of matchesIn(text, compilePattern(wanted, 'value'))) {
      result += text.slice(from, match.index) + expandReplacement(wanted, wanted.replacement, match);
      from = match.index + match[0].length;
      if (result.length > bytesMax) return null;
    }
    return result + text.slice(from);
  };
  const replaced = withinLimit(replaceAll, () => znode.path);
  if (replaced === null) return { skipped: 'tooLarge' };
  // Half of a surrogate pair has no UTF-8 form.
  if (/\p{Cs}/u.test(replaced)) return { skipped: 'binary' };
  const bom = znode.data.subarray(0, znode.data.length - Buffer.byteLength(text));
  const data = Buffer.concat([bom, Buffer.from(replaced)]);
  return data.length > bytesMax
    ? { skipped: 'tooLarge' }
    : { data, breaks: await brokenFormat(text, replaced) };
}
