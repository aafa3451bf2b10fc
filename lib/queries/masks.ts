import { skipToken, type Query, type QueryClient } from '@tanstack/react-query';
import { accessPattern, patternMatchesPath } from '@/lib/access/path-pattern';
import type { ClusterInfo, ClustersResponse } from '@/lib/api/clusters';
import type { NodeResponse } from '@/lib/api/znodes';
import { Listeners } from '@/lib/base/store';

/** A reload of the configuration can mask values that a page has already read. The polled view of a cluster shows that. */

const listeners = new Listeners();

/** For values that are kept outside the query cache. */
export const onMaskChange = listeners.subscribe;

/** Whether a configured mask covers the znode. The credentials of known systems are masked without one. */
export const hasMask = (cluster: ClusterInfo | undefined, path: string): boolean =>
  cluster?.maskedPaths?.some((text) => patternMatchesPath(accessPattern(text), path)) === true;

/** Applies a mask that is newer than the znode's last read. A deleted znode cannot be read again. */
export function withNewMask(cluster: ClusterInfo | undefined, node: NodeResponse): NodeResponse {
  if (node.masked || !hasMask(cluster, node.path)) return node;
  return { ...node, masked: true, ...(node.stat.dataLength > 0 && { data: null, dataOmitted: 'masked' }) };
}

const readsOfCluster = /^(node|nodeAt|advice)$|^GET clusters\/|\/checks\/preview$/;
/** These have no values, and the console refuses the results of its runs after a change of masks. */
const withoutValues = /\/(sizes|acl-scans|exports|metrics)(\/|$)/;

function mayHaveValues({ queryKey: [name], options }: Query): boolean {
  return (
    options.queryFn !== skipToken && readsOfCluster.test(String(name)) && !withoutValues.test(String(name))
  );
}

/** The page stays in place meanwhile, so that open dialogs keep their input. */
async function readValuesAgain(client: QueryClient): Promise<void> {
  const filter = { predicate: mayHaveValues };
  // A running request may have been answered before the change.
  await client.cancelQueries(filter);
  await Promise.all([
    client.resetQueries({ ...filter, type: 'inactive' }),
    ...client
      .getQueryCache()
      .findAll({ ...filter, type: 'active' })
      .map(async (query): Promise<void> => {
        await client.invalidateQueries({ predicate: (one) => one === query });
        if (query.state.status === 'error') query.setState({ data: undefined });
      }),
  ]);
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
