import { clusterGet, clusterRoute } from '@/lib/services/http';
import { readersQuery, type ReadersQuery, readersResponse } from '@/lib/api/readers';
import { readersOf, readReaders } from '@/lib/services/history/recorder/readers';

export const dynamic = 'force-dynamic';

const atPath = ({ query }: { readonly query: ReadersQuery }) => ({ at: [query.path] });

export const GET = clusterGet(
  { right: 'clients', where: atPath, query: readersQuery, reply: readersResponse },
  (cluster, { query }) => readersOf(cluster, query),
);

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { right: 'clients', where: atPath, act: 'read', query: readersQuery, reply: readersResponse },
  (cluster, { query }) => readReaders(cluster, query),
);
