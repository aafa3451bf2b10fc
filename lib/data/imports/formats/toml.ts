import { linesOf } from '../decode';
import { storeInsteadError } from '../imported';

/** Recognizes TOML, whose lines look like those of .properties but mean something else. */

const table = /^\[\[?\s*[A-Za-z_"'][\w\s."'-]*\]\]?\s*(?:#.*)?$/;
const assignment = /^[\w."'-]+\s*=/;
/** A string, a list or an inline table. */
const structured = /^[\w."'-]+\s*=\s*["'[{]/;
/** A value that means the same in .properties. */
const simple = /^[\w.-]+\s*=\s*(?:true|false|-?\d+(?:\.\d+)?)$/;

function isToml(text: string, name: string): boolean {
  const lines = linesOf(text).flatMap((line) => (/^\s*(?:#|$)/.test(line) ? [] : [line.trim()]));
  const [first = ''] = lines;
  if (!assignment.test(first) && !(table.test(first) && lines.some((line) => assignment.test(line))))
    return false;
  if (/\.toml(?:\.gz|\.txt)?$/i.test(name)) return !lines.every((line) => simple.test(line));
  if (/\.(?:properties|env|ini)\b/i.test(name)) return false;
  return lines.some((line) => table.test(line)) && lines.some((line) => structured.test(line));
}

export function rejectToml(text: string, name: string): void {
  if (isToml(text, name))
    throw storeInsteadError('it is TOML, which is not supported; convert it to YAML or JSON');
}
