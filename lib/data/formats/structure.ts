import { formatOf, type Format } from './detect';
import type { Documents, Field } from './field';
import { readEnv } from './read/env';
import { readJson } from './read/json';
import { readKeyValues, readProperties } from './read/properties';
import { readXml } from './read/xml';
import { readYaml } from './read/yaml';
import { jsonCharsMax, rootOf, slowCharsMax } from './root';

/** Reads a configuration text in the format that it has. Pure. */

export interface Structure {
  readonly dialect: string;
  /** The list of documents. */
  readonly root: Field;
}

const readers = {
  // JSON with unquoted keys or values can be YAML.
  json: (text: string) => readJson(text) ?? (text.length > slowCharsMax ? null : readYaml(text)),
  yaml: readYaml,
  xml: readXml,
  properties: readProperties,
  keyValue: readKeyValues,
  env: readEnv,
};

/** Java also reads a section's title as a key, and `.env` ignores it. But then the order of the lines would not count. */
function hasOnlyEntries(text: string, { documents: [map] }: Documents): boolean {
  let done = 0;
  const isBlank = (gap: string): boolean => gap.replace(/[#!][^\r\n]*|\bexport\b/g, '').trim() === '';
  for (const { entry, keyEnd, value } of map!.children) {
    if (!isBlank(text.slice(done, entry![0])) || !/[=:]/.test(text.slice(keyEnd, value![0]))) return false;
    done = entry![1];
  }
  return isBlank(text.slice(done));
}

/** Null if the text is not valid in this format. Throws if parsers disagree about it. */
export function readAs(format: Format, text: string, charsMax = slowCharsMax): Documents | null {
  if (text.length > (format === 'json' ? jsonCharsMax : charsMax)) return null;
  const found = readers[format](text);
  return found?.dialect.startsWith('.') === true && !hasOnlyEntries(text, found) ? null : found;
}

/** Null if the text has none of the formats, or if parsers disagree about it. The text has no byte order mark. */
export function structureOf(text: string, format = formatOf(text), charsMax?: number): Structure | null {
  try {
    const found = format && readAs(format, text, charsMax);
    const root = found && rootOf(found);
    return root && { dialect: found!.dialect, root };
  } catch {
    // The text is ambiguous, has an invalid escape, or is nested deeper than the stack.
    return null;
  }
}
