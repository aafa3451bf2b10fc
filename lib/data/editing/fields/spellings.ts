import { isContinued } from '@/lib/base/properties';
import { lineEndOf } from '@/lib/data/compare/field';
import { changeOf } from '@/lib/data/text/change';
import { escapeNonAscii, escapeSpecial } from '@/lib/data/text/escapes';
import { isPlainText, unprintable } from '@/lib/data/text/yaml-plain';
import type { FieldDocument } from './document';

/** Proposes how to write a text, beginning with the spelling that is closest to the old one. The caller verifies them. Pure. */

export interface Spelled {
  /** With quotes and escapes. */
  readonly source: string;
  readonly text: string;
  readonly isInBrackets?: boolean;
}

function escaped({ escapesUnicode, format: { shape } }: FieldDocument, text: string): string {
  const printable = escapeSpecial(shape, text);
  return escapesUnicode ? escapeNonAscii(shape, printable) : printable;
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

function doubleQuoted(document: FieldDocument, old: Spelled, text: string): string[] {
  const write = (part: string): string => {
    const written = escaped(document, part);
    return /[^\\]\\\//.test(old.source) ? written.replaceAll('/', '\\/') : written;
  };
  const whole = `"${write(text)}"`;
  if (!old.source.startsWith('"')) return [whole];
  return [
    `"${patched({ source: old.source.slice(1, -1), text: old.text }, text, quotedUnit, write)}"`,
    whole,
  ];
}

function property(document: FieldDocument, old: Spelled, text: string, isKey: boolean): string[] {
  const write = (part: string): string => {
    const written = escaped(document, part);
    return isKey ? written.replace(/[\s=:#!]/g, '\\$&') : written;
  };
  return [patched(old, text, propertyUnit, write), write(text)].flatMap((one) => [
    one,
    one.replace(/^[ =:]/, '\\$&'),
  ]);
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

function blockScalar(document: FieldDocument, old: Spelled, text: string): string[] {
  const [header, style, comment] = blockHeader.exec(old.source)!;
  const [source, lineEnd] = [old.source.slice(header.length), lineEndOf(document.text)];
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

function unescapedYaml(document: FieldDocument, old: Spelled, text: string): string[] {
  if (old.source.startsWith('"') || text.search(unprintable) >= 0) return [];
  if (blockHeader.test(old.source)) return blockScalar(document, old, text);
  if (text.includes('\n')) return [];
  if (old.source.startsWith("'")) {
    const write = (part: string): string => part.replaceAll("'", "''");
    const inner = { source: old.source.slice(1, -1), text: old.text };
    return [`'${patched(inner, text, /''|\r?\n[ \t]*|[^]/g, write)}'`, `'${write(text)}'`];
  }
  if (!isPlainText(text, old.source, old.isInBrackets === true)) return [];
  return old.source.includes('\n') ? [refolded(old, text), text] : [text];
}

export function spellingsOf(
  document: FieldDocument,
  old: Spelled,
  text: string,
  part: 'key' | 'value',
): string[] {
  const { shape, isLiteral = false } = document.format;
  if (isLiteral && part === 'value') return isContinued(text) || /[\r\n]/.test(text) ? [] : [text];
  if (shape === 'properties') return property(document, old, text, part === 'key');
  const quoted = doubleQuoted(document, old, text);
  if (shape === 'json') return quoted;
  return [...unescapedYaml(document, old, text), ...quoted.map((one) => one + blockCommentOf(old.source))];
}
