import { changeOf } from '../change';
import type { Format } from '../detect';
import type { Scalar } from '../scalars';
import type { StoredText, TextMatch } from '../stored-text';
import type { Escape, Range } from '../text-view';
import { urlTextOf } from './in-url';
import type { Escapes, Misread } from './misread';

/** Decides whether the replacement of a match is text, which gets quotes and escapes, or is written as it was typed. Pure. */

export interface Insertion {
  readonly match: TextMatch;
  readonly text: string;
}

/** The range is the part of the match that changes. */
export interface Part extends Range {
  readonly match: TextMatch;
  readonly text: string;
  readonly scalar: Scalar | undefined;
  /** `syntax` is meant as such, because the match has some too. `source` may be meant as either. */
  readonly is: 'text' | 'source' | 'syntax';
  /** The match was found by decoding the escapes of its format. */
  readonly isDecoded: boolean;
  /** It is written as typed because it has its own quotes or escapes. */
  readonly isSpelled?: boolean;
  readonly misread?: Misread;
}

/** Nobody means a backspace by `DOM\bob`. */
const jsonEscape = String.raw`\\(?:u\p{AHex}{4}|["\\/nrt])`;
const escapesIn: Partial<Record<`${Format} ${Scalar['style']}`, readonly [escape: RegExp, rest: RegExp]>> = {
  'json double': [new RegExp(jsonEscape, 'gu'), /["\\]/],
  'yaml double': [new RegExp(String.raw`${jsonEscape}|\\x\p{AHex}{2}|\\U\p{AHex}{8}`, 'gu'), /["\\]/],
  'yaml single': [/''/g, /'/],
  'env double': [/\\["\\nrt]/g, /["\\]/],
  'properties plain': [/\\(?:u\p{AHex}{4}|[nrt]|[^\p{L}\p{N}_])/gu, /\\/],
};
const entities = [/&(?:#\d+|#x[\da-fA-F]+|lt|gt|amp|quot|apos);/g, /[&<]/] as const;

const quoted = /^(?:"(?:[^"\\]|\\[^])*"|'(?:[^']|'')*')$/;
/** Unlike `{noop}secret` or `[::1]`. */
const collection = /^(?:\[(?![\da-f]*:[\da-f:]*\]).*\]|\{(?:.*(?:: |":).*)?\})$/i;

/** Whether the text is already quoted or escaped for its place. */
function isSpelled(format: Format, { style, start, end }: Scalar, part: Range & { text: string }): boolean {
  const { text } = part;
  if (style === 'plain' && (format === 'yaml' || format === 'env'))
    return (
      part.start === start &&
      part.end === end &&
      (quoted.test(text) || (format === 'yaml' && collection.test(text)))
    );
  const [escape, rest] =
    format === 'xml'
      ? entities
      : (escapesIn[`${format === 'keyValue' ? 'properties' : format} ${style}`] ?? []);
  if (escape === undefined || /\b[A-Z]:\\\w/.test(text)) return false;
  const others = text.replace(escape, '');
  return others !== text && !rest!.test(others);
}

/** Whether the text ends its value and begins another field. */
function addsFields(format: Format, text: string): boolean {
  if (format === 'json') return /(?<!\\)"\s*,\s*"/.test(text);
  return (
    format === 'xml' ? /<\/[\w:.-]+>|\/>|<!(?:\[CDATA\[|--)/ : /\n[ \t]*(?:- |[\w.-]+[ \t]*(?:=|:\s))/
  ).test(text);
}

function kindOf({ format, source }: StoredText, scalar: Scalar, part: Range & { text: string }): Part['is'] {
  const startsLine = (): boolean =>
    /(?:^|[\r\n])[ \t]*$/.test(source.slice(Math.max(0, part.start - 200), part.start));
  const isKey =
    scalar.style === 'key' ||
    (format === 'yaml' && /^[ \t]*:\s/.test(source.slice(scalar.end, scalar.end + 9)));
  if (scalar.style === 'comment' || (isKey && part.text.startsWith('#') && startsLine())) return 'syntax';
  return scalar.style === 'key' || addsFields(format!, part.text) || isSpelled(format!, scalar, part)
    ? 'source'
    : 'text';
}

function isNeeded(text: StoredText, escape: Escape): boolean {
  const style = text.scalarAround(escape)?.style;
  return (style === 'key' ? /[ =:#!\\\p{Cc}]/u : style === 'single' ? /['\n]/ : /["\\\p{Cc}]/u).test(
    escape.text,
  );
}

/** Leaves out the ends that stay, so that they keep their spelling. */
function changedPart({ match, text }: Insertion): Range & { text: string } {
  const { view, found } = match;
  const [from, to, inserted] = changeOf(found[0], text);
  const end = to === 0 ? match.start : view.storedAt(found.index + to - 1).end;
  return { start: from === to ? end : view.storedAt(found.index + from).start, end, text: inserted };
}

/** Null if it is unclear which characters of the replacement are syntax. */
export function partOf(stored: StoredText, insertion: Insertion, escapes: Escapes): Part | null {
  const { match } = insertion;
  const { view } = match;
  const within = stored.scalarAround(match);
  const hasEscapes = stored.inFields.escapesIn(match).length > 0;
  const isDecoded = hasEscapes && (view === stored.inFields || view === stored.inUrl) && escapes !== 'never';
  const isInUrl = view === stored.inUrl && view !== stored.inFields;
  // A line break of YAML would absorb new white space next to it, so none is kept.
  const isWhole =
    escapes === 'never' ||
    (!isInUrl &&
      (within === undefined
        ? stored.format === null
        : view.escapesIn(match).length === 0 || stored.format === 'yaml'));
  const changed = isWhole
    ? { start: match.start, end: match.end, text: insertion.text }
    : changedPart(insertion);
  const inUrl = urlTextOf(stored, match, changed, escapes);
  if (inUrl === null) return null;
  const part = { ...changed, ...inUrl, match, isDecoded, scalar: stored.scalarAround(changed) };
  if (part.scalar !== undefined && escapes === 'never') return { ...part, is: 'source' };
  if (within !== undefined && (isDecoded || escapes === 'always')) return { ...part, is: 'text' };
  if (within !== undefined && !hasEscapes)
    return { ...part, is: kindOf(stored, within, part), isSpelled: isSpelled(stored.format!, within, part) };
  const isUnclear = (one: Escape): boolean => isNeeded(stored, one) && part.text.includes(one.text);
  if (escapes !== 'never' && view.escapesIn(part).some(isUnclear)) return null;
  const isMeant =
    part.scalar === undefined || part.scalar.style === 'key' || kindOf(stored, part.scalar, part) !== 'text';
  return { ...part, is: isMeant ? 'syntax' : 'source' };
}
