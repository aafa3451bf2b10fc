import type { ClusterSettings, ConsoleSettings } from './settings';

/** Includes the clusters that lack a secret, which keep their id, their stored data and their protections. Do not connect to them. */
export const listedClusters = ({
  clusters,
  disabledClusters = [],
}: ConsoleSettings): readonly ClusterSettings[] =>
  disabledClusters.length === 0 ? clusters : [...clusters, ...disabledClusters.map(({ cluster }) => cluster)];
