/**
 * In order: double-quoted with escapes, double-quoted literally, single-quoted, and unquoted with literal quotes. As in
 * Java, only ASCII white space (`[\t-\r ]`) separates words. A no-break space can be part of a znode's name.
 */
const wordForms = [
  /"((?:[^"\\]|\\[^])*)"(?![^\t-\r ])/y,
  /"([^"]*)"(?![^\t-\r ])/y,
  /'([^']*)'(?![^\t-\r ])/y,
  /([^"'\t-\r ][^\t-\r ]*)/y,
];
const wordStart = /[^\t-\r ]|$/;

/** Like `trim`, but keeps the spaces that belong to a word. */
export function trimLine(line: string): string {
  let end = line.length;
  while (end > 0 && /[\t-\r ]/.test(line[end - 1]!)) end -= 1;
  return line.slice(line.search(wordStart), end);
}

/**
 * Splits at white space. As in Apache's shell, quotes are only special at the start of a word, so `{"a":1}` needs none.
 * Double quotes also allow escapes: `"{\"a\": 1}"`. Throws if a quote is not closed.
 */
export function splitWords(line: string): string[] {
  return [...wordsIn(line)].map(({ word }) => word);
}

export function* wordsIn(line: string, start = 0): Generator<{ word: string; from: number; to: number }> {
  let at = start + line.slice(start).search(wordStart);
  while (at < line.length) {
    const from = at;
    let word: string | undefined;
    for (const form of wordForms) {
      form.lastIndex = at;
      word = form.exec(line)?.[1];
      if (word === undefined) continue;
      // Backslashes are literal unless the word has an escaped quote, because Windows paths and patterns contain them.
      if (form === wordForms[0] && word.includes('\\"')) word = word.replace(/\\(["\\])/g, '$1');
      at = form.lastIndex;
      break;
    }
    if (word === undefined)
      throw new CommandError(`a quote is left open, or no blank follows it, in: ${line.slice(at)}`);
    yield { word, from, to: at };
    at += line.slice(at).search(wordStart);
  }
}

/** An invalid command. The message is shown to the user. */
export class CommandError extends Error {
  override readonly name: string = 'CommandError';
}

export class CommandNotFound extends CommandError {
  override readonly name = 'CommandNotFound';
}

export interface Arguments {
  readonly flags: ReadonlySet<string>;
  /** Value of `-v`. */
  readonly version: number;
  /** The values of the options listed in `valued`. */
  readonly values: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/**
 * Parses `-s`, `-e`, `-se` and `-v 3` before and between the operands. `allowed` lists the flag letters, and `valued`
 * the options that take a value. A word after `--`, or without a leading `-`, is an operand.
 */
export function readArguments(
  words: readonly string[],
  allowed: string,
  usage: string,
  valued: readonly string[] = [],
): Arguments {
  const flags = new Set<string>();
  const values = new Map<string, string>();
  const operands: string[] = [];
  let version = -1;
  for (let index = 0; index < words.length; index += 1) {
    const word = words[index]!;
    if (word === '--') {
      for (const operand of words.slice(index + 1)) operands.push(operand);
      break;
    }
    if (!/^-[A-Za-z]+$/.test(word)) {
      operands.push(word);
    } else if (valued.includes(word.slice(1))) {
      index += 1;
      const value = words[index];
      if (value === undefined) throw new CommandError(`${word} needs a value. Usage: ${usage}`);
      values.set(word.slice(1), value);
    } else if (word === '-v' && allowed.includes('v')) {
      index += 1;
      if (!/^-?\d{1,10}$/.test(words[index] ?? ''))
        throw new CommandError(`-v needs a version. Usage: ${usage}`);
      version = Number(words[index]);
    } else {
      for (const letter of word.slice(1)) {
        if (letter === 'v' || !allowed.includes(letter))
          throw new CommandError(`no option -${letter}. Usage: ${usage}`);
        flags.add(letter);
      }
    }
  }
  return { flags, version, values, operands };
}
