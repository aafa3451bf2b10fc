import { changeOf } from '../change';
import { lineEndOf } from '../field';
import { isPlainText, unprintable } from '../yaml-plain';
import { escapeIn, optionalEscapesIn, type Escaping } from './escaping';
import { needsEnvQuotes } from './read-entry';

/** Proposes how to write a key or a value, beginning with the spelling that is closest to the old one. The caller reads them back. Pure. */

export interface Spelled {
  /** With quotes and escapes. */
  readonly source: string;
  readonly text: string;
  readonly isInBrackets?: boolean;
  readonly isBeforeComment?: boolean;
}

/** Each match is one character of the text. The group is a line continuation before it. */
const quotedUnit = /(\\\r?\n[ \t]*)*(?:\\u.{4}|\\x..|\\.|\r?\n[ \t]*|[^])/g;
const propertyUnit = /(\\(?:\r\n|\r|\n)[ \t\f]*)*(?:\\u.{4}|\\.|[^])/g;

/** Keeps the escapes and continued lines around the change. */
function patched(old: Spelled, text: string, unit: RegExp, write: (text: string) => string): string {
  const units = old.source.match(unit) ?? [];
  const [from, to, inserted] = changeOf(old.text, text);
  return units.slice(0, from).join('') + write(inserted) + units.slice(to).join('');
}

function doubleQuoted(escaping: Escaping, old: Spelled, text: string): string[] {
  const write = (part: string): string => escapeIn(escaping, 'double', part);
  const whole = `"${write(text)}"`;
  if (!old.source.startsWith('"')) return [whole];
  return [
    `"${patched({ source: old.source.slice(1, -1), text: old.text }, text, quotedUnit, write)}"`,
    whole,
  ];
}

function property(escaping: Escaping, old: Spelled, text: string, isKey: boolean): string[] {
  const write = (part: string): string => escapeIn(escaping, isKey ? 'key' : 'plain', part);
  return [patched(old, text, propertyUnit, write), write(text)].flatMap((one) => [
    one,
    one.replace(/^[ =:]/, '\\$&'),
  ]);
}

/** A shell expands it, except between single quotes. */
const reference = /\$[{(A-Z_]/;
const breaksShell = (text: string): boolean =>
  /[\s&;|<>()"'\\`]/.test(text) || (text.includes('$') && !reference.test(text));

/**
 * Node ends a value without quotes at any `#`, and knows no `\"`. Python reads `\\` and `\'` as escapes between single quotes, and
 * misses a closing quote after a backslash.
 */
function variable(escaping: Escaping, { source, isBeforeComment = false }: Spelled, text: string): string[] {
  const quote = /^["']/.exec(source)?.[0];
  const isCut = text.includes('#') && (quote !== undefined || !source.includes('#') || /\s#/.test(text));
  const isCode = escaping.isShell && breaksShell(text) && (quote !== undefined || !breaksShell(source));
  const plain = isCut || isCode || (text === '' && isBeforeComment) || needsEnvQuotes(text) ? [] : [text];
  if (text.endsWith('\\')) return plain;
  const expands = quote !== "'" && (reference.test(text) || (quote === '"' && source.includes('$')));
  const single = expands || /['\r\n]|\\\\/.test(text) ? [] : [`'${text}'`];
  const double = `"${escapeIn(escaping, 'double', text)}"`;
  if (quote === undefined) return [...plain, ...single, double];
  return quote === '"' && !/["\\$`]/.test(text) ? [double] : [...single, double];
}

/** Keeps the line breaks of a folded scalar, whose source and text differ only in white space. */
function refolded(old: Spelled, text: string): string {
  const starts = [...old.source.matchAll(/\S/g)].map(({ index }) => index);
  const offsetOf = (at: number): number => {
    const count = old.text.slice(0, at).replace(/\s/g, '').length;
    return /\S/.test(old.text[at] ?? '') ? (starts[count] ?? 0) : (starts[count - 1] ?? -1) + 1;
  };
  const [from, to, inserted] = changeOf(old.text, text);
  return old.source.slice(0, offsetOf(from)) + inserted + old.source.slice(offsetOf(to));
}

const blockHeader = /^([|>][-+\d]*)([^\r\n]*)/;

/** The comment after `|` or `>` is a part of the scalar's source. */
export const blockCommentOf = (source: string): string => blockHeader.exec(source)?.[2] ?? '';

function blockScalar(old: Spelled, text: string): string[] {
  const [header, style, comment] = blockHeader.exec(old.source)!;
  const source = old.source.slice(header.length);
  const lineEnd = lineEndOf(old.source);
  const indent = /\n( +)\S/.exec(source)?.[1];
  if (indent === undefined || text.trim() === '') return [];
  const lines = text
    .replace(/\n$/, '')
    .split('\n')
    .map((line) => lineEnd + (line === '' ? '' : indent + line));
  return [
    ...(changeOf(old.text, text)[2].includes('\n')
      ? []
      : [header + refolded({ source, text: old.text }, text)]),
    ...[style, '|', '|-', '|+'].map((one) => `${one}${comment}${lines.join('')}`),
  ];
}

function unescapedYaml(escaping: Escaping, old: Spelled, text: string): string[] {
  if (old.source.startsWith('"') || text.search(unprintable) >= 0) return [];
  if (blockHeader.test(old.source)) return blockScalar(old, text);
  if (text.includes('\n')) return [];
  if (old.source.startsWith("'")) {
    const write = (part: string): string => escapeIn(escaping, 'single', part);
    const inner = { source: old.source.slice(1, -1), text: old.text };
    return [`'${patched(inner, text, /''|\r?\n[ \t]*|[^]/g, write)}'`, `'${write(text)}'`];
  }
  if (!isPlainText(text, old.source, old.isInBrackets === true)) return [];
  return old.source.includes('\n') ? [refolded(old, text), text] : [text];
}

/** XML has no other spellings than its escapes. */
export function spellingsOf(general: Escaping, old: Spelled, text: string, part: 'key' | 'value'): string[] {
  const { format } = general;
  const escaping = { ...general, optional: optionalEscapesIn(format, old.source) };
  if (format === 'xml') return [];
  if (format === 'env') return part === 'key' ? [text] : variable(escaping, old, text);
  if (format === 'properties') return property(escaping, old, text, part === 'key');
  const quoted = doubleQuoted(escaping, old, text);
  if (format === 'json') return quoted;
  return [...unescapedYaml(escaping, old, text), ...quoted.map((one) => one + blockCommentOf(old.source))];
}
