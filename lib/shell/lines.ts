import { shellLine } from '@/lib/base/shell-line';
import type { Command, CommandName } from './grammar';
import { readRunbook } from './runbook';

/** Formats commands as lines for the console's terminal, or for a POSIX shell that runs Apache's zkCli.sh. */

export type CommandWords = readonly string[];

/** Quotes a word for `splitWords`. */
export function quoted(word: string): string {
  if (word !== '#' && /^[^"'\s]\S*$/.test(word)) return word;
  if (!word.includes("'")) return `'${word}'`;
  return `"${word.includes('"') ? word.replace(/["\\]/g, '\\$&') : word}"`;
}

/** Returns null if the lines would not parse back. zkCli cannot always quote a word that ends in a backslash. */
export function terminalLines(all: readonly CommandWords[]): string | null {
  const text = all.map((words) => words.map(quoted).join(' ')).join('\n');
  try {
    return JSON.stringify(readRunbook(text).lines.map(({ words }) => words)) === JSON.stringify(all)
      ? text
      : null;
  } catch {
    return null;
  }
}

export interface Connection {
  readonly members: readonly string[];
  readonly chroot: string;
}

/** A failed command stops the rest, so that a move does not delete what it could not copy. */
export function zkCliLines({ members, chroot }: Connection, all: readonly CommandWords[]): string {
  return all
    .map((words) => shellLine(['zkCli.sh', '-server', members.join(',') + chroot, ...words]))
    .join(' &&\n');
}

/** Adds `--` if an operand starts with a dash, which would otherwise be read as an option. */
export function wordsOf(name: CommandName, options: CommandWords, operands: CommandWords): CommandWords {
  return [name, ...options, ...(operands.some((word) => word.startsWith('-')) ? ['--'] : []), ...operands];
}

/** The index of the operand that ZooKeeper 3.4 used instead of an option. */
const legacyOperandIndex: Readonly<Partial<Record<CommandName, number>>> = {
  ls: 1,
  get: 1,
  stat: 1,
  delete: 1,
  set: 2,
};

/** Converts a command to the current syntax of Apache's shell, which takes only one quota limit per command. */
export function apacheWords({ name, given }: Command): CommandWords[] {
  const operands = given.operands.slice(0, legacyOperandIndex[name]);
  const old = given.operands[operands.length];
  const hasVersion = name === 'set' || name === 'delete';
  const version = (hasVersion ? old : undefined) ?? String(given.version);
  const flags = new Set([...given.flags, ...(old === undefined || hasVersion ? [] : ['w'])]);
  const options = [
    ...[...flags].map((letter) => [`-${letter}`]),
    ...[...given.values].map(([option, value]) => [`-${option}`, value]),
    ...(version === '-1' ? [] : [['-v', version]]),
  ];
  const parts = name.endsWith('quota') && options.length > 1 ? options : [options.flat()];
  return parts.map((part) => wordsOf(name, part, operands));
}

/** zkCli has no four-letter words. */
export function netcatLine(word: string, member: string): string {
  const at = member.lastIndexOf(':');
  return `${shellLine(['echo', word])} | ${shellLine(['nc', member.slice(0, at).replace(/[[\]]/g, ''), member.slice(at + 1)])}`;
}
