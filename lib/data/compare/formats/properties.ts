import { isContinued, propertyLines } from '@/lib/base/properties';
import { lineEndOf, noChildren, withUniqueNames, type Documents, type Field } from '../field';

/** Java's .properties. They are recognized only with `=` after each key: with other separators, Java would accept any text. Pure. */

const assignment = /^([ \t\f]*)((?:[\p{L}\p{N}_.\-[\]/@$*%]|\\.)+)[ \t\f]*=[ \t\f]*/u;
/** Matches every entry whose key is on one line. */
const anyEntry = /^([ \t\f]*)((?:[^\\=:\s]|\\.)*)(?:[ \t\f]*[=:][ \t\f]*|[ \t\f]+|$)/;

/** Null unless each line is a comment, an assignment or its continuation. */
export function readProperties(source: string): Documents | null {
  const first = source.split(/[\r\n]/).find((line) => !/^\s*([#!]|$)/.test(line));
  return first === undefined || !assignment.test(first) ? null : readEntries(source, assignment);
}

/** Accepts all of Java's separators, for a text that is known to be properties. */
export const readKnownProperties = (source: string): Documents | null => readEntries(source, anyEntry);

function readEntries(source: string, entryStart: RegExp): Documents | null {
  const lines = [...source.matchAll(/([^\r\n]*)(?:\r\n|\n|\r|$)/g)];
  const children: Field[] = [];
  for (const { key, value: text, line } of propertyLines(source)) {
    const head = lines[line - 1]!;
    const found = entryStart.exec(head[1]!);
    if (found === null) return null;
    let last = line - 1;
    while (isContinued(lines[last]![1]!) && last + 1 < lines.length) last += 1;
    const [start, end] = [head.index + found[0].length, lines[last]!.index + lines[last]![1]!.length];
    children.push({
      name: key,
      id: key,
      kind: 'scalar',
      // Escapes count as they are written: only Java reads `C:\dir` as `C:dir`.
      meaning: source.slice(start, end).replace(/\\(?:\r\n|\n|\r)[ \t\f]*/g, ''),
      text,
      children: noChildren,
      entry: [head.index + found[1]!.length, end],
      keyEnd: head.index + found[1]!.length + found[2]!.length,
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
