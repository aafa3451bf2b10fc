import path from 'node:path';
import { entryOffsets, writtenKey } from '@/lib/base/properties';
import { isQuorumKey } from '@/server/quorum/quorum-config';
import { commentHint, typoHints } from '@/server/quorum/typos';

/** Names the mistakes that a zoo.cfg gets when it is copied from a web page. None of this rejects a file. */

type Settings = ReadonlyMap<string, string>;

/** Returns a sentence to follow the error that `key` is not set, or ''. */
export function otherCaseHint(settings: Settings, key: string): string {
  const written = settings.keys().find((one) => one !== key && one.toLowerCase() === key.toLowerCase());
  return written === undefined ? '' : ` Names are case-sensitive: change ${written} to ${key}.`;
}

/** Extends an error that begins with a setting and its value. The parser of server lines adds its own hints. */
export function withTypoHints(fault: string, settings: Settings): string {
  for (const [key, raw] of settings) {
    const value = raw.trim();
    if (!isQuorumKey(key) && fault.startsWith(`${key}=${value}: `)) return `${fault}${typoHints(value)}`;
  }
  return fault;
}

/** Returns a warning if a setting that accepts any text seems to end in a comment, or else null. */
export function commentWarning(settings: Settings, key: string): string | null {
  const value = settings.get(key)?.trim() ?? '';
  return /\s#/.test(value) ? `${key}=${value} seems to end in a comment.${commentHint}` : null;
}

/** Returns a warning if the setting probably names another folder than the intended one, or else null. */
export function folderWarning(settings: Settings, text: string, key: string): string | null {
  const value = settings.get(key)?.trim() ?? '';
  const line = text.split(/\r\n|\n|\r/).findLast((one) => writtenKey(one) === key) ?? '';
  const written = line.slice(entryOffsets(line).valueStart).trim();
  const fact = `${key}=${written} means the folder ${path.resolve(value)}`;
  if (/^[a-z]\\?:[\\/]/i.test(written) && process.platform !== 'win32')
    return `${fact}, because this system has no drive letters. Write a path that begins with /, and move any data there.`;
  // Programs that write such files escape these characters on purpose.
  if (/\\./.test(written.replace(/\\[\\u:=#! ]/g, '')))
    return `${fact}, because \\ is an escape character in this file. Write / instead, and move any data there.`;
  return commentWarning(settings, key);
}
