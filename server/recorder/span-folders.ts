import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statfsSync } from 'node:fs';
import path from 'node:path';
import { isClosedSpan } from '@/lib/data/history/closed-spans';
import {
  bytesOfFiles,
  currentSpanFolder,
  earlierSpanFolders,
  earlierSpansFolder,
  nextEarlierSpanFolder,
  readSpan,
  spanFileName,
  spanFiles,
  spanText,
  writeSpanEnd,
  type HistorySpan,
  type SpanBase,
} from '@/lib/data/history/spans';
import { logsAfter } from '@/lib/protocol/txn';
import { replaceFile, syncFileNow, syncFolderNow } from '@/lib/store/files/durable-file';
import { systemDisk } from '@/server/storage/disk';
import { StorageError } from '@/server/storage/errors';
import { lockName } from '@/server/storage/files';
import { dropAfter } from '@/server/storage/truncation';
import type { SizedBase } from './retention';

/** Moves and removes the files of spans, in an order that leaves a usable history after a crash at any step. */

export function saveSpan(span: HistorySpan): void {
  writeSpanEnd(span.folder, span.end);
  replaceFile(path.join(span.folder, spanFileName), spanText(span), undefined, 0o600);
}

/** The lock and the snapshot that is about to be installed belong to the current folder, whichever span it has. */
const staysInPlace = (name: string): boolean => name === lockName || name.endsWith('.unfinished');

/**
 * Empties the current folder for a new tree, at once. Its span, if it has one, becomes the newest earlier one. Resolves
 * when that span's files end where it does.
 */
export function retireSpan(tree: string, span: HistorySpan | null): Promise<void> {
  const current = currentSpanFolder(tree);
  if (span === null) {
    // Logs go first, because a recovery would replay them on an empty tree.
    for (const kind of ['log', 'snapshot'] as const)
      for (const file of spanFiles(current, kind).reverse()) rmSync(file.path);
    return Promise.resolve();
  }
  const folder = nextEarlierSpanFolder(tree);
  saveSpan({ ...span, ending: 'replaced' });
  mkdirSync(earlierSpansFolder(tree), { recursive: true });
  renameSync(current, folder);
  mkdirSync(current);
  for (const name of readdirSync(folder).filter(staysInPlace))
    renameSync(path.join(folder, name), path.join(current, name));
  for (const changed of [earlierSpansFolder(tree), tree]) syncFolderNow(changed);
  return cutAt(folder, span.end.zxid);
}

async function cutAt(folder: string, zxid: bigint): Promise<void> {
  try {
    // The leader cannot send these transactions again.
    for (const log of spanFiles(folder, 'log').slice(-2)) syncFileNow(log.path);
    await dropAfter({ snapDir: folder, logDir: folder }, zxid, systemDisk);
  } catch (error) {
    // A damaged log must not stop the recording. Restores stop at the span's end anyway.
    if (!(error instanceof StorageError)) throw error;
  }
}

/** After a crash between `retireSpan` and the new snapshot, goes back to the old tree. Call it before the storage opens. */
export function undoRetirement(tree: string): void {
  const current = currentSpanFolder(tree);
  const newest = earlierSpanFolders(tree).at(-1);
  if (newest === undefined || spanFiles(current, 'snapshot').length > 0 || readSpan(newest) === null) return;
  if (isClosedSpan(newest)) return;
  if (existsSync(current)) rmSync(current, { recursive: true });
  renameSync(newest, current);
}

export function sizedBases({ folder, bases }: HistorySpan): (SpanBase & SizedBase)[] {
  const snapshots = spanFiles(folder, 'snapshot');
  const logs = spanFiles(folder, 'log');
  const bytesFrom = (base: SpanBase | undefined): number =>
    base === undefined ? 0 : bytesOfFiles(logsAfter(logs, base.snapshot));
  return bases.map((base, index) => ({
    ...base,
    snapshotBytes: snapshots.find(({ zxid }) => zxid === base.snapshot)?.bytes ?? 0,
    logBytes: bytesFrom(base) - bytesFrom(bases[index + 1]),
  }));
}

export function withBases(span: HistorySpan, kept: readonly SpanBase[]): HistorySpan {
  const bases = kept.map(({ snapshot, zxid, atMs }) => ({ snapshot, zxid, atMs }));
  const first = span.offsets.findLastIndex(({ zxid }) => zxid <= bases[0]!.snapshot);
  return { ...span, bases, offsets: span.offsets.slice(Math.max(first, 0)) };
}

/** Removes the files that the span's bases do not need. Snapshots after the last base are still to become bases. */
export function removeUnneeded({ folder, bases }: HistorySpan): void {
  const logs = spanFiles(folder, 'log');
  const isNeeded = (zxid: bigint): boolean =>
    zxid > bases.at(-1)!.snapshot || bases.some(({ snapshot }) => snapshot === zxid);
  const snapshots = spanFiles(folder, 'snapshot').filter(({ zxid }) => !isNeeded(zxid));
  const oldLogs = logs.slice(0, logs.length - logsAfter(logs, bases[0]!.snapshot).length);
  for (const file of [...snapshots, ...oldLogs]) rmSync(file.path, { force: true });
}

/** The folder loses its name first, so that no reader finds half of it. */
export function removeSpan(folder: string): void {
  const removed = path.join(path.dirname(folder), 'removed');
  rmSync(removed, { recursive: true, force: true });
  renameSync(folder, removed);
  rmSync(removed, { recursive: true });
}

/** Spans shrink before they leave less than this free on the disk. A new tree needs room for two snapshots. */
export const reservedBytes = (snapshotBytes: number): number => (256 << 20) + 2 * snapshotBytes;

export function freeBytes(folder: string): number {
  const { bavail, bsize, blocks } = statfsSync(folder);
  // Some network file systems report no size.
  return blocks === 0 ? Infinity : bavail * bsize;
}
