import type { ReadRoute } from './routes';

/** The API's label of the bundled cluster is English. Replies get the page's language here, before any page sees them. */

/** The routes whose replies have `clusters`, each with its `label` and `source`. */
export const clusterListRoutes = [
  'GET clusters',
  'GET console',
  'GET settings/clusters',
  'GET settings/storage/clusters',
] as const satisfies readonly ReadRoute[];

interface ClusterList {
  readonly clusters: readonly { readonly label: string; readonly source?: string }[];
}

interface BundledLabels {
  readonly ensemble: string;
  readonly server: string;
}

const english: BundledLabels = { ensemble: 'Bundled ensemble', server: 'Bundled server' };
let labels = english;
let isApplied = false;

/** Returns true if earlier replies have other labels, and must be read again. */
export function setBundledLabels(next: BundledLabels): boolean {
  const isOutdated = isApplied && next.ensemble !== labels.ensemble;
  labels = next;
  return isOutdated;
}

function translated(label: string): string {
  isApplied = true;
  return label === english.ensemble ? labels.ensemble : label === english.server ? labels.server : label;
}

export function withBundledLabel(route: string, reply: unknown): unknown {
  if (!clusterListRoutes.some((one) => one === route)) return reply;
  const list = reply as ClusterList;
  const clusters = list.clusters.map((one) =>
    one.source === 'bundled' ? { ...one, label: translated(one.label) } : one,
  );
  return { ...list, clusters };
}
