/** From a line to its words, and from the words of a command to its options and operands. */

/** In double quotes, with \" for a quote; as it stands in double or single ones; without quotes, where one in it is text. */
const wordForms = [/"((?:[^"\\]|\\[^])*)"(?!\S)/y, /"([^"]*)"(?!\S)/y, /'([^']*)'(?!\S)/y, /([^"'\s]\S*)/y];

/**
 * Splits at blanks; what begins with a quote ends at the next, as in Apache's shell, so that `{"a":1}` needs none. JSON in double
 * quotes may be written as for a system's shell: `"{\"a\": 1}"`. Throws where a quote is left open.
 */
export function splitWords(line: string): string[] {
  return [...wordsIn(line)].map(({ word }) => word);
}

/** The commands of a text of several lines. A line break within quotes is part of its word. */
export function splitLines(text: string): string[] {
  const lines: { from: number; to: number }[] = [];
  for (const { from, to } of wordsIn(text)) {
    const last = lines.at(-1);
    if (last === undefined || text.slice(last.to, from).includes('\n')) lines.push({ from, to });
    else last.to = to;
  }
  return lines.map(({ from, to }) => text.slice(from, to));
}

export function* wordsIn(line: string): Generator<{ word: string; from: number; to: number }> {
  let at = line.search(/\S|$/);
  while (at < line.length) {
    const from = at;
    let word: string | undefined;
    for (const form of wordForms) {
      form.lastIndex = at;
      word = form.exec(line)?.[1];
      if (word === undefined) continue;
      // A backslash is text unless one stands before a quote: Windows' paths and patterns have them.
      if (form === wordForms[0] && word.includes('\\"')) word = word.replace(/\\(["\\])/g, '$1');
      at = form.lastIndex;
      break;
    }
    if (word === undefined)
      throw new CommandError(`a quote is left open, or no blank follows it, in: ${line.slice(at)}`);
    yield { word, from, to: at };
    at += line.slice(at).search(/\S|$/);
  }
}

/** What the user asked for cannot be done as it stands; the message is for them. */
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
  /** Values of the options that are words of their own. */
  readonly values: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/**
 * Reads `-s`, `-e`, `-se` and `-v 3` before and between the operands; `allowed` lists the letters. A word after `--`, or
 * one that does not begin with `-`, is an operand. `valued` lists the options that are words and take a value.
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
      operands.push(...words.slice(index + 1));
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
