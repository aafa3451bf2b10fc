import fs from 'node:fs';
import path from 'node:path';
import { statOf } from '@/server/storage/blocking';
import { logFileName, snapshotFileName, type DataFile, type Folders } from '@/server/storage/files';
import { isLoadable, reading, type FoundFile } from './data-files';
import { conflictText, isInPlace, layoutOf, neededPacked, type Layout } from './layout';
import type { GivenFolders } from './places';
import { SourceError, type ServerFiles } from './source';

/** A member's folders as a source. Misplaced and renamed files are read. If a needed file cannot be, it is refused. */

/** A point as a task for another process has it, too. */
export type WantedPoint = { readonly zxid: bigint | string } | { readonly timeMs: number };

export const regularNameOf = ({ kind, zxid, format }: FoundFile): string =>
  kind === 'log'
    ? logFileName(zxid)
    : snapshotFileName(zxid, format === 'gz' || format === 'snappy' ? format : 'none');

function packedText(file: FoundFile): string {
  const state = file.format === 'unknown' ? 'cannot be read, or has an unknown format' : 'is compressed';
  return `${file.path} ${state}, and its transactions would be missing. Unpack it as ${regularNameOf(file)}; zkData recover inspect prints the commands.`;
}

function zxidAt({ snapshots }: Layout, at: WantedPoint | undefined): bigint | undefined {
  if (at === undefined || 'zxid' in at) return at && BigInt(at.zxid);
  return snapshots.findLast((file) => statOf(file.path).mtimeMs <= at.timeMs)?.zxid ?? 0n;
}

function refusalOf(layout: Layout, at: WantedPoint | undefined): string | undefined {
  const { conflicts, otherSets, snapDir } = layout;
  const later = otherSets.filter(({ isLater }) => isLater).map(({ folder }) => folder);
  if (conflicts[0] !== undefined) return conflictText(conflicts[0]);
  if (later.length > 0)
    return `${path.dirname(snapDir)} has data in several folders, and the server does not read the latest. Name one of them: ${[...later.slice(0, 5), snapDir].join(', ')}.`;
  const hasPacked = [...layout.snapshots, ...layout.logs].some((file) => !isLoadable(file));
  const [packed] = hasPacked ? neededPacked(layout, zxidAt(layout, at)) : [];
  return packed && packedText(packed);
}

const loadable = (files: readonly FoundFile[]): DataFile[] =>
  files.filter(isLoadable).map(({ path: file, zxid }) => ({ path: file, zxid }));

export function folderSource(given: GivenFolders, at?: WantedPoint): ServerFiles {
  const { dataDir, dataLogDir } = given;
  const layout = layoutOf(given);
  if (dataLogDir !== undefined && layout.logs.length === 0)
    reading(dataLogDir, () => fs.statSync(dataLogDir));
  const refusal = refusalOf(layout, at);
  if (refusal !== undefined) throw new SourceError(refusal);
  const snapshots = loadable(layout.snapshots);
  const logs = loadable(layout.logs);
  if (snapshots.length + logs.length > 0) return { kind: 'folder', path: dataDir, snapshots, logs };
  throw new SourceError(
    `${dataDir} has no snapshots (snapshot.*) and no transaction logs (log.*). Name a member's dataDir, or one file.`,
  );
}

/** The logs for a snapshot that was named as a file. */
export function logsFor(snapshot: DataFile, logDir: string): DataFile[] {
  reading(logDir, () => fs.statSync(logDir));
  const layout = layoutOf({ dataDir: logDir, dataLogDir: logDir });
  const base = { ...snapshot, kind: 'snapshot', format: 'plain', isRegular: true, hasPrefix: false } as const;
  const refusal = refusalOf({ ...layout, snapshots: [base] }, undefined);
  if (refusal !== undefined) throw new SourceError(refusal);
  return loadable(layout.logs);
}

/** For a reader of only the regular logs. Throws if it would skip one, or returns a sentence if only the oldest. */
export function skippedLogsIn({ snapDir, logDir }: Folders): string | null {
  const layout = layoutOf({ dataDir: snapDir, dataLogDir: logDir });
  const last = layout.logs.findLastIndex((log) => !isInPlace(log, layout));
  if (last < 0) return null;
  const text = `${layout.logs[last]!.path} was compressed, renamed or misplaced, so its transactions are missing. zkData recover inspect prints the commands that repair this.`;
  if (layout.logs.findIndex((log) => isInPlace(log, layout)) > last) return text;
  throw new SourceError(text);
}
