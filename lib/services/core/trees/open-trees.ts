import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import type { TreeSource } from '@/lib/data/subtree/source';
import { openTree } from './source';

/** The trees of one piece of work, such as a plan. Each is opened on first use, so work that reads nothing costs nothing. */
export class OpenTrees {
  private readonly trees = new Map<string, Promise<TreeSource>>();

  constructor(
    private readonly cancelled: (cluster: ClusterSettings) => boolean,
    private readonly open = openTree,
  ) {}

  of(cluster: ClusterSettings): Promise<TreeSource> {
    return this.trees.getOrInsertComputed(cluster.id, () =>
      this.open(cluster, () => this.cancelled(cluster)),
    );
  }

  /** The next call of `of` opens a newer tree. */
  close(): void {
    for (const opening of this.trees.values())
      opening.then(
        (tree) => tree.close(),
        () => undefined,
      );
    this.trees.clear();
  }
}
