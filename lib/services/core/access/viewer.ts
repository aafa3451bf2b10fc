import 'server-only';
import type { Viewer } from '@/lib/access/viewer';
import { consoleHost } from '@/lib/config/host';
import { currentActor } from './actor';
import { currentPermissions } from './decide';

export function currentViewer(cluster: string): Viewer {
  const actor = currentActor();
  const reachAt = (id: string) => currentPermissions(id, actor);
  return {
    reach: reachAt(cluster),
    permissionsIn: reachAt,
    readsAll: consoleHost().settings.clusters.every(({ id }) => reachAt(id).hasAll('read')),
  };
}
