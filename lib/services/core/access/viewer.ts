import 'server-only';
import type { Viewer } from '@/lib/access/viewer';
import { consoleHost } from '@/lib/config/host';
import { listedClusters } from '@/lib/config/listed-clusters';
import { currentActor } from './actor';
import { currentPermissions } from './decide';

export function currentViewer(cluster: string): Viewer {
  const actor = currentActor();
  const lookup = (id: string) => currentPermissions(id, actor);
  return {
    reach: lookup(cluster),
    permissionsIn: lookup,
    // Computed on demand, because it is rarely needed and looks at every cluster.
    get readsAll() {
      return listedClusters(consoleHost().settings).every(({ id }) => lookup(id).hasAll('read'));
    },
  };
}
