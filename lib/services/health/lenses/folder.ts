import 'server-only';
import type { ChildRow, ChildrenResponse } from '@/lib/api/znodes';
import { isApiError } from '@/lib/api/errors';
import { childrenPageMax } from '@/lib/api/limits';
import { urlOfName } from '@/lib/base/url-names';
import type { ClusterSettings } from '@/lib/config/settings';
import { joinPath } from '@/lib/protocol/path';
import { childrenAt, nodeAt, statsAt } from '@/lib/services/history/changes/past';
import { readChildren, type ChildrenOptions } from '@/lib/services/tree/browse/children';
import { readNode } from '@/lib/services/tree/browse/node';
import { readOverrides } from '@/lib/services/tree/browse/overrides';
import { readRows, type TreeReader } from '@/lib/services/tree/browse/rows';
import { readStats } from '@/lib/services/tree/browse/stats';
import { lensLabels } from './views';

/** Puts everything that the tree and the Children table show of a folder into one answer. */

export function treeReader(cluster: ClusterSettings, at: number | undefined): TreeReader {
  return {
    cluster,
    isPast: at !== undefined,
    children: (options) =>
      at === undefined ? readChildren(cluster, options) : childrenAt(cluster, options, at),
    stats: (path, names) =>
      at === undefined ? readStats(cluster, path, names) : statsAt(cluster, path, names, at),
    node: (options) => (at === undefined ? readNode(cluster, options) : nodeAt(cluster, options, at)),
  };
}

/** An instance is labelled with its address. Lenses know other labels, such as the names of ClickHouse's tables. */
export async function labelledRows(
  tree: TreeReader,
  path: string,
  names: readonly string[],
): Promise<ChildRow[]> {
  const rows = await readRows(tree, path, names);
  const known = lensLabels(tree.cluster);
  return rows.map((row) => {
    const { name, instance, stat } = row;
    const label = instance?.address ?? (stat === null ? undefined : known(joinPath(path, name)));
    return { ...row, label: !label || label === name || urlOfName(name) !== null ? null : label };
  });
}

/** The names are useful without the rest, which the caller can request again. */
function omit(error: unknown): undefined {
  if (!isApiError(error)) throw error;
}

/** Returns a page of names, and the rows of the first `count` of them. */
export async function readFolder(
  tree: TreeReader,
  options: ChildrenOptions,
  count: number,
): Promise<ChildrenResponse> {
  const { path, limit } = options;
  // The rules depend on all providers, however few of their names are wanted.
  const list = await tree.children({ ...options, limit: childrenPageMax });
  const names = list.names.slice(0, limit);
  const [rows, overrides] = await Promise.all([
    labelledRows(tree, path, names.slice(0, count)).catch(omit),
    readOverrides(tree, path, list.names).catch(omit),
  ]);
  return { ...list, names, rows, overrides };
}
