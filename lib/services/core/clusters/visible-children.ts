import 'server-only';
import pMap from 'p-map';
import type { Visibility } from '@/lib/access/visibility';
import type { StatView } from '@/lib/api/common';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import type { Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import { partStat } from '@/lib/data/subtree/part-stat';
import { currentVisibility } from '../access/visibility';
import { shownStat } from './shown-stat';
import { statView } from './views';

const concurrency = 16;

/**
 * Returns the existing children that the roles name, or null if all names are visible. The full list is never read,
 * because it may be long and its length must not leak.
 */
export async function namedChildren(
  client: ZooKeeperClient,
  visibility: Visibility,
  path: string,
): Promise<string[] | null> {
  const names = visibility.children(path);
  if (names === null) return null;
  const stats = await pMap([...names], (name) => shownStat(client, joinPath(path, name)), { concurrency });
  return [...names].filter((_, index) => stats[index] !== null);
}

/**
 * Returns the Stat with only the caller's visible children counted. A write still gets its Stat if the connection is
 * lost before they are counted.
 */
export async function visibleStat(
  cluster: string,
  client: ZooKeeperClient,
  path: string,
  stat: Stat,
): Promise<StatView> {
  const visibility = currentVisibility(cluster);
  if (visibility.seesBelow(path)) return statView(stat);
  const children = await namedChildren(client, visibility, path).catch((error: unknown) => {
    if (isConnectionFault(error)) return [];
    throw error;
  });
  return statView(partStat(stat, children?.length ?? stat.numChildren));
}
