import { fullAccess, type ClusterPermissions } from './roles';

/** Checks and comparisons can name other clusters, so the user's permissions in all clusters decide which are visible. */
export interface Viewer {
  /** The permissions in the cluster that is being viewed. */
  readonly reach: ClusterPermissions;
  permissionsIn(cluster: string): ClusterPermissions;
  /** Whether the user may read every znode of every cluster. */
  readonly readsAll: boolean;
}

/** For background work, such as alerts. */
export const consoleViewer: Viewer = { reach: fullAccess, permissionsIn: () => fullAccess, readsAll: true };

/** A subtree that a check or comparison reads. A null path means the cluster's backups. */
export interface ReadSource {
  readonly cluster: string;
  readonly path: string | null;
}

export const seesSources = (viewer: Viewer, sources: readonly ReadSource[]): boolean =>
  sources.every(({ cluster, path }) => {
    const permissions = viewer.permissionsIn(cluster);
    return path === null ? permissions.hasAll('backups') : permissions.below('read', path);
  });
