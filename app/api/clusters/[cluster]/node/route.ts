import { clusterGet, clusterRoute } from '@/lib/services/http';
import { createNodeRequest, createNodeResponse, nodeOrAncestorResponse, nodeQuery } from '@/lib/api/znodes';
import { readNode } from '@/lib/services/tree/browse/node';
import { createNode } from '@/lib/services/tree/edit/create';
import { mayHaveHistory } from '@/lib/services/history/changes/has-history';
import { nodeAt } from '@/lib/services/history/changes/past';
import { withUndoOffer } from '@/lib/services/history/changes/undo';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: nodeQuery, reply: nodeOrAncestorResponse },
  async (cluster, { query }) => {
    const { path, at } = query;
    const full = query.full === '1';
    const sync = query.sync === '1';
    const reveal = query.reveal === '1';
    const options = { path, full, sync, reveal };
    if (at !== undefined) return nodeAt(cluster, options, at);
    const node = await readNode(cluster, options);
    if (query.history === '0' || 'isWay' in node) return node;
    return { ...node, mayHaveHistory: mayHaveHistory(cluster, path) };
  },
);

export const POST = clusterRoute(
  {
    permission: 'edit',
    where: ({ body }) => ({ at: [body.path] }),
    act: 'change',
    body: createNodeRequest,
    reply: createNodeResponse,
  },
  (cluster, { body }) => withUndoOffer(cluster, createNode(cluster, body)),
);
