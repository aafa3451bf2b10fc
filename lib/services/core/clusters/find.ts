import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { memberName, type Member } from '@/lib/base/connection-string';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { knowsCluster } from '../access/decide';

/** The console dials only configured clusters and members. All lookups go through this and `findMember`. */

/** Keyed by the list of clusters, which a reload replaces. */
const indexes = new WeakMap<readonly ClusterSettings[], ReadonlyMap<string, ClusterSettings>>();

/** A hidden cluster is treated like a missing one, so that cluster names do not leak. */
export function knownCluster(id: string): ClusterSettings | undefined {
  const { clusters } = consoleHost().settings;
  const index = indexes.getOrInsertComputed(clusters, () => new Map(clusters.map((one) => [one.id, one])));
  const cluster = index.get(id);
  return cluster !== undefined && knowsCluster(id) ? cluster : undefined;
}

export function findCluster(id: string): ClusterSettings {
  const cluster = knownCluster(id);
  if (cluster === undefined) {
    if (consoleHost().settings.disabledClusters?.some((one) => one.cluster.id === id) && knowsCluster(id))
      throw new ApiError(
        'UNKNOWN_CLUSTER',
        `The cluster "${id}" is disabled, because one of its secrets is missing.`,
      );
    throw new ApiError(
      'UNKNOWN_CLUSTER',
      `No cluster is named "${id.slice(0, 100)}" in the console's configuration.`,
    );
  }
  return cluster;
}

export function knownClusters(limit = Infinity, matches = (_: ClusterSettings) => true): ClusterSettings[] {
  const known: ClusterSettings[] = [];
  for (const cluster of consoleHost().settings.clusters) {
    if (known.length >= limit) break;
    if (matches(cluster) && knowsCluster(cluster.id)) known.push(cluster);
  }
  return known;
}

export function findMember(cluster: ClusterSettings, name: string): Member {
  const member = cluster.members.find((candidate) => memberName(candidate) === name);
  if (member === undefined) {
    throw new ApiError(
      'UNKNOWN_MEMBER',
      `The cluster ${cluster.id} has no member "${name.slice(0, 100)}"; it has ${cluster.members.map(memberName).join(', ')}.`,
    );
  }
  return member;
}
