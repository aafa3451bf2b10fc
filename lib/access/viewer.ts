import { everything, type Reach } from './roles';

/** Checks and comparisons of one cluster can name others. So a user's permissions in all clusters decide whether they see one. */
export interface Viewer {
  /** In the cluster that they look at. */
  readonly reach: Reach;
  reachAt(cluster: string): Reach;
  /** They may read every znode of every cluster. */
  readonly readsAll: boolean;
}

/** The console's own work, such as alerts. */
export const consoleViewer: Viewer = { reach: everything, reachAt: () => everything, readsAll: true };

/** A subtree that something reads. A null path stands for the backups of the cluster. */
export interface ReadSource {
  readonly cluster: string;
  readonly path: string | null;
}

export const seesSources = (viewer: Viewer, sources: readonly ReadSource[]): boolean =>
  sources.every(({ cluster, path }) => {
    const reach = viewer.reachAt(cluster);
    return path === null ? reach.hasAll('backups') : reach.below('read', path);
  });
