import { clusterGet } from '@/lib/services/http';
import { childrenQuery, childrenResponse } from '@/lib/api/znodes';
import { readFolder, treeReader } from '@/lib/services/health/lenses/folder';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: childrenQuery, reply: childrenResponse },
  (cluster, { query: { at, rows, ...options } }) => {
    const tree = treeReader(cluster, at);
    return rows === undefined ? tree.children(options) : readFolder(tree, options, rows);
  },
);
