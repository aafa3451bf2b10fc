import { clusterRoute } from '@/lib/services/http';
import { statsRequest, statsResponse } from '@/lib/api/znodes';
import { labelledRows, treeReader } from '@/lib/services/health/lenses/folder';

/** Only reads. It uses POST because the list of names is too long for a URL. */
export const POST = clusterRoute(
  { permission: 'read', where: 'somewhere', act: 'read', body: statsRequest, reply: statsResponse },
  async (cluster, { body: { path, names, details, at } }) => {
    const tree = treeReader(cluster, at);
    return details === true
      ? { path, children: await labelledRows(tree, path, names) }
      : tree.stats(path, names);
  },
);
