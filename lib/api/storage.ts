import { z } from 'zod';
import { clusterSource } from './clusters';
import { epochMs } from './common';

/** The disk budget covers the first three. */
export const storageKinds = [
  'metrics',
  'history',
  'recorders',
  'accounts',
  'backups',
  'members',
  'temporary',
] as const;
export type StorageKind = (typeof storageKinds)[number];

const bytes = z.number().min(0);

/** GET /api/settings/storage */
export const storageResponse = z.object({
  folder: z.string(),
  state: z.enum(['ok', 'filling', 'full']),
  /** Null if the file system reports no size. */
  volume: z.object({ totalBytes: bytes, freeBytes: bytes }).nullable(),
  /** `bytes` is null if there is neither a setting nor a known size. */
  budget: z.object({ bytes: bytes.nullable(), usedBytes: bytes, isConfigured: z.boolean() }),
  kinds: z.array(z.object({ kind: z.enum(storageKinds), bytes, isLimitedByBudget: z.boolean() })),
});
export type StorageResponse = z.infer<typeof storageResponse>;

const clusterStorage = z.object({
  /** The cluster's id, with a suffix if another ensemble has taken that id since. */
  key: z.string(),
  label: z.string(),
  /** Only for an active cluster. */
  source: clusterSource.optional(),
  members: z.array(z.string()),
  /** `inactive`: no cluster uses the data now, but a disabled or unidentified one may own it. */
  state: z.enum(['active', 'inactive', 'removed']),
  /** Bytes. Clusters share two databases, so their parts of metrics and history are estimates. */
  metrics: bytes,
  history: bytes,
  recorder: bytes,
});
export type ClusterStorage = z.infer<typeof clusterStorage>;

/** GET /api/settings/storage/clusters */
export const clusterStorageResponse = z.object({ measuredAt: epochMs, clusters: z.array(clusterStorage) });
export type ClusterStorageResponse = z.infer<typeof clusterStorageResponse>;

const key = z.string().min(1).max(300);

/** POST /api/settings/storage/deletions. `confirm` repeats the key. */
export const storageDeletion = z.strictObject({ key, confirm: key });
export type StorageDeletion = z.infer<typeof storageDeletion>;
