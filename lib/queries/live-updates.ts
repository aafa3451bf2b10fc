import type { Query, QueryClient } from '@tanstack/react-query';
import type { StatView } from '@/lib/api/common';
import type { SetWatchesResponse, WatchTarget, ZnodeEvent } from '@/lib/api/live';
import { isApiError } from '@/lib/api/errors';
import type { NodeResponse } from '@/lib/api/znodes';
import { parentPath } from '@/lib/protocol/path';
import { apiKey } from './api';
import type { ChildList } from './children';
import { writeZxid } from './clusters';
import { Coalescer } from './coalescer';
import type { LiveMessage } from './live-client';
import { isPaused } from './refresh';
import type { RowsMark, RowStats } from './row-stats';
import { refetchSavedWatches } from './saved-watches';
import { repeatStalledQueries } from './stalled-connections';
import { childrenDiffer, nodeDiffers, noOlder } from './stat-compare';
import { childrenKey, listsKey, nodeKey, nodesKey } from './tree-keys';

/**
 * Keeps the cached queries up to date. Each Stat from an event or a row is compared with the cached znode and its
 * children. Only stale data is refetched, and lists are throttled by how long they take to read.
 */
export class LiveUpdates {
  /** Znodes and the overview need no pause: they are small, and the server already merges their events. */
  private readonly nodes = new Coalescer(0);
  private readonly lists = new Coalescer();
  /** The state of the rows when watches were last requested. One mark is enough, because only one such request is in flight. */
  private armingAt: RowsMark = { sets: 0, refreshes: 0 };

  constructor(
    private readonly client: QueryClient,
    private readonly cluster: string,
    private readonly rows: () => RowStats,
  ) {}

  receive(message: LiveMessage): void {
    switch (message.kind) {
      case 'znode':
        return this.znode(message.event);
      case 'arming':
        this.armingAt = this.rows().mark();
        return;
      case 'armed':
        return this.armed(message.targets, message.stats);
      case 'resync':
        return this.resync();
      case 'recovered':
        return void repeatStalledQueries(this.client);
      case 'overview':
        // Refetches only in a visible tab that is not paused. Otherwise the overview is only marked as stale.
        return this.nodes.request('overview', () =>
          this.client.invalidateQueries({
            queryKey: apiKey('GET clusters/[cluster]/overview', { cluster: this.cluster }),
            refetchType: !isPaused() && !document.hidden ? 'active' : 'none',
          }),
        );
      case 'watched':
        return this.nodes.request('watched', () => refetchSavedWatches(this.client, this.cluster));
      default:
        return;
    }
  }

  /** Compares a Stat with the znode's cached queries, and refetches those that are stale. */
  readonly reconcile = (path: string, stat: StatView | null): void => {
    if (stat === null) {
      const shown = this.client.getQueriesData({ queryKey: nodeKey(this.cluster, path) });
      if (shown.some(([, node]) => node !== undefined)) this.readNode(path);
      return;
    }
    const reads = this.client.getQueryCache().findAll({ queryKey: nodeKey(this.cluster, path) });
    if (reads.some((read) => read.isActive() && isApiError(read.state.error, 'NO_NODE'))) this.readNode(path);
    for (const [, node] of this.client.getQueriesData<NodeResponse>({
      queryKey: nodeKey(this.cluster, path),
    })) {
      if (node === undefined || !noOlder(stat, node.stat)) continue;
      if (nodeDiffers(node.stat, stat)) this.readNode(path);
      else if (childrenDiffer(node.stat, stat)) this.patchStat(path, stat);
    }
    const lists = this.client.getQueriesData<ChildList>({ queryKey: childrenKey(this.cluster, path) });
    for (const [, list] of lists) {
      const cached = list?.stat ?? null;
      if (cached !== null && noOlder(stat, cached) && childrenDiffer(cached, stat)) this.readChildren(path);
    }
  };

  private znode(event: ZnodeEvent): void {
    const { path, stat } = event;
    if (event.own) this.readHistory();
    if (event.zxid !== null) writeZxid(this.client, this.cluster, event.zxid);
    if (event.kind === 'deleted') {
      this.rows().forget(path);
      this.readNode(path);
      if (path !== '/') this.readChildren(parentPath(path));
      return;
    }
    if (event.kind === 'created' && path !== '/') this.readChildren(parentPath(path));
    if (stat !== null) {
      this.rows().put(path, stat);
      this.reconcile(path, stat);
      if (event.kind === 'aclChanged' || event.kind === 'created') this.readNode(path);
      return;
    }
    this.rows().expire([path]);
    if (event.kind === 'childrenChanged') this.readChildren(path);
    this.readNode(path);
  }

  /** Data read before the watch became active may be stale, which a later Stat shows. */
  private armed(targets: readonly WatchTarget[], stats: SetWatchesResponse['stats']): void {
    const paths = targets.map((target) => target.path);
    if (stats !== undefined) this.rows().accept(stats, this.armingAt);
    else {
      this.rows().expire(paths.filter((path) => path !== '/'));
      void this.rows().load(paths);
    }
    if (paths.includes('/')) this.readNode('/');
  }

  private resync(): void {
    this.rows().expire();
    void this.client.invalidateQueries({ queryKey: nodesKey(this.cluster) });
    void this.client.invalidateQueries({ queryKey: listsKey(this.cluster, null), predicate: mayRefetch });
  }

  private readNode(path: string): void {
    const queryKey = nodeKey(this.cluster, path);
    this.nodes.request(path, () => this.client.invalidateQueries({ queryKey }));
  }

  private readChildren(path: string): void {
    const queryKey = childrenKey(this.cluster, path);
    this.lists.request(path, () => this.client.invalidateQueries({ queryKey, predicate: mayRefetch }));
  }

  private readHistory(): void {
    const queryKey = apiKey('GET clusters/[cluster]/changes', { cluster: this.cluster });
    this.lists.request('history', () => this.client.invalidateQueries({ queryKey }));
  }

  private patchStat(path: string, stat: StatView): void {
    this.client.setQueriesData<NodeResponse>({ queryKey: nodeKey(this.cluster, path) }, (node) =>
      node === undefined ? undefined : { ...node, stat },
    );
  }
}

/** A list that was too large is read again only on request. Requesting it on every change brings servers down. */
function mayRefetch(query: Query): boolean {
  return !isApiError(query.state.error, 'TOO_LARGE');
}
