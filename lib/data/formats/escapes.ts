import { unprintable } from './yaml-plain';

/** Reads and writes the backslash escapes of JSON, YAML and properties. Pure. */

export type Syntax = 'json' | 'yaml' | 'properties';

const unicode = String.raw`u[dD][89abAB]\p{AHex}{2}\\u[dD][c-fC-F]\p{AHex}{2}|u\p{AHex}{4}`;
const yamlCode = String.raw`x\p{AHex}{2}|U00(?:0\p{AHex}|10)\p{AHex}{4}`;
const nextLine = String.raw`(?:\r\n?|\n)[ \t\f]*`;
/** Java joins lines first, so they can break within an escape. */
const brokenUnicode = String.raw`u(?:(?:\\${nextLine})?\p{AHex}){4}`;

/** The sources of regular expressions with the flag `u`. */
export const escapeSources = {
  unicode: String.raw`\\(?:${unicode})`,
  json: String.raw`\\(?:${unicode}|["\\/bfnrt])`,
  yaml: String.raw`\\(?:${unicode}|${brokenUnicode}|${yamlCode}|${nextLine}|["\\/0abefnrtv \tNLP_])`,
  /** Without `\t`, `\n`, `\r` and `\f`. Java also drops the backslash of `C:\dir`, which nobody intends. */
  properties: String.raw`\\(?:${unicode}|${brokenUnicode}|${nextLine}|[^\p{L}\p{N}_])`,
};

export const propertyEscapes = new RegExp(String.raw`${escapeSources.properties}|\\[tnrf]`, 'gu');

/** `C:\temp` was not written for Java, so it has no tab. */
export const isWindowsPath = (text: string): boolean =>
  /\b[A-Z]:\\\w/.test(text) || /\\\w/.test(text.replace(propertyEscapes, ''));

const named: Readonly<Record<string, string>> = {
  0: '\0',
  a: '\x07',
  b: '\b',
  e: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  N: '\x85',
  L: '\u2028',
  P: '\u2029',
  _: '\xa0',
};

export function decodeEscape(escape: string): string {
  const letter = escape[1]!;
  if (letter === '\r' || letter === '\n') return '';
  if (!'uUx'.includes(letter)) return named[letter] ?? escape.slice(1);
  const codes = escape.replace(/\\\s+/g, '').match(/[\da-f]+/gi)!;
  return String.fromCodePoint(...codes.map((code) => Number.parseInt(code, 16)));
}

function unicodeEscape(character: string, isUpperCase = false): string {
  const digits = character
    .codePointAt(0)!
    .toString(16)
    .padStart(4 * character.length, '0');
  return `\\${character.length === 1 ? 'u' : 'U'}${isUpperCase ? digits.toUpperCase() : digits}`;
}

/** PyYAML does not join two `\u` escapes into one character, so YAML gets `\U`. */
export const escapeNonAscii = (syntax: Syntax, text: string, isUpperCase = false): string =>
  text.replace(syntax === 'yaml' ? /\P{ASCII}/gu : /[\u0080-\uffff]/g, (one) =>
    unicodeEscape(one, isUpperCase),
  );

/** Escapes what cannot be between double quotes, or in the value of a property. */
export const escapeSpecial = (syntax: Syntax, text: string): string =>
  text
    .replace(syntax === 'properties' ? /[\\\t\n\r\f]/g : /["\\\b\t\n\r\f]/g, (one) =>
      JSON.stringify(one).slice(1, -1),
    )
    .replace(unprintable, (one) => unicodeEscape(one));
