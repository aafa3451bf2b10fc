import type { ClusterInfo } from '@/lib/api/clusters';
import { ClusterName } from './cluster-name';

/** A cluster's labels, each as `name=value`. */
export const labelTexts = ({ labels }: Pick<ClusterInfo, 'labels'>): string[] =>
  Object.entries(labels).map(([name, value]) => `${name}=${value}`);

/** The text by which filters find a cluster. */
export const clusterKeywords = (cluster: ClusterInfo): string =>
  [cluster.label, cluster.id, ...labelTexts(cluster), ...cluster.members].join(' ');

/** Whether a form may preset the cluster as the target of a change. */
export const isSafeDefault = (cluster: Pick<ClusterInfo, 'production' | 'refusesChanges'>): boolean =>
  !cluster.production && cluster.refusesChanges === null;

/** The options of a `Select`, which gets a filter if they are many. `plain` shows only the names. */
export const clusterOptions = (clusters: readonly ClusterInfo[], style: 'marked' | 'plain' = 'marked') =>
  clusters.map((cluster) => ({
    value: cluster.id,
    label: style === 'plain' ? cluster.label : <ClusterName cluster={cluster} />,
    keywords: clusterKeywords(cluster),
  }));
