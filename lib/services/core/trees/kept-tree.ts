import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { KeptZnodes, type KnownStats } from '@/lib/data/subtree/kept-znodes';
import { StatsReader } from '@/lib/data/subtree/read-together';
import type { TreeSource } from '@/lib/data/subtree/source';
import type { TreeReader } from '@/lib/data/subtree/walk';
import { WatchedStats } from '@/lib/data/subtree/watched-stats';
import { deniedReads } from '../clusters/denied-reads';
import { treeReader } from '../clusters/walk';
import { isKnownMasked } from '../redaction/gate';
import { openTree } from './source';
import { currentTreeVersion } from './tree-version';

/** Lenses and checks share the watches of a session. */
const watchedStats = singleton('watchedStats', () => new WeakMap<ZooKeeperClient, WatchedStats>());

/**
 * Returns null for members with persistent watches. Most have `multiRead`, and some would replace a persistent watch
 * with a one-time watch of the same path.
 */
function readWatched(
  reader: TreeReader,
  known: KnownStats,
  wanted: ReadonlySet<string>,
): Promise<KnownStats | null> {
  return reader.run(async (client) => {
    if (!client.lacks('addWatch')) return null;
    const stats = watchedStats().get(client) ?? new WatchedStats(client, reader.reads, clock.now);
    watchedStats().set(client, stats);
    // Reading ahead saves no request here, and would watch znodes that are no longer used.
    return stats.read(new Map([...known].filter(([path]) => wanted.has(path))));
  });
}

/** A cluster's tree for work that reads the same znodes in each round. An unchanged tree costs one request. */
export class KeptTree extends KeptZnodes {
  private readonly stats = new StatsReader();

  /** Like `openTree`. The recorder's copy costs the members nothing, so it is read directly. */
  async open(cluster: ClusterSettings, cancelled: () => boolean): Promise<TreeSource> {
    const tree = await openTree(cluster, cancelled);
    if (tree.origin.source === 'recorder') return tree;
    const reader = treeReader(cluster, cancelled);
    const position = await reader.run(async (client) => ({
      version: await currentTreeVersion(cluster, client),
      session: String(client.status.sessionId),
    }));
    return this.over({
      ...position,
      tree,
      readTogether: async (known, wanted) =>
        (await readWatched(reader, known, wanted)) ??
        // The values come with the Stats, and masked ones must stay on the members.
        this.stats.read(reader, new Map([...known].filter(([path]) => !isKnownMasked(cluster, path)))),
      onRefused: (path) => deniedReads(cluster.id).note(path),
    });
  }
}
