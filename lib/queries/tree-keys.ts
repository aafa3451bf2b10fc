/**
 * The query keys of the tree. They are not derived from routes, because these queries hold more than one reply, and
 * because live events must match only the live tree, never a point in time.
 */

/** The key prefix of all znodes of the live tree. */
export const nodesKey = (cluster: string): readonly unknown[] => ['node', cluster];

export const nodeKey = (cluster: string, path: string): readonly unknown[] => [...nodesKey(cluster), path];

/** The key prefix of all lists, either live or at a point in time. */
export const listsKey = (cluster: string, at: number | null): readonly unknown[] =>
  at === null ? ['children', cluster] : ['childrenAt', cluster, at];

/** The key of one list. The filter comes last, so that a prefix matches all lists of a znode. */
export function childrenKey(
  cluster: string,
  path: string,
  filter?: string,
  at: number | null = null,
): readonly unknown[] {
  return [...listsKey(cluster, at), path, ...(filter === undefined ? [] : [filter])];
}

/**
 * Counts this tab's jobs and other bulk changes.
 * Results that are too expensive to refetch use it to notice that they are outdated.
 */
export const jobCountKey = (cluster: string): readonly unknown[] => ['jobCount', cluster];
