import 'server-only';
import pMap from 'p-map';
import type { ChildFilter } from '@/lib/access/child-filter';
import type { Visibility } from '@/lib/access/visibility';
import type { StatView } from '@/lib/api/common';
import { ConnectionFault, isConnectionFault } from '@/lib/client/faults';
import { partStat } from '@/lib/data/subtree/part-stat';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { isTooLongList, wideParentAdvice } from '@/lib/services/core/clusters/long-lists';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { statView } from '@/lib/services/core/clusters/views';
import { currentList } from './child-lists';
import { sortChildren } from './child-order';

const concurrency = 16;

async function existingChildren(
  session: ClusterSession,
  path: string,
  names: readonly string[],
): Promise<readonly string[]> {
  const client = session.use();
  const stats = await pMap(names, (name) => shownStat(client, joinPath(path, name)), { concurrency });
  return sortChildren(names.filter((_, index) => stats[index] !== null));
}

async function listedChildren(
  session: ClusterSession,
  path: string,
  shown: ChildFilter,
): Promise<readonly string[]> {
  try {
    return (await currentList(session, path)).value.names.filter((name) => shown.has(name));
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return [];
    const isRefused = isKeeperError(error, 'NOAUTH') || isTooLongList(error);
    // Children that a role names need no list.
    if (isRefused && shown.literalNames.length > 0)
      return existingChildren(session, path, shown.literalNames);
    if (!isTooLongList(error)) throw error;
    // The original message counts the hidden children.
    throw new ConnectionFault(
      'tooLarge',
      `The list of the children of ${path} is too long to be read. ${wideParentAdvice}`,
    );
  }
}

/**
 * Returns the existing children that the roles select, sorted, or null if all names are visible. The full list may be
 * long, so it is read only for a role with a prefix.
 */
export async function selectedChildren(
  session: ClusterSession,
  visibility: Visibility,
  path: string,
): Promise<readonly string[] | null> {
  const shown = visibility.children(path);
  if (shown === null) return null;
  const names = shown.exactNames;
  return names === null ? listedChildren(session, path, shown) : existingChildren(session, path, names);
}

/**
 * Returns the Stat with only the caller's visible children counted. A write still gets its Stat if they cannot be
 * counted, as after a lost connection.
 */
export async function visibleStat(session: ClusterSession, path: string, stat: Stat): Promise<StatView> {
  const visibility = currentVisibility(session.settings.id);
  if (visibility.seesBelow(path)) return statView(stat);
  const children = await selectedChildren(session, visibility, path).catch((error: unknown) => {
    if (isConnectionFault(error) || isKeeperError(error, 'NOAUTH')) return [];
    throw error;
  });
  return statView(partStat(stat, children?.length ?? stat.numChildren));
}
