import fs from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { isatty } from 'node:tty';
import { followLinks } from '@/lib/command/file-names';
import { errors } from '@/lib/command/output';
import { attempt } from '@/server/runtime/proc-files';
import { FolderInUseError } from '@/server/storage/errors';
import { doubtText, inUseText } from './folder-refusal';
import { folderUse } from './folder-use';

/** Protects a data folder from the commands that destroy data. If it may be in use, they need a confirmation. */

/** The flag and the help of each command that calls `guardFolders`. */
export const assumeStoppedOption = [
  '--assume-stopped',
  'continue if it is unknown whether a server uses the folder',
] as const;

/** A script can have a terminal too, as with `ssh -t`, and must not hang. */
const patienceMs = 60_000;

async function confirms(question: string): Promise<boolean> {
  errors.write(question);
  // The terminal stays in its normal mode, so that Ctrl-C remains a signal.
  using lines = createInterface({
    input: process.stdin,
    terminal: false,
    signal: AbortSignal.timeout(patienceMs),
  });
  for await (const line of lines) return /^\s*y(es)?\s*$/i.test(line);
  return false;
}

/** Call this before a destructive change. Neither the flag nor an answer overrides a server that is seen. */
export async function guardFolders(folders: readonly string[], isAssumedStopped: boolean): Promise<void> {
  const use = folderUse(folders);
  if (use.state === 'used') throw new FolderInUseError(inUseText(use.users[0]));
  if (use.state === 'free' || isAssumedStopped) return;
  const doubt = doubtText(use.doubt);
  if (!isatty(0) || !isatty(2))
    throw new FolderInUseError(`${doubt} Make sure that none does, and then add ${assumeStoppedOption[0]}.`);
  if (!(await confirms(`${doubt}\nA running server would lose data. Is it stopped? [y/N] `)))
    throw new FolderInUseError('The command was cancelled. Nothing was changed.');
  // A server may have started while the question was open.
  await guardFolders(folders, true);
}

/**
 * Guards the copy of a log. `out` is null if the copy replaces the log or gets its name with a suffix. Apache's server
 * ignores such a suffix, and would take `log.1.fixed` for one of its logs.
 */
export async function guardLogCopy(
  file: string,
  { out, isInPlace }: { readonly out: string | null; readonly isInPlace: boolean },
  isAssumedStopped: boolean,
): Promise<void> {
  const target = out ?? file;
  const end = followLinks(target);
  const folders = (typeof end === 'string' ? [target, end] : [target])
    .filter((one) => isInPlace || /^(log|snapshot)\./.test(path.basename(one)))
    .map((one) => path.resolve(attempt(() => fs.realpathSync.native(path.dirname(one))) ?? path.dirname(one)))
    // No server reads the files beside its version-2.
    .filter((folder) => !fs.existsSync(path.join(folder, 'version-2')));
  if (folders.length > 0) await guardFolders(folders, isAssumedStopped);
}
