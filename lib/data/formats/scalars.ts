import { entryOffsets } from '@/lib/base/properties';
import type { Format } from './detect';
import { decodeEscape, escapeSources, isWindowsPath, propertyEscapes } from './escapes';
import { isBeforeComment, type TextSpan } from './field';
import { envEntries, envQuoteOf } from './read/env';
import { xmlScalars } from './read/xml';
import type { Escape, Range } from './text-view';
import { yamlScalars } from './yaml-scalars';

/** Locates the keys and values of a text, and the escapes in them. The text need not be valid. Pure. */

/** `key` and `comment` are of properties. `literal` is a block of YAML, or CDATA. */
export type Style = 'plain' | 'single' | 'double' | 'literal' | 'folded' | 'key' | 'comment';

/** The range is without quotes, and without the header of a block. */
export interface Scalar extends Range {
  readonly style: Style;
  /** With them. */
  readonly outer: TextSpan;
  readonly isInBrackets?: boolean;
  readonly isBeforeComment?: boolean;
}

const scalarAt = (style: Style, start: number, end: number, quotes = 0): Scalar => ({
  style,
  start,
  end,
  outer: [start - quotes, end + quotes],
});

function* propertyScalars(source: string): Generator<Scalar> {
  const line = /[#!][^\r\n]*|(?=[^ \t\f\r\n])[^\\\r\n]*(?:\\(?:\r\n|[^]|$)[^\\\r\n]*)*/g;
  for (const { 0: text, index: start } of source.matchAll(line)) {
    const end = start + text.length;
    if (/^[#!]/.test(text)) yield scalarAt('comment', start, end);
    else {
      const { keyEnd, valueStart } = entryOffsets(text);
      yield scalarAt('key', start, start + keyEnd);
      yield scalarAt('plain', start + valueStart, end);
    }
  }
}

const jsonScalars = (source: string): Scalar[] =>
  Array.from(source.matchAll(/"([^"\\\r\n]*(?:\\.[^"\\\r\n]*)*)"?/g), ({ 1: text, index }) =>
    scalarAt('double', index + 1, index + 1 + text!.length, 1),
  );

const envScalars = (source: string): Scalar[] =>
  envEntries(source).map(({ meaning, value }) => {
    const [start, end] = value!;
    const quote = envQuoteOf(meaning);
    if (quote === undefined)
      return { ...scalarAt('plain', start, end), isBeforeComment: isBeforeComment(source, end) };
    return scalarAt(quote === '"' ? 'double' : 'single', start + 1, end - 1, 1);
  });

const scanners: Record<Format, (source: string) => Iterable<Scalar>> = {
  json: jsonScalars,
  yaml: yamlScalars,
  xml: xmlScalars,
  properties: propertyScalars,
  keyValue: propertyScalars,
  env: envScalars,
};

export const scalarsIn = (format: Format, source: string): Scalar[] => [...scanners[format](source)];

const fold = String.raw`[ \t]{0,99}(?:\r?\n[ \t]*)+`;
const anyOf = (...sources: string[]): RegExp => new RegExp(sources.join('|'), 'gu');
const inWindowsPath = anyOf(escapeSources.properties);
const ofJava = { key: propertyEscapes, plain: propertyEscapes, comment: anyOf(escapeSources.unicode) };
const patterns: Record<Format, Partial<Record<Style, RegExp>>> = {
  json: { double: anyOf(escapeSources.json) },
  yaml: { double: anyOf(escapeSources.yaml, fold), single: anyOf("''", fold), plain: anyOf(fold) },
  xml: {},
  properties: ofJava,
  keyValue: ofJava,
  env: { double: anyOf(String.raw`\\[\\'"nrt]`) },
};

/** A folded block joins only the lines that are not indented further. */
function blockFolds(text: string, start: number): Escape[] {
  const indent = /^( *)\S/m.exec(text)?.[1] ?? '';
  const joined = new RegExp(String.raw`^(${indent}\S.*)\r?\n(?=${indent}\S)`, 'gm');
  return Array.from(text.matchAll(joined), ({ 0: whole, 1: line, index }) => ({
    start: start + index + line!.length,
    end: start + index + whole.length + indent.length,
    text: ' ',
  }));
}

function decoded(escape: string): string {
  if (escape.startsWith('\\')) return decodeEscape(escape);
  return escape === "''" ? "'" : escape.replace(/[^\n]/g, '').slice(1) || ' ';
}

export function escapesOf(format: Format, source: string, { style, start, end }: Scalar): Escape[] {
  const text = source.slice(start, end);
  if (!/[\\'\n]/.test(text)) return [];
  if (style === 'folded') return blockFolds(text, start);
  const own = patterns[format][style];
  if (own === undefined) return [];
  const pattern = own === propertyEscapes && style === 'plain' && isWindowsPath(text) ? inWindowsPath : own;
  return Array.from(text.matchAll(pattern), ({ 0: escape, index }) => ({
    start: start + index,
    end: start + index + escape.length,
    text: decoded(escape),
  }));
}
