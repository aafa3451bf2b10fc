import path from 'node:path';
import { openAcl, type Acl, type Stat } from '@/lib/protocol/data';
import type { ChangeDraft, ZnodeImage } from '@/lib/data/history/changes';
import { HistoryWriter } from '@/lib/data/history/writer';
import { recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { cluster } from './console-host';

/**
 * Writes a recorder's history for a cluster that has no recorder. Its position is beyond any zxid that the cluster will
 * reach.
 */

const noStat: Stat = {
  czxid: 1n,
  mzxid: 1n,
  pzxid: 1n,
  ctime: 1n,
  mtime: 1n,
  ephemeralOwner: 0n,
  version: 0,
  cversion: 0,
  aversion: 0,
  dataLength: 0,
  numChildren: 0,
};

export function imageWith(
  value: string | null,
  stat: Partial<Stat> = {},
  acl: readonly Acl[] = openAcl,
): ZnodeImage {
  const data = value === null ? null : Buffer.from(value);
  return { data, acl, stat: { ...noStat, dataLength: data?.length ?? 0, ...stat } };
}

export type Reported = Pick<ChangeDraft, 'kind' | 'path' | 'atMs'> & Partial<ChangeDraft>;

/**
 * `changes` are oldest first, all in one transaction that is older than the cluster's own. The history begins at
 * `beganMs`.
 */
export function writeHistory(id: string, beganMs: number, changes: readonly Reported[]): void {
  let nowMs = beganMs;
  const folder = path.join(recorderFolder(cluster(id, [])), 'changes');
  const writer = new HistoryWriter(folder, { days: 30, bytes: 1e9 }, () => nowMs);
  writer.flush(1n);
  for (const change of changes) {
    writer.add({
      zxid: 1n,
      session: 7n,
      sinceMs: null,
      before: null,
      after: null,
      ...change,
    });
    nowMs = Math.max(nowMs, change.atMs);
    if (writer.isLarge) writer.flush(1n);
  }
  nowMs = Date.now();
  writer.flush(2n ** 62n);
  writer.close();
}
