/** Pretty-prints text, changing only white space and escapes. The time is linear in the output, which is limited. */

const charactersMax = 4_000_000;
/** Deeper parts are indented no further. */
const indentMax = 40;

const jsonPart = /"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g;

/** Pretty-prints valid JSON without losing digits. Returns null if the result would be too long. */
export function layOutJson(text: string, lineSeparator = '\n'): string | null {
  // A string of many millions of characters is too long for the pattern.
  if (text.length > charactersMax) return null;
  const written: string[] = [];
  let length = 0;
  let depth = 0;
  let before = '';
  const add = (piece: string): void => {
    written.push(piece);
    length += piece.length;
  };
  const line = (): void => add(lineSeparator + '  '.repeat(Math.min(depth, indentMax)));
  for (const [part] of text.matchAll(jsonPart)) {
    const closes = part === '}' || part === ']';
    if (closes) depth -= 1;
    if (closes ? !/[{[]$/.test(before) : /[{[,]$/.test(before) && before.length === 1) line();
    add(part === ':' ? ': ' : part);
    if (part === '{' || part === '[') depth += 1;
    before = part;
    if (length > charactersMax) return null;
  }
  return written.join('');
}

const escape = /\\(?:u(d[89ab][0-9a-f]{2})\\u(d[c-f][0-9a-f]{2})|u([0-9a-f]{4})|[^])/gi;

/** Replaces escapes such as `\u7ef4` with their characters, if those are visible. */
export function showEscaped(text: string): string {
  if (!text.includes('\\u')) return text;
  return text.replace(escape, (whole, high?: string, low?: string, single?: string) => {
    const codes = high === undefined ? [single ?? '0'] : [high, low!];
    const letter = String.fromCharCode(...codes.map((code) => Number.parseInt(code, 16)));
    return /^[\p{L}\p{N}\p{P}\p{S}]$/u.test(letter) && letter > '\u00a0' ? letter : whole;
  });
}
