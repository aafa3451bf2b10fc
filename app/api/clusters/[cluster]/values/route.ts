import { clusterRoute } from '@/lib/services/http';
import { valuesRequest, valuesResponse } from '@/lib/api/znodes';
import { readNode } from '@/lib/services/tree/browse/node';
import { readValues } from '@/lib/services/tree/browse/values';
import { nodeAt } from '@/lib/services/history/changes/past';

/** Only reads. It uses POST because the list of paths is too long for a URL. */
export const POST = clusterRoute(
  { permission: 'read', where: 'somewhere', act: 'read', body: valuesRequest, reply: valuesResponse },
  async (cluster, { body: { paths, at } }) => ({
    values: await readValues(paths, (options) =>
      at === undefined ? readNode(cluster, options) : nodeAt(cluster, options, at),
    ),
  }),
);
