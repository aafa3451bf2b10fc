import { processTable } from '@/server/runtime/processes';
import { FolderInUseError } from '@/server/storage/errors';
import { folderUse, usersOf, type Doubt, type FolderUser } from './folder-use';
import { describeServer, howToKill, howToStop } from './running-servers';

/** The refusals of a data folder that is in use. They ask nothing. */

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
