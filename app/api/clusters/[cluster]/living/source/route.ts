import { clusterGet } from '@/lib/services/http';
import { sampleSourceQuery, sampleSourceResponse } from '@/lib/api/sample';
import { requireBundled } from '@/lib/services/core/access/bundled';
import { sampleClientSource } from '@/lib/services/entry/sample/source';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'members', where: 'everywhere', query: sampleSourceQuery, reply: sampleSourceResponse },
  (cluster, { query }) => {
    requireBundled(cluster);
    return sampleClientSource(query.role);
  },
);
