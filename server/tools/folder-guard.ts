import fs from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { isatty } from 'node:tty';
import { errors } from '@/lib/command/output';
import { attempt } from '@/server/runtime/proc-files';
import { processTable } from '@/server/runtime/processes';
import { FolderInUseError } from '@/server/storage/errors';
import { folderUse, usersOf, type Doubt, type FolderUser } from './folder-use';
import { describeServer, howToKill, howToStop } from './running-servers';

/** The refusals of everything that changes a data folder. */

/** The flag and the help of each command that calls `guardFolders`. */
export const assumeStoppedOption = [
  '--assume-stopped',
  'continue if it is unknown whether a server uses the folder',
] as const;

/** A script can have a terminal too, as with `ssh -t`, and must not hang. */
const patienceMs = 60_000;
/** Servers that start within this time may each see the other, so the lock decides between them. */
const sameStartMs = 3_000;

/** Names the user of the folder, and says how to stop it. */
export function inUseText({ folder, pid, server, sign }: FolderUser): string {
  const opening = `${folder} is in use by another running server`;
  if (server !== null) return `${opening}: ${describeServer(server)}. ${howToStop(server, process.env)}`;
  if (pid === null) return `${opening}, which is outside of this container. Stop it there.`;
  return sign === 'lock'
    ? `${folder} is in use by a command that changes it (process ${pid}). Wait until it has finished.`
    : `${opening}: process ${pid} writes to its log. ${howToKill(pid)}`;
}

export const doubtText = ({ folder, reason }: Doubt): string =>
  `It is unknown whether a server uses ${folder}, because ${reason}.`;

/** Returns null unless a server is seen. This alone suffices for changes that delete nothing. */
export function refusalFor(folders: readonly string[]): string | null {
  const [user] = usersOf(folderUse(folders));
  return user === undefined ? null : inUseText(user);
}

/** A doubt does not stop a server, because a restarted container must start. */
export function refuseStartInUse(folders: readonly string[], warn: (sentence: string) => void): void {
  const table = processTable();
  const isRival = ({ server, sign }: FolderUser): boolean =>
    sign === 'settings' &&
    server !== null &&
    server.kind !== 'apache' &&
    (table.detailsOf(server.pid).startedMs ?? Infinity) > performance.timeOrigin - sameStartMs;
  const use = folderUse(folders, table);
  const user = usersOf(use).find((one) => !isRival(one));
  if (user !== undefined) throw new FolderInUseError(inUseText(user));
  if (use.state === 'unknown' && typeof use.doubt.about === 'number') warn(doubtText(use.doubt));
}

async function confirms(question: string): Promise<boolean> {
  errors.write(question);
  // The terminal stays in its normal mode, so that Ctrl-C remains a signal.
  const lines = createInterface({
    input: process.stdin,
    terminal: false,
    signal: AbortSignal.timeout(patienceMs),
  });
  try {
    for await (const line of lines) return /^\s*y(es)?\s*$/i.test(line);
    return false;
  } finally {
    lines.close();
  }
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
  if (!isInPlace && !/^(log|snapshot)\./.test(path.basename(target))) return;
  const linked = isInPlace ? (attempt(() => fs.realpathSync(file)) ?? file) : target;
  const folders = [target, linked]
    .map((one) => path.resolve(attempt(() => fs.realpathSync.native(path.dirname(one))) ?? path.dirname(one)))
    // No server reads the files beside its version-2.
    .filter((folder) => !fs.existsSync(path.join(folder, 'version-2')));
  await guardFolders(folders, isAssumedStopped);
}
