import { clusterGet, clusterRoute } from '@/lib/services/http';
import { readersQuery, type ReadersQuery, readersResponse } from '@/lib/api/readers';
import { readersOf, readReaders } from '@/lib/services/history/recorder/readers';

const atPath = ({ query }: { readonly query: ReadersQuery }) => ({ at: [query.path] });

export const GET = clusterGet(
  { permission: 'clients', where: atPath, query: readersQuery, reply: readersResponse },
  (cluster, { query }) => readersOf(cluster, query),
);

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { permission: 'clients', where: atPath, act: 'read', query: readersQuery, reply: readersResponse },
  (cluster, { query }) => readReaders(cluster, query),
);
