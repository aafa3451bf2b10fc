import { clusterGet } from '@/lib/services/http';
import { sampleSourceQuery, sampleSourceResponse } from '@/lib/api/sample';
import { requireBundled } from '@/lib/services/core/access/bundled';
import { sampleClientSource } from '@/lib/services/entry/sample/source';

export const GET = clusterGet(
  { permission: 'members', where: 'everywhere', query: sampleSourceQuery, reply: sampleSourceResponse },
  (cluster, { query }) => {
    requireBundled(cluster);
    return sampleClientSource(query.role);
  },
);
