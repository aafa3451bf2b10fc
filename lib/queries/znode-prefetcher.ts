import type { QueryClient, QueryKey } from '@tanstack/react-query';
import { childrenQuery, firstRows } from './children';
import { knownNode } from './known-node';
import { pause } from './pause';
import type { RowStats } from './row-stats';
import { nodeQuery } from './znodes';

const prefetchedBytesMax = 65_536;
/** The pause after each answer, which limits a tab to four requests a second. */
const prefetchPauseMs = 250;

/**
 * Reads the znodes that the user is likely to open next: values that are too long to come with their rows, and short
 * lists of children. It sends one request at a time, and never asks to reveal a value. Opening the znode reads it again.
 */
export class ZnodePrefetcher {
  private wanted: readonly string[] = [];
  private isBusy = false;

  constructor(
    private readonly client: QueryClient,
    private readonly cluster: string,
    private readonly rows: RowStats,
  ) {}

  /** Replaces the paths that still wait. */
  want(paths: readonly string[]): void {
    this.wanted = paths;
    if (!this.isBusy) void this.work();
  }

  private async work(): Promise<void> {
    this.isBusy = true;
    while (this.wanted.length > 0) {
      const [path, ...rest] = this.wanted;
      this.wanted = rest;
      for (const read of [this.readValue, this.readChildren]) {
        const request = read(path!);
        if (request === null) continue;
        await request;
        await pause(prefetchPauseMs);
      }
    }
    this.isBusy = false;
  }

  private readonly readValue = (path: string): Promise<void> | null => {
    const { stat = null, fault = null } = this.rows.get(path) ?? {};
    if (stat === null || fault !== null || stat.dataLength > prefetchedBytesMax) return null;
    const isHidden = ['masked', 'noAuth'].includes(this.rows.details.get(path)?.unread ?? '');
    const query = nodeQuery(this.cluster, path);
    if (isHidden || knownNode(this.rows, path, true) !== undefined || this.isCached(query)) return null;
    return this.client.prefetchQuery({ ...query, retry: false }).then(() => {
      this.forgetFailure(query);
      void this.client.invalidateQueries({ queryKey: query.queryKey, type: 'inactive', refetchType: 'none' });
    });
  };

  private readonly readChildren = (path: string): Promise<void> | null => {
    const { stat = null, fault = null } = this.rows.get(path) ?? {};
    if (stat === null || fault !== null || stat.numChildren === 0 || stat.numChildren > firstRows)
      return null;
    const query = childrenQuery(this.client, this.cluster, path, '', null, this.rows);
    return this.isCached(query)
      ? null
      : this.client.prefetchQuery(query).then(() => this.forgetFailure(query));
  };

  private isCached({ queryKey }: { readonly queryKey: QueryKey }): boolean {
    const state = this.client.getQueryState(queryKey);
    return state !== undefined && (state.status !== 'pending' || state.fetchStatus !== 'idle');
  }

  /** Removes a failed prefetch from the cache, so that opening the znode later does not show the old error. */
  private forgetFailure({ queryKey }: { readonly queryKey: QueryKey }): void {
    this.client.removeQueries({ queryKey, type: 'inactive', predicate: ({ state }) => state.error !== null });
  }
}
