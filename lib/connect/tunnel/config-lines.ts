import { keywordAliases } from './config-keywords';

/** Splits the lines of an SSH configuration into keywords and arguments. */

export interface Directive {
  /** The keyword as it is written. */
  readonly name: string;
  /** In lower case. */
  readonly keyword: string;
  readonly args: readonly string[];
  /** `file:line` */
  readonly place: string;
}

export const describeDirective = ({ name, place }: Pick<Directive, 'name' | 'place'>): string =>
  `${name} at ${place}`;

export class DirectiveError extends Error {
  constructor(directive: Pick<Directive, 'name' | 'place'>, why: string) {
    super(`${describeDirective(directive)} ${why}`);
  }
}

/** Adds the directive, file and line to an error of `read`. */
export function withDirective<T>(directive: Directive, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof DirectiveError) throw error;
    throw new DirectiveError(directive, `cannot be used: ${(error as Error).message}`);
  }
}

/** Returns null if a quote is not closed. A `#` starts a comment only at the start of a word. */
function splitArguments(text: string): string[] | null {
  const args: string[] = [];
  let word: string | null = null;
  let quote = '';
  for (let at = 0; at < text.length; at += 1) {
    const char = text[at]!;
    if (quote === '' && (char === ' ' || char === '\t')) {
      if (word !== null) args.push(word);
      word = null;
      continue;
    }
    if (word === null && char === '#') break;
    word ??= '';
    if (char === '\\' && (quote === '' ? /['"\\ ]/ : /['"\\]/).test(text[at + 1] ?? '')) word += text[++at];
    else if (char === quote) quote = '';
    else if (quote === '' && (char === '"' || char === "'")) quote = char;
    else word += char;
  }
  if (quote !== '') return null;
  return word === null ? args : [...args, word];
}

/** Returns null for a comment or an empty line. */
export function parseDirective(line: string, place: string): Directive | null {
  const [, written = '', rest = ''] = /^=?\s*([^\s=]*)\s*=?\s*(.*)$/s.exec(line.trim())!;
  if (written === '' || written.startsWith('#')) return null;
  const name = written.replaceAll('"', '').slice(0, 60);
  if (rest === '') throw new DirectiveError({ name, place }, 'has no value');
  const args = splitArguments(rest);
  if (args === null) throw new DirectiveError({ name, place }, 'has a quote that is not closed');
  const keyword = name.toLowerCase();
  return { name, keyword: keywordAliases.get(keyword) ?? keyword, args, place };
}

export const parseDirectives = (file: string, text: string): Directive[] =>
  text.split('\n').flatMap((line, index) => parseDirective(line, `${file}:${index + 1}`) ?? []);
