import fs from 'node:fs';
import path from 'node:path';
import { isGzip } from '@/lib/data/backup/text-lines';
import { fileHeaderBytes, logsAfter, txnHeaderBytes } from '@/lib/protocol/txn';
import { statOf } from '@/server/storage/blocking';
import { entryHeadBytes } from '@/server/storage/log-format';
import { byZxid, dataFilesIn, headOf, inflated, isLoadable, type FoundFile } from './data-files';
import { searchLog } from './log-search';
import { myidIn, placesOf, type GivenFolders, type Places } from './places';

/** Decides which files are a member's data, wherever they are and whatever their names. It never mixes two histories. */

export interface Layout extends Pick<Places, 'snapDir' | 'logDir'> {
  /** Oldest first. */
  readonly snapshots: readonly FoundFile[];
  readonly logs: readonly FoundFile[];
  /** Files in the server's two folders that add nothing, such as copies. */
  readonly spare: readonly FoundFile[];
  /** Files that belong to another history than the one in place. `rival` is left out of the lists above. */
  readonly conflicts: readonly { readonly rival: string; readonly kept: string }[];
  /** Folders that no server reads, and that have a set of files of their own. */
  readonly otherSets: readonly { readonly folder: string; readonly isLater: boolean }[];
}

type Folders = Pick<Places, 'snapDir' | 'logDir'>;

export const folderOf = ({ path: file }: FoundFile): string => path.dirname(file);
export const homeOf = ({ kind }: FoundFile, { snapDir, logDir }: Folders): string =>
  kind === 'log' ? logDir : snapDir;
export const isAtHome = (file: FoundFile, folders: Folders): boolean =>
  path.relative(folderOf(file), homeOf(file, folders)) === '';
export const isInPlace = (file: FoundFile, folders: Folders): boolean =>
  file.isRegular && isAtHome(file, folders);

const ofKind = (files: readonly FoundFile[], kind: FoundFile['kind']): FoundFile[] =>
  files.filter((file) => file.kind === kind).sort(byZxid);

/** Every server writes snapshot.0 when it starts empty. */
const hasData = ({ zxid, format }: FoundFile): boolean => zxid !== 0n && format !== 'blank';

const sizeOf = (file: FoundFile): number => statOf(file.path).size;

/** The session, zxid and time of a log's first transaction. Null if it has none, or cannot be read as it is. */
function firstHeader(log: FoundFile): Buffer | null {
  const head = headOf(log.path);
  const content = log.format === 'plain' ? head : isGzip(head) && log.format === 'gz' ? inflated(head) : null;
  const header = content?.subarray(fileHeaderBytes + entryHeadBytes).subarray(0, txnHeaderBytes);
  return header?.length === txnHeaderBytes && header.some((byte) => byte !== 0) ? header : null;
}

function lastZxidOf(file: FoundFile): bigint {
  let last = file.kind === 'log' ? file.zxid - 1n : file.zxid;
  if (file.kind === 'log' && isLoadable(file))
    searchLog(file.path, 0, (_, zxid) => void (last = zxid > last ? zxid : last));
  return last;
}

function endOf(files: readonly FoundFile[]): bigint {
  const newest = [ofKind(files, 'snapshot').at(-1), ofKind(files, 'log').at(-1)];
  return newest.map((file) => (file ? lastZxidOf(file) : 0n)).reduce((a, b) => (a > b ? a : b));
}

/** Whether `log` has another transaction under the zxid with which `later` begins. */
function contradicts(log: FoundFile, later: FoundFile): boolean {
  const first = firstHeader(later);
  if (first === null) return false;
  if (log.zxid === later.zxid) return firstHeader(log)?.equals(first) === false;
  let differs = false;
  if (isLoadable(log))
    searchLog(log.path, 0, (payload, zxid) => {
      if (zxid === later.zxid) differs = !payload.subarray(0, txnHeaderBytes).equals(first);
    });
  return differs;
}

/** gzip ends a file with the size of its content, modulo 4 GiB. */
function gzipContentBytes(file: FoundFile): number {
  const tail = Buffer.alloc(4);
  const fd = fs.openSync(file.path, 'r');
  fs.readSync(fd, tail, 0, 4, Math.max(sizeOf(file) - 4, 0));
  fs.closeSync(fd);
  return tail.readUInt32LE();
}

/** An interrupted cp or gunzip leaves a shorter file under the right name. */
function hasMore(copy: FoundFile, than: FoundFile, next: FoundFile | undefined): boolean {
  if (than.format !== 'plain') return isLoadable(copy) && !isLoadable(than);
  if (copy.kind === 'snapshot')
    return copy.format === 'plain' ? sizeOf(copy) > sizeOf(than) : sizeOf(than) === 0;
  const last = lastZxidOf(than);
  if (next !== undefined && next.zxid <= last + 1n) return false;
  if (copy.format === 'plain') return lastZxidOf(copy) > last;
  if (copy.format !== 'gz') return last < than.zxid;
  // After an interrupted gzip, the size at the end is arbitrary, but the original is whole.
  return last < than.zxid || (isCutOff(than) && gzipContentBytes(copy) > sizeOf(than));
}

function isCutOff(log: FoundFile): boolean {
  let end = fileHeaderBytes;
  return searchLog(log.path, 0, (_payload, _zxid, offset) => void (end = offset)) > end;
}

/** The logs that the state after the newest snapshot needs. */
function neededLogs(files: readonly FoundFile[]): FoundFile[] {
  return logsAfter(ofKind(files, 'log'), ofKind(files, 'snapshot').at(-1)?.zxid ?? 0n);
}

/** A prefix is the usual way to hide a bad file from Apache, so such a file counts only if it is the newest. */
function candidatesAmong(files: readonly FoundFile[]): FoundFile[] {
  const usable = files.filter(({ format }) => format !== 'blank');
  const named = usable.filter(({ hasPrefix }) => !hasPrefix);
  const isMissed = (file: FoundFile): boolean =>
    named.every(({ kind, zxid }) => zxid < file.zxid || (kind === 'log' && file.kind === 'snapshot'));
  return usable.filter((file) => !file.hasPrefix || isMissed(file));
}

/** Returns the outer folders whose files complete those that the server has. */
function completing(own: readonly FoundFile[], outer: Map<string, FoundFile[]>, places: Places): string[] {
  const kindsOf = (files: readonly FoundFile[]) => new Set(files.filter(hasData).map(({ kind }) => kind));
  const present = kindsOf(own);
  const fitting = [...outer].filter(([folder, files]) => {
    if ([...kindsOf(files)].every((kind) => !present.has(kind))) return true;
    const hasOnlyLogs = places.adjacent.includes(folder) && !kindsOf(files).has('snapshot');
    return hasOnlyLogs && neededLogs([...own, ...files]).some((log) => files.includes(log));
  });
  const offered = fitting.flatMap(([, files]) => [...kindsOf(files)]);
  return new Set(offered).size === offered.length ? fitting.map(([folder]) => folder) : [];
}

function conflictsAmong(files: readonly FoundFile[], places: Places): [FoundFile, FoundFile][] {
  const rank = (file: FoundFile): number => Number(isAtHome(file, places)) * 2 + Number(file.isRegular);
  const logs = ofKind(files, 'log');
  return logs.slice(1).flatMap((later, index): [FoundFile, FoundFile][] => {
    const log = logs[index]!;
    const isSameSet = folderOf(log) === folderOf(later) && log.isRegular && later.isRegular;
    if (isSameSet || !contradicts(log, later)) return [];
    return [rank(log) < rank(later) ? [log, later] : [later, log]];
  });
}

/** Keeps one file for each zxid, unless the server has several snapshots with it. */
function bestOf(files: readonly FoundFile[], places: Places): FoundFile[] {
  const groups = [...Map.groupBy(files, ({ zxid }) => zxid).values()];
  return groups.flatMap((group, index) => {
    const inPlace = group.filter((file) => isInPlace(file, places));
    const best = group
      .filter((file) => !inPlace.includes(file))
      .sort((a, b) => Number(b.isRegular) - Number(a.isRegular))
      .reduce<FoundFile | undefined>(
        (kept, copy) => (kept === undefined || hasMore(copy, kept, groups[index + 1]?.[0]) ? copy : kept),
        inPlace[0],
      )!;
    return inPlace.includes(best) ? inPlace : [best];
  });
}

/** Two dataDirs were given by mistake. */
function foreignMyid({ snapDir, logDir }: Places): Layout['conflicts'] {
  const kept = path.dirname(snapDir);
  const rival = path.dirname(logDir);
  const ids = new Set([myidIn(kept), myidIn(rival)]);
  if (ids.has(null) || ids.size === 1) return [];
  return [{ rival: path.join(rival, 'myid'), kept: path.join(kept, 'myid') }];
}

export function layoutOf(given: GivenFolders): Layout {
  const places = placesOf(given);
  const { snapDir, logDir } = places;
  const own = [...new Set([snapDir, logDir])].flatMap(dataFilesIn);
  const outer = new Map(
    [...places.adjacent, ...places.nearby]
      .map((folder): [string, FoundFile[]] => [folder, candidatesAmong(dataFilesIn(folder))])
      .filter(([, files]) => files.some(hasData)),
  );
  const merged = completing(candidatesAmong(own), outer, places);
  const all = [...candidatesAmong(own), ...merged.flatMap((folder) => outer.get(folder)!)];
  const pairs = conflictsAmong(all, places);
  const foreign = all.every((file) => isAtHome(file, places)) ? [] : foreignMyid(places);
  const isMixed = foreign.length > 0 || pairs.some(([rival]) => !isAtHome(rival, places));
  const usable = all.filter(
    (file) => !pairs.some(([rival]) => rival === file) && (!isMixed || isAtHome(file, places)),
  );
  const snapshots = bestOf(ofKind(usable, 'snapshot'), places);
  const logs = bestOf(ofKind(usable, 'log'), places);
  const chosen = new Set([...snapshots, ...logs]);
  const firstNeeded = neededLogs([...chosen])[0]?.zxid ?? 0n;
  const open = pairs.filter(([rival, kept]) => !isAtHome(rival, places) || kept.zxid >= firstNeeded);
  const isSpare = (file: FoundFile): boolean =>
    !chosen.has(file) &&
    !file.hasPrefix &&
    !open.some(([rival]) => rival === file) &&
    (!isMixed || isAtHome(file, places));
  const others = [...outer].filter(([folder]) => !merged.includes(folder));
  return {
    snapDir,
    logDir,
    snapshots,
    logs,
    spare: own.filter(isSpare),
    conflicts: [...foreign, ...open.map(([rival, kept]) => ({ rival: rival.path, kept: kept.path }))],
    otherSets: others.map(([folder, files]) => ({ folder, isLater: endOf(files) > endOf([...chosen]) })),
  };
}

/** The compressed files without which the state at `upTo`, or else the last state, may lack transactions. */
export function neededPacked({ snapshots, logs }: Layout, upTo?: bigint): FoundFile[] {
  const base = snapshots.findLast((file) => isLoadable(file) && file.zxid <= (upTo ?? file.zxid))?.zxid ?? 0n;
  const needed = [...snapshots.filter(({ zxid }) => zxid > base), ...logsAfter(logs, base)];
  return needed.filter((file) => !isLoadable(file));
}

export const conflictText = ({ rival, kept }: Layout['conflicts'][number]): string =>
  path.basename(rival) === 'myid'
    ? `${rival} and ${kept} have different ids, so these are the folders of two members. Check the paths.`
    : `${rival} and ${kept} have different transactions with the same zxid, so a server has continued without the first. Copy the folders, and move the files of one history away.`;
