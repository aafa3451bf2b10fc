import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { memberName, type Member } from '@/lib/base/connection-string';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { knowsCluster } from '../access/decide';

/** The console dials only configured clusters and members. All lookups go through this and `findMember`. */

export function findCluster(id: string): ClusterSettings {
  const cluster = consoleHost().settings.clusters.find((candidate) => candidate.id === id);
  // A hidden cluster gives the same error as a missing one, so that cluster names do not leak.
  if (cluster === undefined || !knowsCluster(id)) {
    throw new ApiError(
      'UNKNOWN_CLUSTER',
      `No cluster is named "${id.slice(0, 100)}" in the console's configuration.`,
    );
  }
  return cluster;
}

export const knownClusters = (): ClusterSettings[] =>
  consoleHost().settings.clusters.filter(({ id }) => knowsCluster(id));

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
