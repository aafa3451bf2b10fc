import fs from 'node:fs';
import path from 'node:path';
import { isBackup } from '@/lib/data/backup/read';
import { isGzip } from '@/lib/data/backup/text-lines';
import { logMagic, snapshotMagic } from '@/lib/protocol/txn';
import { zxidNone } from '@/lib/protocol/zxid';
import { readZooCfg } from '@/lib/store/files/text-file';
import { findDataFolder } from '@/server/config/data-folder';
import type { DataFile, Folders, SnapshotFile } from '@/server/storage/files';
import { beginsWith, headOf, inflated, isSnappy, isTar, reading } from './data-files';
import { folderSource, logsFor, type WantedPoint } from './folder-source';
import { firstEntryOf } from './logs';
import { placesOf, type GivenFolders } from './places';
import { SourceError, type Source } from './source';

export { headOf };

/** Finds out what a path is. Files are recognised by their content, because people rename them. */

const zooCfgBytesMax = 1 << 20;

export function withCompression(file: DataFile): SnapshotFile {
  const head = headOf(file.path);
  return { ...file, compression: isGzip(head) ? 'gz' : isSnappy(head) ? 'snappy' : 'none' };
}

/** `snapshot.0` says nothing, because it is also a likely name for a download. */
function zxidInName(name: string): bigint {
  const hex = /^snapshot\.([0-9a-f]{1,16})(?:[. ]|$)/i.exec(name)?.[1];
  const zxid = hex === undefined ? 0n : BigInt.asIntN(64, BigInt(`0x${hex}`));
  return zxid > 0n ? zxid : zxidNone;
}

/** Returns null if the file is not a zoo.cfg. */
export function zooCfgText(file: string): string | null {
  try {
    const stat = fs.statSync(file);
    const text = stat.isFile() && stat.size <= zooCfgBytesMax ? readZooCfg(file) : '';
    return findDataFolder(text, 'dataDir') && text;
  } catch {
    return null;
  }
}

function configuredFolders(text: string, logDir: string | undefined): GivenFolders {
  const dataDir = findDataFolder(text, 'dataDir')!.path;
  return { dataDir, dataLogDir: logDir ?? findDataFolder(text, 'dataLogDir')?.path, isConfigured: true };
}

/** The server's folders that `findSource` would read, or `given` itself if it is any other file. */
export function placeOfSource(given: string, { logDir, uploadedAs }: FindOptions): Folders | string {
  if (fs.existsSync(given) && fs.statSync(given).isDirectory())
    return placesOf({ dataDir: given, dataLogDir: logDir });
  const config = uploadedAs === undefined ? zooCfgText(given) : null;
  if (config !== null) return placesOf(configuredFolders(config, logDir));
  return logDir === undefined ? given : placesOf({ dataDir: logDir, dataLogDir: logDir });
}

/** A member that was just synced or built has no log yet, but users who open a folder expect the logs that they name. */
function withLogs(source: Source, { logDir, mayLackLogs = false }: FindOptions): Source {
  if (logDir === undefined || mayLackLogs || source.kind === 'backup' || source.logs.length > 0)
    return source;
  throw new SourceError(`${logDir} has no transaction logs (files named log.*).`);
}

export interface FindOptions {
  /** The folder of the logs, if it is separate. */
  readonly logDir?: string | undefined;
  /** The original name of an uploaded file. Such a file must not lead to others, so it cannot be a zoo.cfg. */
  readonly uploadedAs?: string | undefined;
  /** The point that will be loaded, which decides whether old compressed logs are needed. */
  readonly at?: WantedPoint | undefined;
  readonly mayLackLogs?: boolean | undefined;
}

export async function findSource(given: string, options: FindOptions = {}): Promise<Source> {
  const { logDir, uploadedAs, at } = options;
  const stat = reading(given, () => fs.statSync(given));
  if (stat.isDirectory()) return withLogs(folderSource({ dataDir: given, dataLogDir: logDir }, at), options);
  if (!stat.isFile()) throw new SourceError(`${given} is neither a file nor a folder.`);
  const head = headOf(given);
  const content = isGzip(head) ? inflated(head) : head;
  if (isSnappy(head) || beginsWith(content, snapshotMagic)) {
    const snapshots = [{ path: given, zxid: zxidInName(uploadedAs ?? path.basename(given)) }];
    const logs = logDir === undefined ? [] : logsFor(snapshots[0]!, logDir);
    return withLogs({ kind: 'snapshot', path: given, snapshots, logs }, options);
  }
  if (beginsWith(head, logMagic)) {
    const logs = [{ path: given, zxid: firstEntryOf(given)?.zxid ?? 0n }];
    return { kind: 'folder', path: given, snapshots: [], logs };
  }
  if (await isBackup([content])) return { kind: 'backup', path: given };
  const config = uploadedAs === undefined ? zooCfgText(given) : null;
  if (config !== null) return withLogs(folderSource(configuredFolders(config, logDir), at), options);
  const isArchive = isTar(content) || beginsWith(content, logMagic) || head.toString('latin1', 0, 2) === 'PK';
  const hint = stat.size === 0 ? ' It is empty.' : isArchive ? ' It is an archive: unpack it first.' : '';
  throw new SourceError(
    `${given} is not a ZooKeeper snapshot, a transaction log or a Zoodeck backup.${hint}`,
  );
}
