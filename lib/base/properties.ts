/** The parser of Java's .properties syntax, for zoo.cfg, imports and the editor. If a key appears twice, the later line wins. */

/** For Java, no other character is white space, not even a no-break space. */
const entryStart = /^([ \t\f]*)([^=: \t\f\\]*(?:\\[^]?[^=: \t\f\\]*)*)[ \t\f]*[=:]?[ \t\f]*/;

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
      // After a line that has only a backslash, Java still skips comments and blank lines.
      if (part === '' || part === '\\' || part.startsWith('#') || part.startsWith('!')) continue;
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
  if (!text.includes('\\')) return text;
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

/** Returns the offsets of the key and the value in a line that begins an entry. */
export function entryOffsets(line: string): { keyStart: number; keyEnd: number; valueStart: number } {
  const { 0: whole, 1: indent, 2: key } = entryStart.exec(line)!;
  return { keyStart: indent!.length, keyEnd: indent!.length + key!.length, valueStart: whole.length };
}

/** Returns the key of a line as it is written, for code that keeps or replaces whole lines. */
export function writtenKey(line: string): string {
  const { keyStart, keyEnd } = entryOffsets(line);
  return line.slice(keyStart, keyEnd).replace(/^\ufeff/, '');
}

export interface PropertyLine {
  readonly key: string;
  readonly value: string;
  readonly line: number;
}

/** Returns the entries in file order, and ignores a BOM. Like Java, throws on a `\u` without four hex digits. */
export function propertyLines(text: string): PropertyLine[] {
  return logicalLines(text.replace(/^\ufeff/, '')).map(({ text: whole, line }) => {
    const { keyStart, keyEnd, valueStart } = entryOffsets(whole);
    try {
      return { key: unescape(whole.slice(keyStart, keyEnd)), value: unescape(whole.slice(valueStart)), line };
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

/** Returns the keys that have different values on several lines. Spaces around a value do not count, as in zoo.cfg. */
export function conflictingKeys(pairs: readonly (readonly [key: string, value: string])[]): string[] {
  const last = new Map(pairs);
  const conflicts = pairs.filter(([key, value]) => value.trim() !== last.get(key)!.trim());
  return [...new Set(conflicts.map(([key]) => key))];
}

/** Escapes everything except ASCII, because Java reads the file as ISO-8859-1. */
export function escapeProperty(text: string): string {
  return text
    .replaceAll('\\', '\\\\')
    .replace(/[^\t\x20-\x7e]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
