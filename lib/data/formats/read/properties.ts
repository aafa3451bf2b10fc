import { entryOffsets, isContinued, propertyLines } from '@/lib/base/properties';
import { decodeEscape, isWindowsPath, propertyEscapes } from '../escapes';
import { lineEndOf, mapOf, noChildren, type Documents, type Field } from '../field';

/** Java's .properties. Pure. */

/** An edit replaces the key as one range, which must include neither a line break nor the file's BOM. */
const hasEditableKey = (line: string): boolean =>
  !line.startsWith('\ufeff') && !(isContinued(line) && entryOffsets(line).keyEnd === line.length);

/** Accepts all of Java's separators. */
export const readProperties = (source: string): Documents | null => readEntries(source, source);

/** The same for a text that may not be Java's. No line is continued, and `C:\users` keeps its backslash. */
export const readKeyValues = (source: string): Documents | null =>
  readEntries(source, source.replaceAll('\\', '/'));

const leniently = (stored: string): string =>
  isWindowsPath(stored) ? stored : stored.replace(propertyEscapes, decodeEscape);

/** `parsed` has the same offsets as the source. */
function readEntries(source: string, parsed: string): Documents | null {
  const lines = parsed.split(/\r\n|\n|\r/);
  const starts = [0];
  for (const line of lines) {
    const end = starts.at(-1)! + line.length;
    starts.push(end + (parsed.startsWith('\r\n', end) ? 2 : 1));
  }
  const children: Field[] = [];
  for (const { key, value: text, line } of propertyLines(parsed)) {
    const head = lines[line - 1]!;
    const offset = starts[line - 1]!;
    if (!hasEditableKey(head)) return null;
    const { keyStart, keyEnd, valueStart } = entryOffsets(head);
    let last = line - 1;
    while (isContinued(lines[last]!) && last + 1 < lines.length) last += 1;
    const start = offset + valueStart;
    const end = starts[last]! + lines[last]!.length;
    const stored = source.slice(start, end);
    children.push({
      name: key,
      id: key,
      kind: 'scalar',
      // Escapes count as they are written: only Java reads `C:\dir` as `C:dir`.
      meaning: last < line ? stored : stored.replace(/\\(?:\r\n|\n|\r)[ \t\f]*/g, ''),
      text: parsed === source ? text : leniently(stored),
      children: noChildren,
      entry: [offset + keyStart, end],
      keyEnd: offset + keyEnd,
      value: [start, end],
    });
  }
  return { dialect: '.properties', documents: [mapOf(children, lineEndOf(source))] };
}
