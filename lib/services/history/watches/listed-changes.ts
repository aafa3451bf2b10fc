import 'server-only';
import type { ChangesQuery, ChangesResponse } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { listAllChanges } from '../changes/all-changes';
import { ChangeSearch, type ClientNames } from '../changes/change-search';
import { withInstances } from '../changes/instances';
import { listChangesOfWatch } from './filtered-changes';

/** Returns a page of the list that Changes and Watches share. */
export async function listedChanges(
  cluster: ClusterSettings,
  query: ChangesQuery,
  namesOf: ClientNames,
): Promise<ChangesResponse> {
  const { by, watch, q } = query;
  const search = ChangeSearch.of(cluster, q, namesOf);
  const read = () => (watch === undefined ? listAllChanges : listChangesOfWatch)(cluster, query, search);
  // Only a search may send requests to the cluster, to check which values the caller may see.
  const page = await (search === null ? read() : withApiErrors(clusterSession(cluster), '/', read));
  if ((by ?? watch) === undefined) return page;
  return { ...page, changes: await withInstances(cluster, page.changes) };
}
