import 'server-only';
import { LRUCache } from 'lru-cache';
import { watchCovers, type WatchFilter } from '@/lib/api/watch-modes';
import { isConnectionFault } from '@/lib/client/faults';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import type { Sibling } from './applications';
import type { NetChanges } from './net-changes';
import { urlRegistration, valueRegistration } from './registration';

/** The history has only what changed. To count an application's instances, this lists the folders that it registers in. */

const readAtOnce = 20;
/** In a larger folder, each znode counts as an instance. */
const valuesMax = 100;
/** A folder that could not be listed is tried again after this time. */
const retryMs = 10_000;

interface Listing {
  /** It has all changes up to this id. */
  readonly position: number;
  readonly names: Promise<readonly string[] | null>;
}

/** Several watches ask for the same folders after the same change. */
const listings = perCluster(
  'registryListings',
  (_: ClusterSettings) => new LRUCache<string, Listing>({ max: 500, ttl: 10_000, ttlAutopurge: true }),
  (cache) => cache.clear(),
);

/** Resolves with null if no member answers, or an ACL denies it. */
async function childrenOf(cluster: ClusterSettings, folder: string): Promise<readonly string[] | null> {
  const session = clusterSession(cluster);
  // An idle session is closed, as at night, and opens again on use. So give up only if it has failed.
  const { state, fault } = session.view();
  if (state !== 'connected' && fault !== null) return null;
  await pacesOf(cluster).reads.wait(2);
  try {
    const client = session.use();
    // Sync first, because the member may lag behind the history.
    const [, { value }] = await Promise.all([client.sync(folder), client.getChildren(folder)]);
    return value.children;
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return [];
    if (isKeeperError(error, 'NOAUTH') || isConnectionFault(error)) return null;
    throw error;
  }
}

function sharedListing(cluster: ClusterSettings, folder: string, position: number): Listing['names'] {
  const known = listings(cluster).get(folder);
  if (known !== undefined && known.position >= position) return known.names;
  const names = childrenOf(cluster, folder);
  listings(cluster).set(folder, { position, names });
  return names;
}

/** Returns null if the value is hidden or gone. */
async function textAt(cluster: ClusterSettings, gate: ValueGate, path: string): Promise<string | null> {
  if (await gate.hides(path)) return null;
  await pacesOf(cluster).reads.wait(1);
  try {
    return String((await clusterSession(cluster).use().getData(path)).value.data);
  } catch (error) {
    if (isKeeperError(error, 'NONODE') || isKeeperError(error, 'NOAUTH') || isConnectionFault(error))
      return null;
    throw error;
  }
}

const hasUuid = (path: string): boolean => /\/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(path);

/** Reads the values of znodes that are named by UUID. After a crash, one instance has two until its old session expires. */
async function siblingsAt(
  cluster: ClusterSettings,
  paths: readonly string[],
  isListOfUrls: boolean,
): Promise<Sibling[]> {
  const gate = new ValueGate(cluster);
  const found = await Promise.all(
    paths.map(async (path): Promise<Sibling | null> => {
      if (isListOfUrls) return urlRegistration(path);
      const text = hasUuid(path) && paths.length <= valuesMax ? await textAt(cluster, gate, path) : null;
      return valueRegistration(path, true, text) ?? { application: '', address: nodeName(path), service: '' };
    }),
  );
  return found.flatMap((one) =>
    one === null ? [] : { application: one.application, address: one.address, service: one.service },
  );
}

/** The unchanged registrations of one comparison, as its caller may see them. */
export class Siblings {
  private readonly known = new Map<string, readonly Sibling[]>();
  private readonly failedAt = new Map<string, number>();

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly watch: WatchFilter,
  ) {}

  readonly of = (folder: string): readonly Sibling[] | undefined => this.known.get(folder);

  /** Call this for each new change. It drops the cached listing, which may have been read before or after that change. */
  forget(kind: string, path: string): void {
    if (kind === 'gap') this.known.clear();
    else if (path !== '/') this.known.delete(parentPath(path));
  }

  missing(folders: readonly string[]): string[] {
    const isDue = (folder: string): boolean =>
      performance.now() - (this.failedAt.get(folder) ?? -Infinity) >= retryMs;
    return [...new Set(folders)].filter((folder) => !this.known.has(folder) && isDue(folder));
  }

  /** Returns false if time ran out. */
  async read(folders: readonly string[], net: NetChanges, position: number, endMs: number): Promise<boolean> {
    const { sees } = currentVisibility(this.cluster.id);
    const isShown = (path: string): boolean =>
      sees(path) && watchCovers(this.watch, { kind: 'create', path });
    const readOne = async (folder: string): Promise<void> => {
      const names = await sharedListing(this.cluster, folder, position);
      if (names === null) return void this.failedAt.set(folder, performance.now());
      const paths = names
        .map((name) => joinPath(folder, name))
        .filter((path) => !net.znodes.has(path) && isShown(path));
      const isListOfUrls =
        nodeName(folder) === 'providers' || names.some((name) => name.includes('%3A%2F%2F'));
      this.known.set(folder, await siblingsAt(this.cluster, paths, isListOfUrls));
    };
    for (let at = 0; at < folders.length; at += readAtOnce) {
      if (at > 0 && performance.now() > endMs) return false;
      await Promise.all(folders.slice(at, at + readAtOnce).map(readOne));
    }
    return true;
  }
}
