import 'server-only';
import type { Visibility } from '@/lib/access/visibility';
import type { ChildrenResponse } from '@/lib/api/znodes';
import { nameHas } from '@/lib/base/readable-names';
import { hideSecrets } from '@/lib/base/secrets/hide';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { formatZxid } from '@/lib/protocol/zxid';
import { partStat } from '@/lib/data/subtree/part-stat';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { readStat } from '@/lib/services/core/clusters/shown-stat';
import { clusterSession, type ClusterSession } from '@/lib/services/core/clusters/sessions';
import { provenanceOf, requirePath, statView } from '@/lib/services/core/clusters/views';
import { currentList } from './child-lists';
import { selectedChildren } from './visible-children';

/** Pages a znode's children. Each page costs one read of the Stat. */

export interface ChildrenOptions {
  readonly path: string;
  readonly offset: number;
  readonly limit: number;
  readonly filter: string;
  /** The filter then matches no part of a secret. */
  readonly hidesSecrets?: boolean;
}

export function matchingNames(names: readonly string[], filter: string): readonly string[] {
  if (filter === '') return names;
  const wanted = filter.toLowerCase();
  return names.filter((name) => nameHas(name, wanted));
}

type Listed = Pick<ChildrenResponse, 'stat' | 'provenance'> & { readonly names: readonly string[] };

async function wholeList(session: ClusterSession, path: string): Promise<Listed> {
  const list = await currentList(session, path);
  const { names, stat } = list.value;
  return { names, stat: statView(stat), provenance: provenanceOf(list) };
}

/** For a caller who sees only some of the children, or only their names. */
async function visibleList(session: ClusterSession, visibility: Visibility, path: string): Promise<Listed> {
  const client = session.use();
  const found = visibility.sees(path) ? await readStat(client, path) : null;
  if (found?.value === null) throw new KeeperError('NONODE', { path });
  const selected = await selectedChildren(session, visibility, path);
  const names = selected ?? (await currentList(session, path)).value.names;
  const { member } = client.status;
  return {
    names,
    stat: found === null ? null : statView(partStat(found.value, names.length)),
    provenance: { member: member ?? '', at: clock.now(), zxid: formatZxid(client.lastZxid) },
  };
}

/** Returns the names of the visible children, or none if the znode does not exist. */
export async function visibleChildNames(
  session: ClusterSession,
  visibility: Visibility,
  path: string,
): Promise<readonly string[]> {
  try {
    const selected = await selectedChildren(session, visibility, path);
    return selected ?? (await currentList(session, path)).value.names;
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return [];
    throw error;
  }
}

export function readChildren(cluster: ClusterSettings, options: ChildrenOptions): Promise<ChildrenResponse> {
  const { path, offset, limit, filter } = options;
  requirePath(path);
  const visibility = requireVisible(cluster, path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const isWhole = visibility.seesBelow(path);
    const { names, stat, provenance } = await (isWhole
      ? wholeList(session, path)
      : visibleList(session, visibility, path));
    const found = matchingNames(names, filter);
    const isNarrowed = options.hidesSecrets === true && filter !== '';
    const matching = isNarrowed
      ? found.filter((name) => nameHas(hideSecrets(name), filter.toLowerCase()))
      : found;
    return {
      path,
      stat,
      isWay: stat === null,
      total: names.length,
      matching: matching.length,
      offset,
      names: matching.slice(offset, offset + limit),
      provenance,
    };
  });
}
