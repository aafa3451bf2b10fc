import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { KeptZnodes } from '@/lib/data/subtree/kept-znodes';
import { StatsReader } from '@/lib/data/subtree/read-together';
import type { TreeSource } from '@/lib/data/subtree/source';
import { deniedReads } from '../clusters/denied-reads';
import { treeReader } from '../clusters/walk';
import { isKnownMasked } from '../redaction/gate';
import { openTree } from './source';
import { currentTreeVersion } from './tree-version';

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
      // The values come with the Stats, and masked ones must stay on the members.
      readTogether: (known) =>
        this.stats.read(reader, new Map([...known].filter(([path]) => !isKnownMasked(cluster, path)))),
      onRefused: (path) => deniedReads(cluster.id).note(path),
    });
  }
}
