import { clusterGet } from '@/lib/services/http';
import { livingSourceQuery, livingSourceResponse } from '@/lib/api/living';
import { requireBundled } from '@/lib/services/core/access/bundled';
import { livingSource } from '@/lib/services/entry/sample/source';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'members', where: 'everywhere', query: livingSourceQuery, reply: livingSourceResponse },
  (cluster, { query }) => {
    requireBundled(cluster);
    return livingSource(query.role);
  },
);
