import type { Documents, Field } from './field';
import { readJson } from './formats/json';
import { readProperties } from './formats/properties';
import { readXml } from './formats/xml';
import { readYaml } from './formats/yaml';

/** Recognizes the format of a configuration text and reads it. Pure. */

export interface Structure {
  readonly dialect: string;
  /** The list of documents. */
  readonly root: Field;
}

/** Longer texts take too long to read, and are compared byte by byte. */
const slowCharsMax = 131_072;
const jsonCharsMax = 4_000_000;
/** Keeps the recursive functions over fields within the stack. */
const depthMax = 200;

const isWithin = (depth: number, { children }: Field): boolean =>
  depth > 0 && children.every((child) => isWithin(depth - 1, child));

function read(text: string): Documents | null {
  const json = text.length > jsonCharsMax ? null : readJson(text);
  if (json !== null || text.length > slowCharsMax) return json;
  return /^\s*</.test(text) ? readXml(text) : (readProperties(text) ?? readYaml(text));
}

/** Null if the text has none of the formats, or if parsers disagree about it. The text has no byte order mark. */
export function structureOf(text: string): Structure | null {
  try {
    const found = read(text);
    if (found === null) return null;
    const { dialect, documents: children } = found;
    const root: Field = {
      name: '',
      id: '',
      kind: 'list',
      meaning: '',
      text: '',
      children,
      entry: null,
      value: null,
    };
    return isWithin(depthMax, root) ? { dialect, root } : null;
  } catch {
    // The text is ambiguous, has an invalid escape, or is nested deeper than the stack.
    return null;
  }
}
