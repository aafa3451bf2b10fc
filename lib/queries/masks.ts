import type { Query, QueryClient } from '@tanstack/react-query';
import { accessPattern, patternMatchesPath } from '@/lib/access/path-pattern';
import type { ClusterInfo, ClustersResponse } from '@/lib/api/clusters';
import type { NodeResponse } from '@/lib/api/znodes';
import { Listeners } from '@/lib/base/store';
import { readValuesAgain } from './outdated-values';

/** A reload of the configuration can mask values that a page has already read. The polled view of a cluster shows that. */

const listeners = new Listeners();

/** For output that cannot be read again. */
export const onMaskChange = listeners.subscribe;

/** Whether a configured mask covers the znode. The credentials of known systems are masked without one. */
export const hasMask = (cluster: ClusterInfo | undefined, path: string): boolean =>
  cluster?.maskedPaths?.some((text) => patternMatchesPath(accessPattern(text), path)) === true;

/** Applies a mask that is newer than the znode's last read. A deleted znode cannot be read again. */
export function withNewMask(cluster: ClusterInfo | undefined, node: NodeResponse): NodeResponse {
  if (node.masked || !hasMask(cluster, node.path)) return node;
  return { ...node, masked: true, ...(node.stat.dataLength > 0 && { data: null, dataOmitted: 'masked' }) };
}

/** Reads values again whenever a reply shows other masks for a cluster. Returns the function that stops this. */
export function followMasks(client: QueryClient): () => void {
  const known = new Map<string, string>();
  return client.getQueryCache().subscribe((event) => {
    if (event.type !== 'updated' || event.action.type !== 'success' || event.action.manual === true) return;
    if ((event.query as Query).queryKey[0] !== 'GET clusters') return;
    let hasChanged = false;
    for (const { id, maskedPaths = [] } of (event.action.data as ClustersResponse).clusters) {
      const masks = JSON.stringify(maskedPaths);
      hasChanged ||= (known.get(id) ?? masks) !== masks;
      known.set(id, masks);
    }
    if (!hasChanged) return;
    listeners.notify();
    void readValuesAgain(client);
  });
}
