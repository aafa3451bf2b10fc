import fs from 'node:fs';
import path from 'node:path';
import { mountsAbove, mountTable, networkTypeOf } from '@/lib/launch/network-folder';
import { attempt, hidesOtherUsers, isInContainer, namesIn } from '@/server/runtime/proc-files';
import { isOpenOnWindows } from '@/server/runtime/windows-processes';
import { logsAmong } from '@/server/storage/files';

/** Finds the reasons why a server could use a folder without appearing among the processes. */

/** Returns the status of the files that a server writes into a `version-2`. */
export const serverFilesIn = (folder: string): fs.Stats[] =>
  namesIn(folder)
    .filter((name) => /^(log\.|snapshot\.|(accepted|current)Epoch$)/.test(name))
    .flatMap((name) => attempt(() => fs.statSync(path.join(folder, name))) ?? []);

/** A container has its own root and tmpfs. But if its /proc only covers another one, it uses the host's files. */
function isSharedWithHost(folder: string, mounts: string): boolean {
  const { point = '/', type = '' } = mountsAbove(folder, mounts).at(-1) ?? {};
  const procMounts = mountsAbove('/proc', mounts).filter((mount) => mount.point === '/proc');
  return (point !== '/' && type !== 'tmpfs') || procMounts.length > 1;
}

/** Returns a sentence without its period, or null. A folder without data has nothing to lose. */
export function blindSpotOf(folder: string, hasProcessList: boolean): string | null {
  const files = serverFilesIn(folder);
  if (files.length === 0) return null;
  const log = logsAmong(folder, namesIn(folder)).at(-1)?.path;
  if (log !== undefined && isOpenOnWindows(log)) return `a program has ${log} open`;
  if (!hasProcessList) return 'the processes of this machine cannot be listed';
  const real = fs.realpathSync.native(folder);
  const mounts = attempt(mountTable) ?? '';
  const network = networkTypeOf(real, mounts);
  if (network !== null) return `it is on a network file system (${network}), which other machines can use`;
  if (isInContainer() && isSharedWithHost(real, mounts))
    return 'it is on a volume, and this container cannot see the processes outside of it';
  if (hidesOtherUsers() && files.some(({ uid }) => uid !== process.geteuid?.()))
    return "it has another user's files, and this system hides that user's processes";
  return null;
}
