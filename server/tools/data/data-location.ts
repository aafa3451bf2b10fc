import fs from 'node:fs';
import path from 'node:path';
import { StorageError } from '@/server/storage/errors';
import { listLogs, listSnapshots } from '@/server/storage/blocking';
import type { Folders, SnapshotFile } from '@/server/storage/files';
import { findDataFolder } from '@/server/config/data-folder';
import { isStream } from '@/lib/command/file-names';
import { inputNameOf, readInputText, withInput, type InputFile } from '@/lib/command/input-file';
import { zooCfgText } from '@/lib/store/files/text-file';
import { withCompression } from '@/server/source/find';
import { holdData } from './hold-data';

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

/** Throws if this user may not look, which must not be taken for a missing file. */
const statOrNone = (file: string): fs.Stats | undefined => fs.statSync(file, { throwIfNoEntry: false });

function existing(folder: string): string {
  if (statOrNone(folder)?.isDirectory() !== true)
    throw new StorageError(`${folder} is not a folder: name a dataDir (it holds version-2), or a zoo.cfg.`);
  return folder;
}

function isFile(given: string): boolean {
  if (isStream(given)) return true;
  const stat = statOrNone(given);
  if (stat === undefined) throw new StorageError(`${given} does not exist.`);
  return stat.isFile();
}

function folderIn(text: string, key: 'dataDir' | 'dataLogDir'): string | undefined {
  const folder = findDataFolder(text, key);
  if (folder === null || folder.rival === null) return folder?.path;
  throw new StorageError(`Both ${folder.path} and ${folder.rival} hold data: name one of them, not zoo.cfg.`);
}

/** `given` is a dataDir, its version-2, or a zoo.cfg. `logGiven` is the dataLogDir, if that is separate. */
export function dataLocationOf(given: string, logGiven?: string): DataLocation {
  if (isFile(given)) {
    const text = readInputText(given, zooCfgText);
    const dataDir = folderIn(text, 'dataDir');
    if (dataDir === undefined)
      throw new StorageError(`${inputNameOf(given)} is not a zoo.cfg: it has no dataDir.`);
    return dataLocationOf(dataDir, logGiven ?? folderIn(text, 'dataLogDir'));
  }
  const snapDir = existing(versionFolder(given));
  const logDir = logGiven === undefined ? snapDir : existing(versionFolder(logGiven));
  return { snapDir, logDir, dataDir: path.dirname(path.resolve(snapDir)) };
}

/** Passes a log, a snapshot or a folder to a reader that only prints, and holds it meanwhile. */
export async function withPrinted<Result>(
  given: string,
  use: (input: InputFile) => Result | Promise<Result>,
): Promise<Result> {
  const folder = versionFolder(given);
  using _held = await holdData(fs.existsSync(folder) ? { snapDir: folder, logDir: folder } : given);
  return await withInput(given, use, { isBlocking: true });
}

/** Returns the given file, or all logs of the given folder, oldest first. */
export function logFiles(given: string): string[] {
  if (isFile(given)) return [given];
  const logs = listLogs(existing(versionFolder(given))).map((log) => log.path);
  if (logs.length > 0) return logs;
  throw new StorageError(
    `${given} holds no transaction log. If the server has a dataLogDir, name that folder.`,
  );
}

/** Returns the given file, whatever its name, or the newest snapshot of the given folder. */
export function snapshotFile(given: string): SnapshotFile {
  if (isFile(given)) {
    const named = /^snapshot\.([0-9a-f]{1,16})/i.exec(path.basename(given));
    const suffix = /\.(gz|snappy)$/i.exec(given)?.[1]?.toLowerCase();
    const file = { path: given, zxid: named === null ? -1n : BigInt.asIntN(64, BigInt(`0x${named[1]}`)) };
    return suffix === 'gz' || suffix === 'snappy' ? { ...file, compression: suffix } : withCompression(file);
  }
  const newest = listSnapshots(existing(versionFolder(given))).at(-1);
  if (newest === undefined) throw new StorageError(`${given} holds no snapshot.`);
  return newest;
}

/** A check of nothing must not pass. */
export function withData(location: DataLocation): DataLocation {
  const { snapDir, logDir } = location;
  if (listSnapshots(snapDir).length + listLogs(logDir).length > 0) return location;
  throw new StorageError(
    `${snapDir} holds no snapshot, and ${logDir === snapDir ? '' : `${logDir} `}no transaction log.`,
  );
}
