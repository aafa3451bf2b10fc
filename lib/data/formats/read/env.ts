import { lineEndOf, mapOf, noChildren, type Documents, type Field } from '../field';

/** A `.env` file, as Docker Compose and python-dotenv read it. References such as `${HOST}` are not expanded. Pure. */

const value = String.raw`"[^"\\]*(?:\\[^][^"\\]*)*"(?=[ \t]*(?:#|[\r\n]|$))|'[^']*'(?=[ \t]*(?:#|[\r\n]|$))|\S+(?:[ \t]+[^\s#]\S*)*`;
const line = new RegExp(
  String.raw`(export[ \t]+)?([\w.-]+)[ \t]*=(?:(?=[ \t]+#)|[ \t]*)(${value})?[^\r\n]*|\S[^\r\n]*`,
  'dg',
);

const named: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

export const envQuoteOf = (source: string): string | undefined => /^(["'])[^]*\1$/.exec(source)?.[1];

/** Only double quotes have escapes. */
function textOf(source: string): string {
  const quote = envQuoteOf(source);
  if (quote !== '"') return quote === undefined ? source : source.slice(1, -1);
  return source.slice(1, -1).replace(/\\([\\'"abfnrtv])/g, (_, letter: string) => named[letter] ?? letter);
}

/** Other lines are ignored, as programs do. A name can repeat. */
export function envEntries(source: string): Field[] {
  const entries: Field[] = [];
  for (const { 0: whole, 2: name, 3: stored = '', index, indices } of source.matchAll(line)) {
    if (name === undefined) continue;
    const [start, keyEnd] = indices![2]!;
    const afterSign = index + whole.indexOf('=') + 1;
    const span = indices![3] ?? [afterSign, afterSign];
    entries.push({
      name,
      id: name,
      kind: 'scalar',
      meaning: stored,
      text: textOf(stored),
      children: noChildren,
      entry: [start, span[1]],
      keyEnd,
      value: span,
    });
  }
  return entries;
}

export function readEnv(source: string): Documents {
  const entries = envEntries(source);
  const start = entries.at(-1)?.entry![0] ?? 0;
  const prefix = /\bexport[ \t]+$/.test(source.slice(Math.max(0, start - 20), start)) ? 'export ' : '';
  return { dialect: '.env', documents: [mapOf(entries, lineEndOf(source) + prefix)] };
}
