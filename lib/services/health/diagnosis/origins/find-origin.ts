import 'server-only';
import pMap from 'p-map';
import type { LoadRate } from '@/lib/api/load';
import type { Problem, ProblemOrigin } from '@/lib/api/problems';
import { readingEveryMs } from '@/lib/api/reading';
import { minuteMs } from '@/lib/base/duration';
import { hostOf } from '@/lib/services/core/command-output/connections';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { isDescendant, parentPath } from '@/lib/protocol/path';
import { formatSessionId, parseSessionId } from '@/lib/protocol/session-id';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { isTooLongList } from '@/lib/services/core/clusters/long-lists';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { clusterProber } from '@/lib/services/core/probes/prober';
import type { SessionReading } from '@/lib/services/ensemble/sessions/session-reading';
import type { WatchReading } from '@/lib/services/ensemble/sessions/watch-reading';
import { topLoadOf } from '../../load/load';
import { requestRates } from '../analysis/client-hosts';
import { mainHolder, mainSubtree } from '../analysis/holders';
import { sessionsIfCheap, watchesIfCheap } from './client-lists';
import { stormSource, type Version } from './storm';
import { treeGrowth, type GrowthTreeReader } from './tree-growth';
import { writerOf, type ConnectionsSnapshot } from './writers';

/**
 * Queries members for the path and the client that cause a problem. It shares expensive readings with the pages, makes
 * only those that a page would load automatically, and reads a bounded number of Stats. It finds a growing subtree by
 * sampling Stats, because `getAllChildrenNumber` scans the whole tree. Detecting the problem itself costs no extra
 * requests.
 */

/** The Stats of this many most-watched znodes are compared. */
const watchedMax = 50;
const concurrentReads = 32;

async function readStats(cluster: ClusterSettings, paths: readonly string[]): Promise<(Stat | null)[]> {
  await pacesOf(cluster).reads.wait(paths.length);
  const client = clusterSession(cluster).use();
  const read = async (path: string) => {
    const stat = await shownStat(client, path);
    return stat === 'hidden' ? null : stat;
  };
  return pMap(paths, read, { concurrency: concurrentReads });
}

const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms).unref());

interface WriterSamples {
  /** The transactions that changed each znode or its children. */
  readonly zxids: ReadonlyMap<string, ReadonlySet<bigint>>;
  readonly snapshots: readonly ConnectionsSnapshot[];
  readonly first: ReadonlyMap<string, Version>;
  readonly last: ReadonlyMap<string, Version>;
}

/** A writer keeps writing while members are queried, so a few Stats are sampled during that time. */
const statSamples = { most: 60, znodes: 5, everyMs: 25 };

/** Reads all connections twice, and the Stats of some znodes before, during and after each reading. */
async function watchWriters(
  cluster: ClusterSettings,
  paths: readonly string[],
  changeOf: (stat: Stat) => { readonly zxid: bigint; readonly version: number },
): Promise<WriterSamples> {
  const zxids = new Map<string, Set<bigint>>(paths.map((path) => [path, new Set()]));
  const sample = async (some = paths) => {
    const at = clock.now();
    const stats = await readStats(cluster, some);
    return new Map(
      some.flatMap((path, index): [string, Version][] => {
        const stat = stats[index]!;
        if (stat === null) return [];
        const { zxid, version } = changeOf(stat);
        zxids.get(path)!.add(zxid);
        return [[path, { at, version }]];
      }),
    );
  };
  const snapshots: ConnectionsSnapshot[] = [];
  const takeSnapshot = async () => {
    let isOver = false;
    const reading = sessionsIfCheap(cluster).finally(() => (isOver = true));
    for (let count = 0; !isOver && count < statSamples.most; count += 1) {
      await sample(paths.slice(0, statSamples.znodes));
      await Promise.race([reading, pause(statSamples.everyMs)]);
    }
    const sessions = await reading;
    if (sessions !== null && sessions.at !== snapshots.at(-1)?.at) snapshots.push(sessions);
  };
  const first = await sample();
  await takeSnapshot();
  await sample();
  // Readings are cached, so an earlier request would return the same one.
  await pause(readingEveryMs + 100);
  await sample();
  await takeSnapshot();
  return { zxids, snapshots, first, last: await sample() };
}

function writerView(
  cluster: ClusterSettings,
  { snapshots, zxids }: WriterSamples,
  path: string,
): ProblemOrigin['client'] {
  const own = clusterSession(cluster).view().sessionId;
  const writer = writerOf(snapshots, zxids.get(path) ?? new Set(), own === null ? null : parseSessionId(own));
  if (writer === null) return null;
  const { address, session, perSecond, isCertain } = writer;
  return { address, session: formatSessionId(session), count: perSecond, isCertain };
}

async function stormOrigin(cluster: ClusterSettings): Promise<ProblemOrigin> {
  const reading = await watchesIfCheap(cluster);
  const counts = new Map(
    [...(reading?.byPath ?? [])].flatMap(([serverPath, sessions]): [string, number][] => {
      const path = belowChroot(cluster, serverPath);
      return path === null ? [] : [[path, sessions.length]];
    }),
  );
  const most = [...counts].sort(([, left], [, right]) => right - left).slice(0, watchedMax);
  if (most.length === 0) return { place: null, client: null };
  const paths = most.map(([path]) => path);
  const seen = await watchWriters(cluster, paths, ({ mzxid, version }) => ({ zxid: mzxid, version }));
  const source = stormSource(counts, seen.first, seen.last);
  if (source === null) return { place: null, client: null };
  const { path, changesPerSecond, watches } = source;
  return { place: { path, count: changesPerSecond, watches }, client: writerView(cluster, seen, path) };
}

export function growthTreeReader(cluster: ClusterSettings): GrowthTreeReader {
  return {
    stats: async (paths) =>
      (await readStats(cluster, paths)).map((stat) => {
        if (stat === null) return null;
        const { ctime, mtime, dataLength, numChildren } = stat;
        return { ctime: Number(ctime), mtime: Number(mtime), dataLength, numChildren };
      }),
    async children(path) {
      const client = clusterSession(cluster).use();
      try {
        const { children } = (await client.getChildren(path)).value;
        return path === '/' ? children.filter((name) => !client.isSystem(`/${name}`)) : children;
      } catch (error) {
        const isClosed = isKeeperError(error, 'NONODE') || isKeeperError(error, 'NOAUTH');
        if (isClosed || isTooLongList(error)) return [];
        throw error;
      }
    },
  };
}

async function treeOrigin(cluster: ClusterSettings, problem: Problem): Promise<ProblemOrigin> {
  const { kind, since, value, against } = problem;
  const figure = (name: 'znodes' | 'dataBytes') =>
    Math.max(
      1,
      ...clusterProber(cluster)
        .list()
        .map(({ reading }) => reading?.[name] ?? 0),
    );
  const grown = value - (against ?? 0);
  const growth = await treeGrowth(growthTreeReader(cluster), {
    since,
    newShare: grown / value,
    bytesEach: figure('dataBytes') / figure('znodes'),
  });
  const place = mainSubtree(kind === 'moreData' ? growth.bytes : growth.znodes);
  // A subtree with less than half of the growth does not explain it.
  if (place === null || place.count < grown / 2) return { place: null, client: null };
  const seen = await watchWriters(cluster, [place.of], ({ pzxid, cversion }) => ({
    zxid: pzxid,
    version: cversion,
  }));
  const grows = seen.first.get(place.of)?.version !== seen.last.get(place.of)?.version;
  return {
    place: { path: place.of, count: place.count, watches: null },
    client: grows ? writerView(cluster, seen, place.of) : null,
  };
}

async function queueOrigin(cluster: ClusterSettings, { origin }: Problem): Promise<ProblemOrigin> {
  const place = origin?.place ?? null;
  if (place === null) return { place: null, client: null };
  const { path } = place;
  const seen = await watchWriters(cluster, [path], ({ pzxid, cversion }) => ({
    zxid: pzxid,
    version: cversion,
  }));
  return { place, client: writerView(cluster, seen, path) };
}

function byHost(reading: SessionReading, countOf: (session: bigint) => number): Map<string, number> {
  const counts = new Map<string, number>();
  for (const [id, { connection }] of reading.sessions) {
    if (connection === null) continue;
    const host = hostOf(connection.address);
    counts.set(host, (counts.get(host) ?? 0) + countOf(id));
  }
  return counts;
}

function holderView(counts: ReadonlyMap<string, number>): ProblemOrigin['client'] {
  const main = mainHolder(counts);
  return main === null ? null : { address: main.of, session: null, count: main.count, isCertain: true };
}

function subtreeView(
  cluster: ClusterSettings,
  weights: Iterable<readonly [string, number]>,
): ProblemOrigin['place'] {
  const shown = new Map<string, number>();
  for (const [serverPath, weight] of weights) {
    const path = belowChroot(cluster, serverPath);
    if (path !== null) shown.set(path, (shown.get(path) ?? 0) + weight);
  }
  const main = mainSubtree(shown);
  return main === null ? null : { path: main.of, count: main.count, watches: null };
}

async function connectionsOrigin(
  cluster: ClusterSettings,
  { kind, member, since }: Problem,
): Promise<ProblemOrigin> {
  const reading = await sessionsIfCheap(cluster);
  if (reading === null) return { place: null, client: null };
  const counts = byHost(reading, (id) => {
    const { connection, member: at } = reading.sessions.get(id)!;
    if (kind === 'refusesClients') return Number(at === member);
    return Number((connection?.connectedAt ?? Infinity) >= since);
  });
  return { place: null, client: holderView(counts) };
}

async function ephemeralsOrigin(cluster: ClusterSettings): Promise<ProblemOrigin> {
  const reading = await sessionsIfCheap(cluster);
  const ephemerals = reading?.ephemerals ?? null;
  if (reading === null || ephemerals === null) return { place: null, client: null };
  const paths = [...ephemerals.values()].flat();
  return {
    place: subtreeView(
      cluster,
      paths.map((path) => [parentPath(path), 1]),
    ),
    client: holderView(byHost(reading, (id) => ephemerals.get(id)?.length ?? 0)),
  };
}

async function watchesOrigin(cluster: ClusterSettings): Promise<ProblemOrigin> {
  const watches = await watchesIfCheap(cluster);
  if (watches === null) return { place: null, client: null };
  const sessions = await sessionsIfCheap(cluster);
  return {
    place: subtreeView(
      cluster,
      [...watches.byPath].map(([path, watchers]) => [path, watchers.length]),
    ),
    client: sessions && holderView(byHost(sessions, (id) => watches.bySession.get(id)?.length ?? 0)),
  };
}

/** A host can be the one that sets the watches if its requests reach this share of their growth. */
const watcherShare = 0.6;

/** Returns the watches that were set between two readings. */
function newWatches(before: WatchReading, after: WatchReading): [path: string, session: bigint][] {
  return [...after.bySession].flatMap(([id, paths]) => {
    const known = new Set(before.bySession.get(id));
    return paths.flatMap((path): [string, bigint][] => (known.has(path) ? [] : [[path, id]]));
  });
}

/** Compares two readings, because the client with most watches need not be the one whose watches grow. */
async function growingWatchesOrigin(cluster: ClusterSettings, problem: Problem): Promise<ProblemOrigin> {
  const { member, since, value, against } = problem;
  const perSecond = ((value - against!) * 1_000) / (clock.now() - since);
  const read = () => Promise.all([watchesIfCheap(cluster), sessionsIfCheap(cluster)]);
  const [before, first] = await read();
  await pause(readingEveryMs + 100);
  const [after, last] = await read();
  const added = before && after ? newWatches(before, after) : [];
  const counts = new Map([...Map.groupBy(added, ([, id]) => id)].map(([id, all]) => [id, all.length]));
  // Members do not list watches on children.
  const isListed = after !== null && added.length >= (perSecond * readingEveryMs * watcherShare) / 1_000;
  if (isListed) {
    const place = subtreeView(
      cluster,
      added.map(([path]) => [parentPath(path), 1]),
    );
    const client = last && holderView(byHost(last, (id) => counts.get(id) ?? 0));
    const below = [...after.byPath].filter(([path]) =>
      isDescendant(path, fromChroot(cluster, place?.path ?? '/')),
    );
    const owned = last && byHost(last, (id) => after.bySession.get(id)?.length ?? 0);
    return {
      place: place && { ...place, count: below.reduce((sum, [, all]) => sum + all.length, 0) },
      client: client && { ...client, count: owned?.get(client.address) ?? 0 },
    };
  }
  const rates = [...requestRates(first && last ? [first, last] : [], member!, null)];
  const [only, other] = rates.filter(([, rate]) => rate >= perSecond * watcherShare);
  if (only === undefined || other !== undefined) return { place: null, client: null };
  return { place: null, client: { address: only[0], session: null, count: only[1], isCertain: false } };
}

type OriginFinder = (cluster: ClusterSettings, problem: Problem) => Promise<ProblemOrigin>;

/** A kind of problem selects one with `origin` in its rule. */
export const originFinders = {
  storm: stormOrigin,
  connections: connectionsOrigin,
  watches: watchesOrigin,
  growingWatches: growingWatchesOrigin,
  ephemerals: ephemeralsOrigin,
  queue: queueOrigin,
  tree: treeOrigin,
  load: loadOrigin,
} satisfies Readonly<Record<string, OriginFinder>>;

const isOutlier = (one: LoadRate): boolean => one.share >= 0.6 && one.perSecond >= 25;

/** Names the client and the top-level znode with most of the requests, from the summaries of the load. */
async function loadOrigin(cluster: ClusterSettings): Promise<ProblemOrigin> {
  const to = clock.now();
  const { client, path } = await topLoadOf(cluster, { from: to - minuteMs / 2, to });
  return {
    place: path && isOutlier(path) ? { path: path.path, count: path.perSecond, watches: null } : null,
    client:
      client && isOutlier(client)
        ? { address: client.address, session: null, count: client.perSecond, isCertain: true }
        : null,
  };
}
