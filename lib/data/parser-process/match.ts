import { searchFields, type SearchField, type ValuePreview } from '@/lib/api/searches';
import type { Encoding } from '@/lib/base/encodings';
import { wordsOf } from '@/lib/base/matches-words';
import { readableName, shortPath } from '@/lib/base/readable-names';
import { needsIndentedJson, type SearchPattern } from '@/lib/base/search-pattern';
import { hideSecrets } from '@/lib/base/secrets/hide';
import { StoredText } from '@/lib/data/formats/stored-text';
import { hasSecretBytes } from '@/lib/data/formats/without-secrets';
import { nodeName } from '@/lib/protocol/path';
import { isEncoding, type DecodedValue, type Schema } from '@/lib/data/values/decoded-value';
import { readsAsUtf8 } from '@/lib/data/values/reads-as-utf8';
import { simpleTextOf } from './simple-text';
import { SpellingFilter } from './spelling-filter';
import { mayMissSecrets } from './unhidden-secrets';
import { readValueWithZstd } from './zstd';

/** Checks whether a znode matches a search, and in which parts. Pure. */

export interface SearchCriteria {
  readonly text: string;
  readonly places: readonly SearchField[];
  readonly matchCase: boolean;
  /** A name or path needs only the text's words, in any order. */
  readonly words?: boolean;
  /** Only for plain text. It matches what remains without the secrets, so that no result reveals their characters. */
  readonly hidesSecrets?: boolean;
  /** `Matcher` ignores these two. They need `PatternMatcher`. */
  readonly syntax?: SearchPattern['syntax'];
  readonly previews?: boolean;
}

/** What users declared for a path. */
export interface ValueFormat {
  readonly schema: Schema | null;
  readonly encoding: Encoding;
}

export interface Match {
  readonly places: SearchField[];
  readonly excerpt: string | null;
  /** The value is too large to unpack, or damaged. `places` can then be empty. */
  readonly isUnparsed?: true;
  /** The value is not text in its encoding, so only the parts that are UTF-8 could match. */
  readonly isUndecoded?: true;
  readonly preview?: Pick<ValuePreview, 'count' | 'matches'> & { readonly kept: 'binary' | 'escape' | null };
}

export const flagged = (match: Match | null, flag: 'isUnparsed' | 'isUndecoded'): Match => ({
  places: [],
  excerpt: null,
  ...match,
  [flag]: true,
});

/** The secrets of a larger value are found in a parser process, which has a time limit. */
const hiddenInlineBytesMax = 48_000;
const before = 30;
const after = 90;
/** Only this much of a compressed value is searched, so that one znode does not delay the others. */
export const unpackedBytesMax = 4 * 1_048_576;

/** A path without these reads as it is stored. */
const encodedName = /%|\d{13}/;

/** Names and paths match both as stored and as decoded. Values also match by their decompressed or decoded text. */
export class Matcher {
  private readonly needle: string;
  private readonly nameParts: readonly string[];
  private readonly matchCase: boolean;
  private readonly inName: boolean;
  private readonly inPath: boolean;
  private readonly inValue: boolean;
  private readonly hidesSecrets: boolean;
  private readonly spellings: SpellingFilter;

  constructor({ text, places, matchCase, words = false, hidesSecrets = false }: SearchCriteria) {
    this.hidesSecrets = hidesSecrets;
    this.matchCase = matchCase;
    this.needle = matchCase ? text : text.toLowerCase();
    this.nameParts = words && text.trim() !== '' ? wordsOf(this.needle) : [this.needle];
    this.inName = places.includes('name');
    this.inPath = places.includes('path');
    this.inValue = places.includes('value');
    this.spellings = new SpellingFilter(text, matchCase);
  }

  /** Decodes nothing that needs a parser process. Returns undefined for such a value. */
  simple(path: string, data: Buffer | null, encoding: Encoding): Match | null | undefined {
    if (data === null || !this.inValue) return this.withExcerpt(path, null);
    const isLikeUtf8 = readsAsUtf8(data, encoding);
    if (this.hidesSecrets && (data.length > hiddenInlineBytesMax || !isLikeUtf8)) return undefined;
    const text = simpleTextOf(data, encoding);
    if (text === undefined) return undefined;
    // Decoding changes the length of base64, so such a text is the stored one.
    const isStored = text !== null && (!isLikeUtf8 || (text.length === data.length && data.length > 8));
    const stored = isStored ? text : data.toString('utf8');
    if (text === null)
      return flagged(this.withExcerpt(path, this.excerptInBytes(path, data, stored)), 'isUndecoded');
    const folded = this.folded(text);
    const excerpt = (text === stored ? null : this.excerptIn(stored)) ?? this.excerptIn(text, folded);
    const shown = excerpt === null ? text : this.shown(path, text);
    const found = shown === text ? excerpt : this.excerptIn(shown);
    return found === null && this.spellings.mayHide(text, folded) ? undefined : this.withExcerpt(path, found);
  }

  /** Prefers an excerpt of the stored value to one of the decoded value, except for a protobuf message. */
  async decoding(path: string, data: Uint8Array, format: ValueFormat): Promise<Match | null> {
    if (!this.inValue) return this.withExcerpt(path, null);
    const value = await readValueWithZstd(data, { path, ...format, bytesMax: unpackedBytesMax });
    const match = this.withExcerpt(path, this.excerptInDecoded(path, data, value));
    if (value.text === null && value.stuck !== null) return flagged(match, 'isUnparsed');
    return value.isUndecoded ? flagged(match, 'isUndecoded') : match;
  }

  private excerptInDecoded(path: string, data: Uint8Array, value: DecodedValue): string | null {
    const { text, form, layers } = value;
    // The second byte of a character in GBK can be an ASCII letter.
    const isPlain = form !== null && isEncoding(form) && layers.length === 0;
    const stored = isPlain
      ? text!
      : Buffer.from(data.buffer, data.byteOffset, data.byteLength).toString('utf8');
    if (text === null) return this.excerptInBytes(path, data, stored);
    const asStored = this.excerptIn(stored);
    if (asStored !== null && form !== 'schema' && !this.hidesSecrets) return asStored;
    const shown = this.shown(path, text);
    const excerpt =
      this.excerptIn(shown) ?? this.excerptAsShown(path, shown) ?? (shown === text ? asStored : null);
    return excerpt !== null && this.hidesSecrets && mayMissSecrets(value, path) ? null : excerpt;
  }

  private shown(path: string, text: string): string {
    return this.hidesSecrets ? hideSecrets(text, path) : text;
  }

  private excerptInBytes(path: string, data: Uint8Array, stored: string): string | null {
    const excerpt = this.excerptIn(stored);
    return excerpt !== null && this.hidesSecrets && hasSecretBytes(data, path) ? null : excerpt;
  }

  private excerptAsShown(path: string, text: string): string | null {
    const options = { path, isIndented: needsIndentedJson(this.needle), decodesUrls: true };
    const { inFields, inEditor, inUrl, hasEscapes } = new StoredText(text.replace(/^\uFEFF/, ''), options);
    if (!hasEscapes) return null;
    return this.excerptIn(inFields.text) ?? this.excerptIn(inEditor.text) ?? this.excerptIn(inUrl.text);
  }

  private folded(text: string): string {
    return this.matchCase ? text : text.toLowerCase();
  }

  private excerptIn(text: string, folded = this.folded(text)): string | null {
    const at = folded.indexOf(this.needle);
    return at < 0 ? null : excerptOf(text, at, this.needle.length);
  }

  private isIn(path: string): boolean {
    return this.hasParts(path) && (!this.hidesSecrets || this.hasParts(hideSecrets(path)));
  }

  private hasParts(path: string): boolean {
    const hasAll = this.nameParts.every(
      (part) =>
        this.folded(path).includes(part) ||
        (encodedName.test(path) && this.folded(decodedPath(path)).includes(part)),
    );
    if (!hasAll || this.nameParts.length === 1 || !/%3A%2F%2F/i.test(path)) return hasAll;
    // As in `nameHasWords`.
    const shown = this.folded(shortPath(path));
    return this.nameParts.every((part) => shown.includes(part));
  }

  private withExcerpt(path: string, excerpt: string | null): Match | null {
    const isInName = this.inName && this.isIn(nodeName(path));
    const isInPath = this.inPath && this.isIn(path);
    if (!isInName && !isInPath && excerpt === null) return null;
    const found = { name: isInName, path: isInPath, value: excerpt !== null };
    return { places: searchFields.filter((place) => found[place]), excerpt };
  }
}

export function decodedPath(path: string): string {
  return path
    .split('/')
    .map((name) => readableName(name))
    .join('/');
}

/** Returns one line, with control characters replaced. */
export function excerptOf(text: string, at: number, length: number): string {
  const from = Math.max(0, at - before);
  const to = Math.min(text.length, at + length + after);
  const cut = text.slice(from, to).replace(/[\p{Cc}\u202a-\u202e\u2066-\u2069\ufffd]+/gu, ' ');
  return `${from > 0 ? '…' : ''}${cut.trim()}${to < text.length ? '…' : ''}`;
}
