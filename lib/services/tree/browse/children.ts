import 'server-only';
import { LRUCache } from 'lru-cache';
import type { Sight } from '@/lib/access/sight';
import type { ChildrenResponse } from '@/lib/api/znodes';
import { nameHas } from '@/lib/base/readable-names';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Answered } from '@/lib/client/session-client';
import { clock } from '@/lib/config/clock';
import { processSingleton } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { formatZxid } from '@/lib/protocol/zxid';
import { partStat } from '@/lib/data/subtree/part-stat';
import { requireShown } from '@/lib/services/core/access/sight';
import { guarded } from '@/lib/services/core/clusters/failures';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { namedChildren } from '@/lib/services/core/clusters/seen-children';
import { readStat } from '@/lib/services/core/clusters/shown-stat';
import { clusterSession, type ClusterSession } from '@/lib/services/core/clusters/sessions';
import { sortChildren } from './child-order';
import { provenanceOf, requirePath, statView } from '@/lib/services/core/clusters/views';

/**
 * Children lists. ZooKeeper gives a list only whole, so it is fetched once, sorted, kept as long as the parent's Stat
 * says that it is still the list, and handed out in pages. Every page costs one small read of the Stat.
 */

export interface ChildrenOptions {
  readonly path: string;
  readonly offset: number;
  readonly limit: number;
  readonly filter: string;
}

/** Names kept over all clusters and parents; about 100 bytes each. */
const cachedNamesMax = 1_500_000;
/** A list that keeps changing is fetched for at most a fifth of the time, and waited for no longer than this. */
const pauseFactor = 4;
const pauseMaxMs = 2_000;

interface Kept {
  readonly names: readonly string[];
  readonly stat: Stat;
  /** Epoch milliseconds: when it was asked for, and from when on it may be asked for again. */
  readonly askedAt: number;
  readonly againAt: number;
}

interface Shelf {
  readonly lists: LRUCache<string, Kept>;
  readonly fetching: Map<string, Promise<Answered<Kept>>>;
}

function shelf(): Shelf {
  return processSingleton('children', () => ({
    lists: new LRUCache<string, Kept>({
      maxSize: cachedNamesMax,
      sizeCalculation: (kept) => kept.names.length + 1,
    }),
    fetching: new Map<string, Promise<Answered<Kept>>>(),
  }));
}

/** Creates and deletes of children move both; a node deleted and created anew moves czxid. */
function sameList(left: Stat, right: Stat): boolean {
  return left.pzxid === right.pzxid && left.cversion === right.cversion && left.czxid === right.czxid;
}

/** A list of the cluster that stood at the same address before is not this one's. */
function listKey(cluster: string, path: string): string {
  return `${cluster} ${lineageOf(cluster).setBack?.at ?? 0} ${path}`;
}

async function fetchList(client: ZooKeeperClient, key: string, path: string): Promise<Answered<Kept>> {
  const askedAt = clock.now();
  const read = await client.getChildren(path);
  const names = await sortChildren(read.value.children);
  const againAt = clock.now() + Math.min(pauseMaxMs, pauseFactor * (clock.now() - askedAt));
  const kept = { names, stat: read.value.stat, askedAt, againAt };
  shelf().lists.set(key, kept);
  return { ...read, value: kept };
}

/**
 * The kept list where the Stat says it still stands, or where it was fetched after this request came; otherwise one
 * fetch, however many ask. A long list that changes all the time would else be fetched anew at each change.
 */
async function currentList(
  session: ClusterSession,
  path: string,
  since = clock.now(),
): Promise<Answered<Kept>> {
  const { lists, fetching } = shelf();
  const client = session.use();
  const found = await client.exists(path);
  if (found.value === null) throw new KeeperError('NONODE', { path });
  const key = listKey(session.settings.id, path);
  const kept = lists.get(key);
  if (kept !== undefined && sameList(kept.stat, found.value)) {
    return { ...found, value: { ...kept, stat: found.value } };
  }
  if (kept !== undefined && kept.askedAt >= since) return { ...found, value: kept };
  const underway = fetching.get(key);
  const pauseMs = (kept?.againAt ?? 0) - clock.now();
  if (underway === undefined && pauseMs <= 0) {
    const fetch = fetchList(client, key, path).finally(() => fetching.delete(key));
    fetching.set(key, fetch);
    return fetch;
  }
  const read = await underway;
  if (read !== undefined && sameList(read.value.stat, found.value)) return read;
  if (read === undefined) await new Promise((resolve) => setTimeout(resolve, pauseMs));
  return currentList(session, path, since);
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

/** For whoever sees only some of the children, or only their names. */
async function seenList(session: ClusterSession, sight: Sight, path: string): Promise<Listed> {
  const client = session.use();
  const found = sight.sees(path) ? await readStat(client, path) : null;
  if (found?.value === null) throw new KeeperError('NONODE', { path });
  const named = await namedChildren(client, sight, path);
  const names = named === null ? (await currentList(session, path)).value.names : await sortChildren(named);
  const { member } = client.status;
  return {
    names,
    stat: found === null ? null : statView(partStat(found.value, names.length)),
    provenance: { member: member ?? '', at: clock.now(), zxid: formatZxid(client.lastZxid) },
  };
}

/** Names of children that are there now, as far as they are shown; none where the znode is gone. */
export async function namesNow(
  session: ClusterSession,
  sight: Sight,
  path: string,
): Promise<readonly string[]> {
  try {
    const named = await namedChildren(session.use(), sight, path);
    return named ?? (await currentList(session, path)).value.names;
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return [];
    throw error;
  }
}

/** One page of the sorted children that match the filter. */
export function readChildren(cluster: ClusterSettings, options: ChildrenOptions): Promise<ChildrenResponse> {
  const { path, offset, limit, filter } = options;
  requirePath(path);
  const sight = requireShown(cluster, path);
  const session = clusterSession(cluster);
  return guarded(session, path, async () => {
    const isWhole = sight.seesBelow(path);
    const { names, stat, provenance } = await (isWhole
      ? wholeList(session, path)
      : seenList(session, sight, path));
    const matching = matchingNames(names, filter);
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

/** Called when the console changed who may read a node: a kept list must not outlive the permission. */
export function forgetChildren(cluster: ClusterSettings, path: string): void {
  shelf().lists.delete(listKey(cluster.id, path));
}
