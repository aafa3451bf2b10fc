/** Recognizes JSON, also with the comments and trailing commas that some programs accept. Pure. */

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

export interface StrictJson {
  /** It has the length and the lines of the source. */
  readonly text: string;
  readonly extras: readonly ('comments' | 'trailing commas')[];
}

const string = String.raw`"[^"\\\r\n]*(?:\\.[^"\\\r\n]*)*"?`;
const comment = new RegExp(String.raw`${string}|(\/\/[^\r\n]*|\/\*[^]*?\*\/)|\/\*[^]*`, 'g');
const trailingComma = new RegExp(String.raw`${string}|[[{]\s*,|(,)(?=\s*[\]}])`, 'g');

const blanked = (text: string, pattern: RegExp): string =>
  text.replace(pattern, (whole, extra?: string) => extra?.replace(/[^\r\n]/g, ' ') ?? whole);

export function withoutJsonExtras(source: string): StrictJson {
  const bare = blanked(source, comment);
  const text = blanked(bare, trailingComma);
  return {
    text,
    extras: [
      ...(bare === source ? [] : (['comments'] as const)),
      ...(text === bare ? [] : (['trailing commas'] as const)),
    ],
  };
}
