/** Finds characters that look like spaces but break YAML. Returns the first matching line, from 1, or null. */

function lineOf(text: string, pattern: RegExp): number | null {
  const at = text.split(/\r\n|\r|\n/).findIndex((line) => pattern.test(line));
  return at < 0 ? null : at + 1;
}

/** Web pages and word processors insert no-break spaces around keys, and YAML reads them as text. */
export const noBreakSpaceLine = (text: string): number | null =>
  lineOf(text, /^[ -]*(?:\u00a0|[\w.-]+:\u00a0)/);

export const tabIndentLine = (text: string): number | null => lineOf(text, /^ *\t\s*[^\s#]/);
