import 'server-only';
import pMap from 'p-map';
import type { Sight } from '@/lib/access/sight';
import type { StatView } from '@/lib/api/common';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import type { Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import { partStat } from '@/lib/data/subtree/part-stat';
import { currentSight } from '../access/sight';
import { shownStat } from './shown-stat';
import { statView } from './views';

/** What is shown of a znode to somebody who sees only some of its children. */

const concurrency = 16;

/**
 * The children that roles name, as far as they exist; null where any child is shown. The whole list is never read: it may be long,
 * and how long it is must not show.
 */
export async function namedChildren(
  client: ZooKeeperClient,
  sight: Sight,
  path: string,
): Promise<string[] | null> {
  const names = sight.children(path);
  if (names === null) return null;
  const stats = await pMap([...names], (name) => shownStat(client, joinPath(path, name)), { concurrency });
  return [...names].filter((_, index) => stats[index] !== null);
}

/**
 * The Stat for whoever asks: figures of the children are of those that they see. A write has its Stat even if the connection is lost
 * before these are counted.
 */
export async function seenStat(
  cluster: string,
  client: ZooKeeperClient,
  path: string,
  stat: Stat,
): Promise<StatView> {
  const sight = currentSight(cluster);
  if (sight.seesBelow(path)) return statView(stat);
  const children = await namedChildren(client, sight, path).catch((error: unknown) => {
    if (isConnectionFault(error)) return [];
    throw error;
  });
  return statView(partStat(stat, children?.length ?? stat.numChildren));
}
