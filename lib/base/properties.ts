/** Java's .properties syntax, which zoo.cfg uses. If a key appears twice, the later line wins. */

const separators = /[=:\s]/;

interface LogicalLine {
  readonly text: string;
  /** The number of its first line, from 1. */
  readonly line: number;
}

/** Whether a line continues on the next one: it ends in an odd number of backslashes. */
export function isContinued(part: string): boolean {
  let at = part.length;
  while (part[at - 1] === '\\') at -= 1;
  return (part.length - at) % 2 === 1;
}

/** Joins continuation lines, without their leading white space. */
function logicalLines(text: string): LogicalLine[] {
  const lines: LogicalLine[] = [];
  let parts: string[] = [];
  let first = 1;
  for (const [index, raw] of text.split(/\r\n|\n|\r/).entries()) {
    const part = raw.replace(/^[ \t\f]+/, '');
    if (parts.length === 0) {
      if (part === '' || part.startsWith('#') || part.startsWith('!')) continue;
      first = index + 1;
    }
    const continues = isContinued(part);
    parts.push(continues ? part.slice(0, -1) : part);
    if (continues) continue;
    lines.push({ text: parts.join(''), line: first });
    parts = [];
  }
  if (parts.length > 0) lines.push({ text: parts.join(''), line: first });
  return lines;
}

/** A syntax error in a .properties text. The message has no final period. */
export class PropertiesError extends Error {
  override readonly name = 'PropertiesError';
  line: number | null = null;
}

const escapes: Record<string, string> = { t: '\t', n: '\n', r: '\r', f: '\f' };

function unescape(text: string): string {
  return text.replace(
    /\\(?:u(.{0,4})|([^u]))/gs,
    (_all, hex: string | undefined, letter: string | undefined) =>
      hex === undefined ? (escapes[letter ?? ''] ?? letter ?? '') : character(hex),
  );
}

function character(hex: string): string {
  if (/^[0-9a-fA-F]{4}$/.test(hex)) return String.fromCharCode(parseInt(hex, 16));
  throw new PropertiesError(
    `\\u${hex} is not a valid escape: \\u needs four hexadecimal digits, and a backslash is \\\\`,
  );
}

/** Returns the index of the first unescaped separator. */
function keyEnd(line: string): number {
  for (let at = 0; at < line.length; at += 1) {
    if (line[at] === '\\') at += 1;
    else if (separators.test(line[at]!)) return at;
  }
  return line.length;
}

export interface PropertyLine {
  readonly key: string;
  readonly value: string;
  readonly line: number;
}

/** Returns the entries in file order, and ignores a BOM. Like Java, throws on a `\u` without four hex digits. */
export function propertyLines(text: string): PropertyLine[] {
  return logicalLines(text.replace(/^\ufeff/, '')).map(({ text: whole, line }) => {
    const end = keyEnd(whole);
    const value = whole.slice(end).replace(/^[ \t\f]*[=:]?[ \t\f]*/, '');
    try {
      return { key: unescape(whole.slice(0, end)), value: unescape(value), line };
    } catch (error) {
      if (error instanceof PropertiesError) error.line = line;
      throw error;
    }
  });
}

export function propertyPairs(text: string): [key: string, value: string][] {
  return propertyLines(text).map(({ key, value }) => [key, value]);
}

export function parseProperties(text: string): Map<string, string> {
  const properties = new Map<string, string>();
  for (const [key, value] of propertyPairs(text)) {
    properties.delete(key);
    properties.set(key, value);
  }
  return properties;
}

export function repeatedKeys(pairs: readonly (readonly [key: string, value: string])[]): string[] {
  const seen = new Set<string>();
  const repeated = new Set<string>();
  for (const [key] of pairs) (seen.has(key) ? repeated : seen).add(key);
  return [...repeated];
}

/** Escapes everything except ASCII, because Java reads the file as ISO-8859-1. */
export function escapeProperty(text: string): string {
  return text
    .replaceAll('\\', '\\\\')
    .replace(/[^\t\x20-\x7e]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
