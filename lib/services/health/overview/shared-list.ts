import 'server-only';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { LRUCache } from 'lru-cache';
import { detachedBytes } from '@/lib/protocol/detached-bytes';
import { isAssignedTo, roleSubjectsOf, type ClusterPermissions } from '@/lib/access/roles';
import type { Viewer } from '@/lib/access/viewer';
import { clustersResponse, clusterView as clusterViewSchema } from '@/lib/api/clusters';
import { clock } from '@/lib/config/clock';
import { consoleHost, encodingHeader } from '@/lib/config/host';
import { acceptsGzip } from '@/lib/services/core/http/compressed';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { currentActor } from '@/lib/services/core/access/actor';
import { knowsCluster } from '@/lib/services/core/access/decide';
import { needsLogin } from '@/lib/services/core/access/person';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { actionCount } from '@/lib/services/core/clusters/actions';
import { isLargeFleet } from '@/lib/services/core/meter/large-fleet';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { clusterView, listDetails } from './clusters';

/**
 * The list of many clusters, as JSON. Viewers with equal permissions share it, and a request serializes only the
 * clusters that have changed. A user's action and a reload take effect at once.
 */

/** A shorter list is cheap enough to be built for each request. */
export const sharedFromClusters = 20;
/**
 * `row` bounds the age of facts that change without a reading or an action, such as the state of a job. `list` is the
 * age at which a request starts the next list. Meanwhile callers get the `previous` one, so that they need not wait.
 */
const keptMs = {
  usual: { row: 5_000, list: 500, previous: 2_000 },
  largeFleet: { row: 12_000, list: 1_000, previous: 15_000 },
};
const limits = () => (isLargeFleet() ? keptMs.largeFleet : keptMs.usual);
/** How long building blocks other requests. The slices grow while a caller waits, because on a busy console each pause is long. */
const sliceMs = { first: 5, most: 160 };

/** What something was built from, compared by identity, and when. */
interface Stamp {
  readonly sources: readonly unknown[];
  readonly at: number;
}

const isCurrent = (kept: Stamp, now: Stamp, ageMaxMs: number): boolean =>
  Math.abs(now.at - kept.at) < ageMaxMs &&
  now.sources.every((source, index) => source === kept.sources[index]);

/** Equal for callers who have the same permissions in every cluster. */
function accessKey(): string {
  const { person } = currentActor();
  if (person === 'console' || !needsLogin()) return 'all';
  if (person === null) return 'none';
  const names = roleSubjectsOf(person.claims);
  const { roles } = consoleHost().settings.access;
  const assigned = roles.flatMap((role, index) => (isAssignedTo(role, names) ? [index] : []));
  return JSON.stringify([assigned, person.limits]);
}

interface Rows {
  stamp: Stamp;
  /** By the permissions in this cluster, or by the access key if those in other clusters matter too. */
  readonly texts: Map<ClusterPermissions | string, string>;
}

const rowsOf = perCluster(
  'clusterRows',
  (_: ClusterSettings): Rows => ({ stamp: { sources: [], at: -Infinity }, texts: new Map() }),
  'forget',
);

function rowText(cluster: ClusterSettings, key: string): string {
  const rows = rowsOf(cluster);
  const sources = [consoleHost().settings, actionCount(cluster.id), ...clusterProber(cluster).list()];
  const stamp = { sources, at: clock.now() };
  if (!isCurrent(rows.stamp, stamp, limits().row)) {
    rows.stamp = stamp;
    rows.texts.clear();
  }
  const viewer = currentViewer(cluster.id);
  const known = rows.texts.get(viewer.reach) ?? rows.texts.get(key);
  if (known !== undefined) return known;
  // Jobs may involve other clusters, and are filtered unless the viewer may read everything here.
  let involvesOthers = !viewer.reach.hasAll('read');
  const observed: Viewer = {
    reach: viewer.reach,
    permissionsIn(id) {
      involvesOthers ||= id !== cluster.id;
      return viewer.permissionsIn(id);
    },
    get readsAll() {
      involvesOthers = true;
      return viewer.readsAll;
    },
  };
  const text = JSON.stringify(clusterViewSchema.parse(clusterView(cluster, observed)));
  rows.texts.set(involvesOthers ? key : viewer.reach, text);
  return text;
}

interface Body {
  readonly plain: Buffer<ArrayBuffer>;
  readonly gzipped: Buffer<ArrayBuffer>;
}

interface Build {
  readonly stamp: Stamp;
  hasWaiter: boolean;
}

async function buildBody(key: string, build: Build): Promise<Body> {
  const { settings } = consoleHost();
  let slice = { began: performance.now(), ms: sliceMs.first };
  const rows: string[] = [];
  for (const cluster of settings.clusters) {
    if (knowsCluster(cluster.id)) rows.push(rowText(cluster, key));
    if (performance.now() - slice.began < slice.ms) continue;
    await nextTurn();
    slice = { began: performance.now(), ms: Math.min(sliceMs.most, slice.ms * (build.hasWaiter ? 2 : 1)) };
    // The key names roles by their position, which a reload can change.
    if (consoleHost().settings !== settings) return sharedBody();
  }
  const details = { ...listDetails(), ...(isLargeFleet() && { builtAt: build.stamp.at }) };
  const empty = JSON.stringify(clustersResponse.parse({ clusters: [], ...details }));
  const plain = Buffer.from(empty.replace('"clusters":[]', () => `"clusters":[${rows.join(',')}]`));
  // Each chunk of output takes a turn of the event loop.
  const gzipped = await promisify(gzip)(plain, { level: 3, chunkSize: 262_144 });
  return { plain, gzipped: detachedBytes(gzipped) };
}

/** The lists for one access key. */
interface Lists {
  last: { readonly stamp: Stamp; readonly body: Body } | null;
  next: { readonly build: Build; readonly body: Promise<Body> } | null;
}

function startBuild(lists: Lists, key: string, stamp: Stamp): NonNullable<Lists['next']> {
  const build = { stamp, hasWaiter: false };
  const next = { build, body: buildBody(key, build) };
  const settle = (last: Lists['last']) => {
    if (lists.next === next) Object.assign(lists, { last, next: null });
  };
  // After a failure, the next caller waits for its own build, and so gets the error.
  next.body.then(
    (body) => settle({ stamp, body }),
    () => settle(null),
  );
  return (lists.next = next);
}

const clusterLists = singleton('clusterLists', () => new LRUCache<string, Lists>({ max: 16 }));

function sharedBody(): Body | Promise<Body> {
  const key = accessKey();
  const all = clusterLists();
  const lists = all.get(key) ?? { last: null, next: null };
  all.set(key, lists);
  const stamp = { sources: [consoleHost().settings, actionCount()], at: clock.now() };
  const { last } = lists;
  if (last !== null && isCurrent(last.stamp, stamp, limits().list)) return last.body;
  const isBuilding = lists.next !== null && isCurrent(lists.next.build.stamp, stamp, Infinity);
  const next = isBuilding ? lists.next! : startBuild(lists, key, stamp);
  if (last !== null && isCurrent(last.stamp, stamp, limits().previous)) return last.body;
  next.build.hasWaiter = true;
  return next.body;
}

export async function sharedListResponse(request: Request, headers: Headers): Promise<Response> {
  const { plain, gzipped } = await sharedBody();
  headers.set('vary', 'accept-encoding');
  if (!acceptsGzip(request)) return new Response(plain, { headers });
  headers.set(encodingHeader, 'gzip');
  return new Response(gzipped, { headers });
}
