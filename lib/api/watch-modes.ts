import { isDescendant, parentPath } from '@/lib/protocol/path';
import { ignoredPatterns, isIgnored } from './ignored-paths';

/** Which changes a user's watch reports. Every page loads this file, so it has no schemas. */

export const watchScopes = ['value', 'children', 'node', 'subtree'] as const;
/** `node` is the value and the children. Every scope includes the creation and deletion of the znode itself. */
export type WatchScope = (typeof watchScopes)[number];

export interface WatchFilter {
  readonly path: string;
  readonly mode: WatchScope;
  /** Patterns of the subtrees below `path` that are left out. The top znode of such a subtree is left out too. */
  readonly ignored?: readonly string[] | undefined;
}

export const watchLimits = {
  /** For each user and cluster. */
  watches: 100,
  /** Different paths and modes of all users and scripts in a cluster. */
  clusterWatches: 1_000,
  pathLength: 4_096,
  /** Ignored subtrees of one watch. */
  ignored: 50,
  /** Open streams of scripts in a cluster, and their different paths within an hour. */
  streams: 200,
  scriptWatches: 500,
  /** Without a recorder, old values are kept for this many znodes and bytes of one watch, and of all in a cluster. */
  znodes: 20_000,
  bytes: 64 * 2 ** 20,
  clusterZnodes: 100_000,
  clusterBytes: 256 * 2 ** 20,
  /** Members without recursive watches need two watches for each znode. */
  oneTimeZnodes: 5_000,
  oneTimeClusterZnodes: 20_000,
  /** The rows of one answer about a watch's differences, and the znodes that it compares. */
  differences: 1_000,
  comparedZnodes: 100_000,
  /** Unread changes are counted up to this number. */
  unread: 100,
  idleDays: 30,
} as const;

/** Whether a watch reports a change. A gap concerns the whole subtree of its path. */
export function watchCovers(
  watch: WatchFilter,
  { kind, path }: { readonly kind: string; readonly path: string },
): boolean {
  const { mode, ignored } = watch;
  if (isIgnored(ignoredPatterns(watch.path, ignored), path)) return false;
  if (mode === 'subtree' && isDescendant(path, watch.path)) return true;
  if (kind === 'gap') return path === watch.path || isDescendant(watch.path, path);
  if (kind === 'set' || kind === 'acl') return path === watch.path && mode !== 'children';
  return path === watch.path || (mode !== 'value' && path !== '/' && parentPath(path) === watch.path);
}

/** Whether an application's row is severe enough to be listed above the changed values. */
export const isLeading = ({ outcome }: { readonly outcome: string }): boolean =>
  ['fewer', 'lostServices', 'lostBrokers', 'changed'].includes(outcome);
