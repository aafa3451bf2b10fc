import { CommandError } from './words';

/** Reads commands as a POSIX shell does. Refuses what only a real shell could work out, such as variables. */

export interface ShellCommand {
  /** The words of each program of a pipeline. */
  readonly programs: readonly (readonly string[])[];
  /** The delimiter of a here-document, and whether the shell expands its text. */
  readonly hereDocument: { readonly delimiter: string; readonly expands: boolean } | null;
  /** The offset after the command and its `&&`, `;` or line break. */
  readonly end: number;
  /** Whether another command may follow on the same line. */
  readonly isJoined: boolean;
}

export class NeedsShell extends CommandError {
  override readonly name = 'NeedsShell';

  constructor(readonly syntax: string) {
    super(`only a shell can evaluate ${syntax}`);
  }
}

const blanks = /(?:[\t ]|\\\n)*(?:#.*)?/y;
const ending = /&&|[;\n]|$/y;
const hereDocumentStart = /<<-?[ \t]*(['"\\]?)(\w+)['"]?/y;
/** Redirections that change nothing but the noise. */
const silencing = /2>(?:&1| *\/dev\/null)/y;
const wordPart = /'([^']*)'|"((?:[^"\\]|\\[^])*)"|\\([^])|([^\t\n '"\\;&|<>()]+)/y;

export function requireNoExpansion(text: string): void {
  const [found] = /\$(?:\{[^}]{0,60}\}?|\w{1,60}|[(@*#?!$-])|`/.exec(text.replace(/\\[^]/g, ' ')) ?? [];
  if (found !== undefined) throw new NeedsShell(found);
}

function valueOf([, single, double, escaped, plain]: RegExpExecArray): string {
  if (single !== undefined) return single;
  if (escaped !== undefined) return escaped === '\n' ? '' : escaped;
  requireNoExpansion(double ?? plain!);
  return plain ?? double!.replace(/\\(?:\n|([$`"\\]))/g, '$1');
}

export function readShellCommand(text: string, from: number): ShellCommand {
  let at = from;
  const take = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = at;
    const found = pattern.exec(text);
    if (found !== null) at = pattern.lastIndex;
    return found;
  };
  const programs: string[][] = [[]];
  let hereDocument: ShellCommand['hereDocument'] = null;
  for (;;) {
    take(blanks);
    const [end] = take(ending) ?? [];
    if (end !== undefined) return { programs, hereDocument, end: at, isJoined: end === '&&' || end === ';' };
    if (take(silencing) !== null) continue;
    const [, quote, delimiter] = take(hereDocumentStart) ?? [];
    if (delimiter !== undefined) hereDocument = { delimiter, expands: quote === '' };
    else if (take(/\|(?!\|)/y) !== null) programs.push([]);
    else {
      const parts: string[] = [];
      if (text.startsWith("$'", at)) throw new NeedsShell("$'…'");
      for (let part = take(wordPart); part !== null; part = take(wordPart)) parts.push(valueOf(part));
      if (/["']/.test(text[at] ?? '')) throw new CommandError(`a quote is left open in: ${text.slice(at)}`);
      if (parts.length === 0) throw new NeedsShell(/^[&|<>]+|^[^]/.exec(text.slice(at, at + 2))![0]);
      programs.at(-1)!.push(parts.join(''));
    }
  }
}
