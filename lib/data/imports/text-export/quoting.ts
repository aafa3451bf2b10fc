import { isPlainText } from '@/lib/data/formats/yaml-plain';

/** Writes any text so that the import, Java's Properties, SnakeYAML, PyYAML and JSON parsers read it back. Pure. */

/** Characters that parsers reject, take for line breaks or spaces, or that editors lose. */
const fragile = /[\p{Cc}\u00a0\u2028\u2029\ufeff\ufffe\uffff]/gu;
const unicodeEscape = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

const depthMax = 100;

/** The import estimates the depth of a file from all its brackets, including those in strings. */
function deepensFile(text: string): boolean {
  let open = 0;
  for (const [bracket] of text.matchAll(/[[\]{}]/g)) {
    open = '[{'.includes(bracket) ? open + 1 : Math.max(0, open - 1);
    if (open > depthMax) return true;
  }
  return open > 0;
}

/** A string of JSON, which is also valid in YAML. */
export function quoted(text: string): string {
  const json = JSON.stringify(text).replace(fragile, unicodeEscape);
  return deepensFile(text) ? json.replace(/[[{]/g, unicodeEscape) : json;
}

const needsEscapes = (text: string): boolean => text.search(fragile) >= 0 || deepensFile(text);

const yamlLine = (text: string): string =>
  isPlainText(text, '', false) && text.trim() === text && !needsEscapes(text) ? text : quoted(text);

/** YAML allows 1,024 characters in a key without `?`. */
const implicitKeyMax = 1_000;

export function yamlKey(key: string): string {
  const written = yamlLine(key);
  return written.length > implicitKeyMax ? `? ${written}\n` : written;
}

/** A first line that sets another indentation, lines of only spaces, blank lines at the end, and lines that look deeply nested. */
const breaksBlock = /^\s|\n[^\S\n]+(?:\n|$)|\n\n$|(?:^|\n)(?:[^\S\n]|[?-]){500}/;

/** A text of several lines stays in lines if that keeps every character. */
export function yamlValue(text: string): string {
  if (!text.includes('\n') || breaksBlock.test(text) || needsEscapes(text.replace(/[\n\t]/g, '')))
    return yamlLine(text);
  const lines = text.replace(/\n$/, '').replace(/^(?=.)/gm, '  ');
  return `|${text.endsWith('\n') ? '' : '-'}\n${lines}`;
}

const shortEscapes: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

const propertyText = (text: string): string =>
  text.replaceAll('\\', '\\\\').replace(fragile, (unit) => shortEscapes[unit] ?? unicodeEscape(unit));

export const propertyKey = (key: string): string => propertyText(key).replace(/[ =:]|^[#!]/g, '\\$&');

/** Java drops a space at the start, and editors drop one at the end. */
export const propertyValue = (text: string): string =>
  propertyText(text).replace(/ $/, '\\u0020').replace(/^ /, '\\ ');
