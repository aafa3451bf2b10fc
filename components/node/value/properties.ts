/**
 * Parses Java `.properties` like java.util.Properties: `key=value`, `key: value`, `key value`, comments with `#` or
 * `!`, and a backslash that continues the line or escapes a character.
 */
export interface Property {
  readonly key: string;
  readonly value: string;
  /** 1-based. */
  readonly line: number;
}

export function parseProperties(text: string): Property[] {
  const properties: Property[] = [];
  const lines = text.split(/\r\n|\r|\n/);
  for (let index = 0; index < lines.length; index += 1) {
    const line = index + 1;
    let logical = (lines[index] as string).replace(/^[ \t\f]+/, '');
    if (logical === '' || logical.startsWith('#') || logical.startsWith('!')) continue;
    while (continues(logical) && index + 1 < lines.length) {
      index += 1;
      logical = logical.slice(0, -1) + (lines[index] as string).replace(/^[ \t\f]+/, '');
    }
    properties.push({ ...splitProperty(logical), line });
  }
  return properties;
}

/** A line continues if it ends with an odd number of backslashes. */
function continues(line: string): boolean {
  let count = 0;
  while (line[line.length - 1 - count] === '\\') count += 1;
  return count % 2 === 1;
}

function splitProperty(line: string): { key: string; value: string } {
  const match = /^((?:[^\\=:\s]|\\.)*)[ \t\f]*(?:[=:][ \t\f]*)?/.exec(line);
  const key = match?.[1] ?? '';
  return { key: unescape(key), value: unescape(line.slice(match?.[0].length ?? 0)) };
}

const escapes: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' };

function unescape(text: string): string {
  return text.replace(/\\(?:u([0-9a-fA-F]{4})|(.?))/gs, (_, code: string | undefined, character: string) =>
    code !== undefined ? String.fromCharCode(Number.parseInt(code, 16)) : (escapes[character] ?? character),
  );
}

/** Whether all lines except blanks and comments look like `name=…`. With four or more lines, 80% are enough. */
export function looksLikeProperties(text: string): boolean {
  const contentLines = text
    .split(/\r\n|\r|\n/)
    .filter(
      (line, index, lines) =>
        !continues(lines[index - 1] ?? '') && line.trim() !== '' && !/^\s*[#!]/.test(line),
    );
  if (contentLines.length === 0) return false;
  const named = contentLines.filter((line) => /^\s*[\w.\-/[\]]+\s*=/.test(line));
  return (
    named.length === contentLines.length ||
    (contentLines.length >= 4 && named.length >= contentLines.length * 0.8)
  );
}
