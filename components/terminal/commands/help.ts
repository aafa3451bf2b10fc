import { offeredWords, type FourLetterWord } from '@/lib/api/four-letter-words';
import { commands } from '@/lib/shell/grammar';

/** Unsupported commands: they would change the session that all users share. */
export const sessionCommands: readonly string[] = ['addauth', 'connect', 'close', 'quit', 'exit'];

export const isOfferedWord = (name: string | undefined): name is FourLetterWord =>
  offeredWords.some((word) => word === name);

export const usages: ReadonlyMap<string, string> = new Map([
  ...[...commands]
    .filter(([name]) => !sessionCommands.includes(name))
    .map(([name, { usage }]) => [name, usage] as const),
  ['addWatch', '[-m PERSISTENT|PERSISTENT_RECURSIVE] path'],
  ['reconfig', '[-s] [-v version] [-add id=host:port1:port2;port3,…] [-remove id,…]'],
  ['printwatches', 'on|off'],
  ['history', ''],
  ['redo', 'cmdno'],
  ['clear', ''],
  ['help', '[command]'],
]);
