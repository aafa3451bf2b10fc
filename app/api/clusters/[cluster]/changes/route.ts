import { clusterGet } from '@/lib/services/http';
import { changesQuery, changesResponse } from '@/lib/api/changes';
import { listAllChanges } from '@/lib/services/history/changes/all-changes';
import { listChangesOfWatch } from '@/lib/services/history/watches/filtered-changes';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: changesQuery, reply: changesResponse },
  (cluster, { query }) => (query.watch === undefined ? listAllChanges : listChangesOfWatch)(cluster, query),
);
