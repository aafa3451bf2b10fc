import 'server-only';
import path from 'node:path';
import { ApiError } from '@/lib/api/errors';
import {
  storageKinds,
  type ClusterStorage,
  type ClusterStorageResponse,
  type StorageDeletion,
  type StorageResponse,
} from '@/lib/api/storage';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { currentAuditContext } from '@/lib/services/core/audit/context';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { isKeyOfFolder } from '@/lib/services/core/databases/ensemble-rows';
import { ensembleRegistry } from '@/lib/services/core/databases/ensembles';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { clusterOfKey, tablesWithJournalKeys } from '@/lib/services/core/databases/journal-keys';
import { allowances } from '@/lib/services/core/disk/allowances';
import { checkDiskIfInDoubt, consoleFolder } from '@/lib/services/core/disk/disk-state';
import { idInKey } from '@/lib/services/core/assignment/ensemble';
import { volumeOf } from '@/lib/store/files/reserve';
import type { Db } from '@/lib/store/sqlite/driver';
import { pagesOf } from '@/lib/store/sqlite/pages';
import { measureBudget } from './budget';
import { ownedTables, visitRows } from './cluster-rows';
import { diskReading } from './disk-monitor';
import { folderBytesOf, recorderFolders } from './recorder-folders';
import { deleteRemovedData, removalTest } from './removed-clusters';

/** Reports what uses the console's disk. */

export async function storageReport(): Promise<StorageResponse> {
  const { bytes, usedBytes, inventory } = await measureBudget();
  const { dataDir, diskBudgetBytes } = consoleHost().settings;
  const volume = volumeOf(consoleFolder());
  const { metrics, history, recorders } = allowances();
  const limited: Partial<Record<string, boolean>> = {
    metrics: metrics.isLimiting,
    history: history.isLimiting,
    recorders: recorders.values().some(({ changes, restore }) => changes.isLimiting || restore.isLimiting),
  };
  return {
    folder: dataDir,
    state: checkDiskIfInDoubt() !== null ? 'full' : diskReading().filling !== null ? 'filling' : 'ok',
    volume: volume && { totalBytes: volume.totalBytes, freeBytes: volume.freeBytes },
    budget: {
      bytes: bytes === Infinity ? null : bytes,
      usedBytes,
      isConfigured: diskBudgetBytes !== undefined,
    },
    kinds: storageKinds.map((kind) => ({
      kind,
      bytes: inventory.bytes[kind],
      isLimitedByBudget: limited[kind] ?? false,
    })),
  };
}

/** An empty database has a page for each table and index, which belong to no cluster. */
const overheadMax = 2;

/** Divides the used pages among the clusters by the size of their rows. */
async function bytesByCluster(db: Db): Promise<Map<string, number>> {
  const rows = new Map<string, number>();
  for (const table of ownedTables(db))
    await visitRows(db, table, (bytes) => {
      for (const [stored, part] of bytes) {
        const key =
          stored !== null && tablesWithJournalKeys.includes(table.name)
            ? clusterOfKey(db, stored)
            : (stored ?? '');
        rows.set(key, (rows.get(key) ?? 0) + part);
      }
      return true;
    });
  const scale = Math.min(
    overheadMax,
    pagesOf(db).usedBytes / rows.values().reduce((sum, part) => sum + part, 1),
  );
  return new Map([...rows].map(([key, part]) => [key, Math.ceil(part * scale)]));
}

interface Measurement {
  readonly at: number;
  readonly metrics: ReadonlyMap<string, number>;
  readonly history: ReadonlyMap<string, number>;
}

/** Reading all rows is expensive, so a result is shared for a hundred times as long as it took. */
const reuseFactor = 100;
const reuseMsMax = 10 * minuteMs;

const shared = singleton('storageMeasurement', () => {
  onStop('caches', shared.drop);
  return { result: null as Promise<Measurement> | null, until: 0, keys: '' };
});

function measureRows(): Promise<Measurement> {
  const own = shared();
  const keys = JSON.stringify(ensembleRegistry().ensembles.map(({ identity, key }) => [identity, key]));
  if (own.result !== null && own.keys === keys && performance.now() < own.until) return own.result;
  const at = clock.now();
  const startedAt = performance.now();
  const measure = async (): Promise<Measurement> => {
    let reuseMs = 0;
    try {
      const result = {
        at,
        metrics: await bytesByCluster(metricsDatabase()),
        history: await bytesByCluster(journalDatabase()),
      };
      reuseMs = Math.min(reuseMsMax, reuseFactor * (performance.now() - startedAt));
      return result;
    } finally {
      own.until = performance.now() + reuseMs;
    }
  };
  return Object.assign(own, { keys, until: Infinity, result: measure() }).result;
}

export async function clusterStorage(): Promise<ClusterStorageResponse> {
  journalDatabase();
  const { at, metrics, history } = await measureRows();
  const folders = await recorderFolders();
  const recorded = new Map(folders.map((one) => [one.key, folderBytesOf(one)]));
  const folderNames = new Map(folders.map(({ key, folder }) => [key, path.basename(folder)]));
  const active = new Map(consoleHost().settings.clusters.map((cluster) => [cluster.id, cluster]));
  const members = new Map(ensembleRegistry().ensembles.map((one) => [one.key, one.members]));
  const isRemoved = removalTest();
  const keys = new Set([active, members, metrics, history, recorded].flatMap((byKey) => [...byKey.keys()]));
  for (const key of keys) if (key === '' || (isKeyOfFolder(key) && !recorded.get(key))) keys.delete(key);
  const clusters = [...keys].map((key): ClusterStorage => ({
    key,
    label: active.get(key)?.label ?? (idInKey(key) || (folderNames.get(key) ?? key)),
    source: active.get(key)?.source,
    members: [...(members.get(key) ?? [])],
    state: active.has(key) ? 'active' : isRemoved(key) ? 'removed' : 'inactive',
    metrics: metrics.get(key) ?? 0,
    history: history.get(key) ?? 0,
    recorder: recorded.get(key) ?? 0,
  }));
  return { measuredAt: at, clusters };
}

export async function deleteStoredData({ key, confirm }: StorageDeletion): Promise<ClusterStorageResponse> {
  const audit = currentAuditContext();
  audit.details = { key };
  if (confirm !== key)
    throw new ApiError('BAD_REQUEST', `This cannot be undone; confirm must be ${JSON.stringify(key)}.`);
  const found = (await clusterStorage()).clusters.find((one) => one.key === key);
  if (found === undefined)
    throw new ApiError('UNKNOWN_CLUSTER', `No data is stored for ${key}.`, { cluster: key });
  audit.details = {
    key,
    members: found.members.join(','),
    bytes: found.metrics + found.history + found.recorder,
  };
  try {
    await deleteRemovedData(key);
  } finally {
    shared().result = null;
  }
  return clusterStorage();
}
