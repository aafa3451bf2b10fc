import { entryOffsets } from '@/lib/base/properties';
import { decodeEscape, escapeSources, type Syntax } from './escapes';
import { looksLikeProperties, looksLikeYaml } from './shape';
import type { Escape, Range } from './text-view';
import { yamlScalars, type YamlScalar } from './yaml-scalars';

/** Locates the keys and values of a text, and the escapes in them. The text need not be valid. Pure. */

export interface Scalar extends Range {
  /** `string` is of JSON. `key`, `value` and `comment` are of properties. */
  readonly style: YamlScalar['style'] | 'string' | 'key' | 'value' | 'comment';
}

/** Accepts more than `shapeOf`, because users can also choose the format in the editor. */
export function syntaxOf(source: string): Syntax | null {
  if (/^\s*(?:\{|\[(?![a-z][\w .-]*\][\r\n])|\/[/*]|".*"\s*$)/i.test(source)) return 'json';
  if (looksLikeYaml(source.trim(), 1)) return 'yaml';
  return looksLikeProperties(source) || /^[\w.-]+[ \t]*[=:].*\\(?:[:=]|u[\da-f]{4})/im.test(source)
    ? 'properties'
    : null;
}

function* propertyScalars(source: string): Generator<Scalar> {
  const line = /[#!][^\r\n]*|(?=[^ \t\f\r\n])[^\\\r\n]*(?:\\(?:\r\n|[^]|$)[^\\\r\n]*)*/g;
  for (const { 0: text, index: start } of source.matchAll(line)) {
    const end = start + text.length;
    if (/^[#!]/.test(text)) yield { style: 'comment', start, end };
    else {
      const { keyEnd, valueStart } = entryOffsets(text);
      yield { style: 'key', start, end: start + keyEnd };
      yield { style: 'value', start: start + valueStart, end };
    }
  }
}

export function scalarsIn(syntax: Syntax, source: string): Scalar[] {
  if (syntax !== 'json') return [...(syntax === 'yaml' ? yamlScalars : propertyScalars)(source)];
  return Array.from(source.matchAll(/"([^"\\\r\n]*(?:\\.[^"\\\r\n]*)*)"?/g), ({ 1: text, index }) => ({
    style: 'string',
    start: index + 1,
    end: index + 1 + text!.length,
  }));
}

const fold = String.raw`[ \t]{0,99}(?:\r?\n[ \t]*)+`;
const anyOf = (...sources: string[]): RegExp => new RegExp(sources.join('|'), 'gu');
const property = anyOf(escapeSources.properties, String.raw`\\[tnrf]`);
const inWindowsPath = anyOf(escapeSources.properties);
const patterns = {
  string: anyOf(escapeSources.json),
  key: property,
  value: property,
  comment: anyOf(escapeSources.unicode),
  double: anyOf(escapeSources.yaml, fold),
  single: anyOf("''", fold),
  plain: anyOf(fold),
};

/** `C:\temp` was not written for Java, so it has no tab. */
export const isWindowsPath = (text: string): boolean =>
  /\b[A-Z]:\\\w/.test(text) || /\\\w/.test(text.replace(property, ''));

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

export function escapesOf(source: string, { style, start, end }: Scalar): Escape[] {
  const text = source.slice(start, end);
  if (style === 'literal' || !/[\\'\n]/.test(text)) return [];
  if (style === 'folded') return blockFolds(text, start);
  const pattern = style === 'value' && isWindowsPath(text) ? inWindowsPath : patterns[style];
  return Array.from(text.matchAll(pattern), ({ 0: escape, index }) => ({
    start: start + index,
    end: start + index + escape.length,
    text: decoded(escape),
  }));
}
