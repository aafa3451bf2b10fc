import fs from 'node:fs';
import path from 'node:path';
import { hasNamesOf, namesIn, type FoundFile } from './data-files';
import { SourceError } from './source';

/** Finds the folders that a server reads, and those near them in which its files end up by mistake. */

export interface GivenFolders {
  readonly dataDir: string;
  readonly dataLogDir?: string | undefined;
  /** They come from a zoo.cfg, so they are not copies, and no dataLogDir was left out. */
  readonly isConfigured?: boolean | undefined;
}

export interface Places {
  readonly snapDir: string;
  /** The same text as `snapDir` if it is the same folder. */
  readonly logDir: string;
  /** No server reads these. `adjacent` ones are exactly one level too high or too deep. */
  readonly adjacent: readonly string[];
  readonly nearby: readonly string[];
}

const versionName = 'version-2';
const inner = (folder: string): string => path.join(folder, versionName);
const realOf = (folder: string): string =>
  fs.existsSync(folder) ? fs.realpathSync(folder) : path.resolve(folder);
const isVersionFolder = (folder: string): boolean => path.basename(path.resolve(folder)) === versionName;

/** Returns null if the folder has no readable myid. */
export function myidIn(folder: string): string | null {
  try {
    return fs.readFileSync(path.join(folder, 'myid'), 'utf8').trim();
  } catch {
    return null;
  }
}

/** The `version-2` of each subfolder, except those of other members and those that were moved aside. */
function foldersBelow(top: string, myid: string | null = null): string[] {
  return namesIn(top)
    .filter((name) => !name.startsWith(versionName) && fs.existsSync(inner(path.join(top, name))))
    .map((name) => path.join(top, name))
    .filter((folder) => myid === null || (myidIn(folder) ?? myid) === myid)
    .map(inner);
}

function onlyFolderWith(top: string, kind: FoundFile['kind']): string | undefined {
  const found = foldersBelow(top).filter((folder) => hasNamesOf(folder, kind));
  if (found.length <= 1) return found[0];
  const names = found.slice(0, 5).map((folder) => path.dirname(folder));
  const what = kind === 'log' ? 'transaction logs' : 'snapshots';
  throw new SourceError(`${top} has ${what} in several folders. Name one of them: ${names.join(', ')}.`);
}

/** Anything else is a copy of a `version-2`, or a folder above the dataDir, such as a volume or a recorder's. */
const isDataDir = (top: string): boolean =>
  fs.existsSync(path.join(top, 'myid')) || (!isVersionFolder(top) && fs.existsSync(inner(top)));

function folderWith(top: string, kind: FoundFile['kind']): string | undefined {
  return hasNamesOf(top, kind) ? top : onlyFolderWith(top, kind);
}

interface Side {
  readonly folder: string;
  readonly adjacent: readonly string[];
  readonly nearby: readonly string[];
}

function sideOf(top: string, kinds: readonly FoundFile['kind'][], isServers: boolean): Side {
  if (isServers) {
    const folder = inner(top);
    const nearby = [top, folder].flatMap((one) => foldersBelow(one, myidIn(top)));
    return { folder, adjacent: [top, inner(folder)], nearby };
  }
  if (!isVersionFolder(top)) {
    const folder = kinds.reduce<string | undefined>(
      (found, kind) => found ?? folderWith(top, kind),
      undefined,
    );
    return { folder: folder ?? inner(top), adjacent: [], nearby: [] };
  }
  // Users choose between two sets of files by naming the version-2 of one.
  const hasOwn = kinds.some((kind) => hasNamesOf(top, kind));
  return { folder: top, adjacent: hasOwn ? [] : [inner(top)], nearby: [] };
}

/** Without --log-dir, a folder next to the snapshots that has nothing but logs is taken for the dataLogDir. */
function guessedLogDir(top: string, { folder }: Side): string {
  if (isVersionFolder(top) || hasNamesOf(folder, 'log')) return folder;
  const found = foldersBelow(top).filter((one) => hasNamesOf(one, 'log') && !hasNamesOf(one, 'snapshot'));
  return found.length === 1 ? found[0]! : folder;
}

export function placesOf({ dataDir, dataLogDir, isConfigured = false }: GivenFolders): Places {
  const data = sideOf(dataDir, ['snapshot', 'log'], isConfigured || isDataDir(dataDir));
  const isTooHigh = data.adjacent.includes(dataDir) && hasNamesOf(dataDir, 'snapshot');
  const logs =
    dataLogDir === undefined
      ? { folder: isConfigured ? data.folder : guessedLogDir(dataDir, data), adjacent: [], nearby: [] }
      : sideOf(
          dataLogDir,
          ['log', 'snapshot'],
          isConfigured || isDataDir(dataLogDir) || (isTooHigh && !isVersionFolder(dataLogDir)),
        );
  const seen = new Set([data.folder, logs.folder].map(realOf));
  const isApart = seen.size > 1;
  const isNew = (folder: string): boolean => seen.size < seen.add(realOf(folder)).size;
  return {
    snapDir: data.folder,
    logDir: isApart ? logs.folder : data.folder,
    adjacent: [...data.adjacent, ...logs.adjacent].filter(isNew),
    nearby: [...data.nearby, ...logs.nearby].filter(isNew),
  };
}
