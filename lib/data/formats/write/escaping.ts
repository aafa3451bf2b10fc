import type { Format } from '../detect';
import { decodeEscape, escapeNonAscii, escapeSpecial } from '../escapes';
import type { Style } from '../scalars';

/** Escapes a piece of a key or a value in the way of the text around it. Pure. */

export interface Escaping {
  readonly format: Exclude<Format, 'keyValue'>;
  readonly escapesLetters: boolean;
  readonly isUpperCase: boolean;
  /** Its variables are exported, so a shell may read it. */
  readonly isShell: boolean;
  /** Escapes that some writers make without need, such as Java's `Properties`, Gson and PHP. */
  readonly optional: ReadonlyMap<string, string>;
}

const optionalCharacters = /[:=#!/<>&']/g;

export function optionalEscapesIn(format: Format, text: string): Map<string, string> {
  const optional = new Map<string, string>();
  if (format !== 'json' && format !== 'properties') return optional;
  for (const [escape] of text.matchAll(/\\(?:u00[23][\da-f]|[^u])/gi)) {
    const character = escape.length === 2 ? escape[1]! : decodeEscape(escape);
    if (character.search(optionalCharacters) === 0) optional.set(character, escape);
  }
  if (format === 'properties' && (optional.has(':') || optional.has('=')))
    for (const character of ':=#!') optional.set(character, `\\${character}`);
  return optional;
}

/** Java may read properties as ISO-8859-1, so they stay ASCII if they are. */
function escapesLetters(format: Escaping['format'], text: string): boolean {
  if (format === 'env' || /[\u0080-\uffff]/.test(text)) return false;
  if (format === 'xml') return /^<\?xml[^>]*encoding\s*=\s*["'](?!utf-?8)/i.test(text);
  return format === 'properties' || /\\u(?!00[0-7])[\da-f]{4}/i.test(text);
}

export const escapingOf = (format: Escaping['format'], text: string): Escaping => ({
  format,
  escapesLetters: escapesLetters(format, text),
  isUpperCase: /\\u\d{0,3}[A-F]/.test(text),
  isShell: format === 'env' && /^[ \t]*export[ \t]/m.test(text),
  optional: new Map(),
});

const reference = (character: string): string => `&#${character.codePointAt(0)};`;
const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&apos;',
};
const specialInXml = { plain: /[&<\r]|(?<=^\]?|\]\])>/g, double: /[&<"\t\n\r]/g, single: /[&<'\t\n\r]/g };

function inXml(escaping: Escaping, style: Style, text: string): string {
  if (style === 'literal') return text.replaceAll(']]>', ']]]]><![CDATA[>');
  const special = specialInXml[style as keyof typeof specialInXml];
  const escaped = text.replace(special, (one) => entities[one] ?? reference(one));
  return escaping.escapesLetters ? escaped.replace(/\P{ASCII}/gu, reference) : escaped;
}

/** Adds only the escapes that change nothing for a parser. */
export function withHarmlessEscapes(
  { format, optional, ...escaping }: Escaping,
  style: Style | undefined,
  text: string,
): string {
  if (format === 'xml' || format === 'env' || (format === 'yaml' && style !== 'double')) return text;
  const isValue = style === 'plain' || style === 'double';
  const imitated = isValue ? text.replace(optionalCharacters, (one) => optional.get(one) ?? one) : text;
  return escaping.escapesLetters ? escapeNonAscii(format, imitated, escaping.isUpperCase) : imitated;
}

/** A style that has no escapes gets the text as it is. The caller reads the result back. */
export function escapeIn(escaping: Escaping, style: Style, text: string): string {
  const { format } = escaping;
  if (format === 'xml') return inXml(escaping, style, text);
  if (format === 'env')
    return style === 'double' ? text.replace(/["\\\n\r]/g, (one) => JSON.stringify(one).slice(1, -1)) : text;
  if (style === 'single') return text.replaceAll("'", "''");
  if (format === 'yaml' && style !== 'double') return text;
  const escaped = style === 'comment' ? text : escapeSpecial(format, text);
  return withHarmlessEscapes(
    escaping,
    style,
    style === 'key' ? escaped.replace(/[ =:#!]/g, '\\$&') : escaped,
  );
}
