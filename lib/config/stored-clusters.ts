import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { clusterId, clusterRequest } from '@/lib/api/managed-clusters';
import { ConfigError, fieldName } from './errors';

/**
 * The format of `console/clusters.json` in the data folder, which has the clusters that were added in the browser. It is a
 * file, because the launcher needs their ids before any database is open.
 */

const storedCluster = z.object({
  /** Without its secrets. */
  entry: clusterRequest.extend({ id: clusterId }),
  /** Such as `sasl.secret`. */
  secretNames: z.array(z.string()),
  /** The encrypted secrets, or null if there are none. */
  secrets: z.string().nullable(),
});
export type StoredCluster = z.output<typeof storedCluster>;

export const storedClustersVersion = 1;

const storedClusters = z.object({
  version: z.literal(storedClustersVersion),
  clusters: z.array(storedCluster),
  /** The configuration file may still name these ids, and that must not prevent the next start. */
  removedIds: z.array(z.string()),
});
export type StoredClusters = z.output<typeof storedClusters>;

export const storedClustersFile = (dataDir: string): string => path.join(dataDir, 'console', 'clusters.json');

/** Throws a `ConfigError` if the file is damaged, because the next change would otherwise overwrite it. */
export function readStoredClusters(dataDir: string): StoredClusters {
  const source = storedClustersFile(dataDir);
  const damaged = (field: string, reason: string): ConfigError => {
    const message = `${reason}. This file has the clusters that were added in the browser: restore it from a backup, or move it away`;
    return new ConfigError([{ source, field, message }]);
  };
  let content: unknown;
  try {
    content = JSON.parse(readFileSync(source, 'utf8'));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR')
      return { version: storedClustersVersion, clusters: [], removedIds: [] };
    throw damaged('', code === undefined ? 'is not valid JSON' : `cannot be read (${code})`);
  }
  const parsed = storedClusters.safeParse(content);
  if (parsed.success) return parsed.data;
  throw damaged(fieldName(parsed.error.issues[0]!.path), 'is damaged, or was written by a newer Zoodeck');
}

/** The ids that the configuration file may name in addition to its own. */
export function storedClusterIds(dataDir: string): string[] {
  const { clusters, removedIds } = readStoredClusters(dataDir);
  return [...clusters.map(({ entry }) => entry.id), ...removedIds];
}
