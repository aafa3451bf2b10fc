import { entryOffsets, isContinued, propertyLines } from '@/lib/base/properties';
import { looksLikeEnvFile } from '@/lib/data/text/shape';
import { lineEndOf, noChildren, withUniqueNames, type Documents, type Field } from '../field';

/** Java's .properties. They are recognized only with `=` after each key: with other separators, Java would accept any text. Pure. */

const assignment = /^[ \t\f]*(?:[\p{L}\p{N}_.\-[\]/@$*%]|\\.)+[ \t\f]*=/u;
const isAssignment = (line: string): boolean => assignment.test(line);

/** An edit replaces the key as one range, which must include neither a line break nor the file's BOM. */
const hasEditableKey = (line: string): boolean =>
  !line.startsWith('\ufeff') && !(isContinued(line) && entryOffsets(line).keyEnd === line.length);

/** Null unless each line is a comment, an assignment or its continuation. */
export function readProperties(source: string): Documents | null {
  const first = source.split(/[\r\n]/).find((line) => !/^\s*([#!]|$)/.test(line));
  return first === undefined || !isAssignment(first)
    ? null
    : readEntries(source, isAssignment, looksLikeEnvFile(source));
}

/** Accepts all of Java's separators, for a text that is known to be properties. */
export const readKnownProperties = (source: string, isLiteral = false): Documents | null =>
  readEntries(source, hasEditableKey, isLiteral);

function readEntries(
  source: string,
  accepts: (firstLine: string) => boolean,
  isLiteral = false,
): Documents | null {
  const lines = [...source.matchAll(/([^\r\n]*)(?:\r\n|\n|\r|$)/g)];
  const children: Field[] = [];
  for (const { key, value: text, line } of propertyLines(source)) {
    const head = lines[line - 1]!;
    if (!accepts(head[1]!)) return null;
    const { keyStart, keyEnd, valueStart } = entryOffsets(head[1]!);
    let last = line - 1;
    while (isContinued(lines[last]![1]!) && last + 1 < lines.length) last += 1;
    const [start, end] = [head.index + valueStart, lines[last]!.index + lines[last]![1]!.length];
    children.push({
      name: key,
      id: key,
      kind: 'scalar',
      // Escapes count as they are written: only Java reads `C:\dir` as `C:dir`.
      meaning: source.slice(start, end).replace(/\\(?:\r\n|\n|\r)[ \t\f]*/g, ''),
      text: isLiteral ? source.slice(start, end) : text,
      children: noChildren,
      entry: [head.index + keyStart, end],
      keyEnd: head.index + keyEnd,
      value: [start, end],
    });
  }
  const document: Field = {
    name: '0',
    id: '0',
    kind: 'map',
    meaning: '',
    text: '',
    children: withUniqueNames(children),
    entry: null,
    value: null,
    separator: lineEndOf(source),
  };
  return { dialect: '.properties', documents: [document] };
}
