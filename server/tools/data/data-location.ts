import fs from 'node:fs';
import path from 'node:path';
import { StorageError } from '@/server/storage/errors';
import { listLogs, listSnapshots } from '@/server/storage/blocking';
import type { Folders, SnapshotFile } from '@/server/storage/files';
import { findDataFolder } from '@/server/config/data-folder';
import { readTextFile } from '@/lib/store/files/text-file';

export interface DataLocation extends Folders {
  /** The folder that contains myid. */
  readonly dataDir: string;
}

/** Returns the folder itself if it is a `version-2`, otherwise its `version-2` subfolder. */
function versionFolder(folder: string): string {
  const inner = path.join(folder, 'version-2');
  if (path.basename(path.resolve(folder)) === 'version-2' && !fs.existsSync(inner)) return folder;
  return inner;
}

function existing(folder: string): string {
  if (!fs.existsSync(folder) || !fs.statSync(folder).isDirectory())
    throw new StorageError(`${folder} is not a folder: name a dataDir (it holds version-2), or a zoo.cfg.`);
  return folder;
}

function folderIn(text: string, key: 'dataDir' | 'dataLogDir'): string | undefined {
  const folder = findDataFolder(text, key);
  if (folder === null || folder.rival === null) return folder?.path;
  throw new StorageError(`Both ${folder.path} and ${folder.rival} hold data: name one of them, not zoo.cfg.`);
}

/** `given` is a dataDir, its version-2, or a zoo.cfg. `logGiven` is the dataLogDir, if that is separate. */
export function dataLocationOf(given: string, logGiven?: string): DataLocation {
  if (!fs.existsSync(given)) throw new StorageError(`${given} does not exist.`);
  if (fs.statSync(given).isFile()) {
    const text = readTextFile(given);
    const dataDir = folderIn(text, 'dataDir');
    if (dataDir === undefined) throw new StorageError(`${given} is not a zoo.cfg: it has no dataDir.`);
    return dataLocationOf(dataDir, logGiven ?? folderIn(text, 'dataLogDir'));
  }
  const snapDir = existing(versionFolder(given));
  const logDir = logGiven === undefined ? snapDir : existing(versionFolder(logGiven));
  return { snapDir, logDir, dataDir: path.dirname(path.resolve(snapDir)) };
}

/** Returns the given file, or all logs of the given folder, oldest first. */
export function logFiles(given: string): string[] {
  if (!fs.existsSync(given)) throw new StorageError(`${given} does not exist.`);
  if (fs.statSync(given).isFile()) return [given];
  return listLogs(existing(versionFolder(given))).map((log) => log.path);
}

/** Returns the given file, whatever its name, or the newest snapshot of the given folder. */
export function snapshotFile(given: string): SnapshotFile {
  if (!fs.existsSync(given)) throw new StorageError(`${given} does not exist.`);
  if (fs.statSync(given).isFile()) {
    const named = /^snapshot\.([0-9a-f]{1,16})/i.exec(path.basename(given));
    const suffix = /\.(gz|snappy)$/i.exec(given)?.[1]?.toLowerCase();
    return {
      path: given,
      zxid: named === null ? -1n : BigInt.asIntN(64, BigInt(`0x${named[1]}`)),
      compression: suffix === 'gz' || suffix === 'snappy' ? suffix : 'none',
    };
  }
  const newest = listSnapshots(existing(versionFolder(given))).at(-1);
  if (newest === undefined) throw new StorageError(`${given} holds no snapshot.`);
  return newest;
}
