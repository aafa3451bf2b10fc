import type { Documents, Field } from './field';
import { readJson } from './formats/json';
import { readProperties } from './formats/properties';
import { readXml } from './formats/xml';
import { readYaml } from './formats/yaml';
import { jsonCharsMax, rootOf, slowCharsMax } from './root';

/** Recognizes the format of a configuration text and reads it. Pure. */

export interface Structure {
  readonly dialect: string;
  /** The list of documents. */
  readonly root: Field;
}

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
    const root = rootOf(found);
    return root === null ? null : { dialect: found.dialect, root };
  } catch {
    // The text is ambiguous, has an invalid escape, or is nested deeper than the stack.
    return null;
  }
}
