import 'server-only';
import type { ChartsQuery, MetricsResponse } from '@/lib/api/metrics';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { numberOf } from '@/lib/services/core/command-output/state';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { writeLater } from '@/lib/services/core/databases/write-batch';
import { latestMonitors, type Monitor } from '@/lib/services/core/probes/sources/monitors';
import { clusterProber } from '@/lib/services/core/probes/prober';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { KeyHistory } from './key-history';
import { kindOfKey, namesZnode } from './key-kinds';
import { keySeries, type KeyPoint } from './key-series';
import { KeyStore } from './key-store';
import { gapIntervals } from './series';

/** Serves any mntr key from the history in memory, and a charted key's older values from the database. */

/** The memory for all clusters together. Each cluster's share is proportional to its number of members. */
const historyBytesMax = 24 * 1_048_576;
/** With more members, each share would hold only minutes, so only clusters with a recently viewed chart keep a history. */
const membersMax = 200;
const keptAfterViewMs = 3_600_000;
const prefix = 'zk_';

const kept = perCluster('key histories', (cluster: ClusterSettings) => ({
  history: new KeyHistory(() => shareOf(cluster)),
  viewedAt: -Infinity,
  first: Promise.resolve(),
}));

const membersOf = (clusters: readonly ClusterSettings[]): number =>
  clusters.reduce((sum, { members }) => sum + members.length, 0);

function isKeptForAll(): boolean {
  const { clusters } = consoleHost().settings;
  return clusters.length <= membersMax && membersOf(clusters) <= membersMax;
}

const isViewed = ({ id }: ClusterSettings): boolean =>
  Math.abs(clock.now() - (kept.made(id)?.viewedAt ?? -Infinity)) <= keptAfterViewMs;

function shareOf(cluster: ClusterSettings): number {
  const { clusters } = consoleHost().settings;
  const all = membersOf(isKeptForAll() ? clusters : clusters.filter(isViewed));
  return (historyBytesMax * cluster.members.length) / Math.max(all, cluster.members.length);
}

type Monitors = readonly (readonly [member: string, monitor: Monitor])[];

const storedMinutes = perCluster('stored key minutes', (_cluster: ClusterSettings) => ({ last: -1 }));

/** Stores the charted keys once a minute. The replies of a cluster without any are not parsed. */
function storeKeys(cluster: ClusterSettings, at: number, monitors: () => Monitors): void {
  const minute = Math.floor(at / minuteMs);
  if (storedMinutes(cluster).last === minute) return;
  storedMinutes(cluster).last = minute;
  const db = metricsDatabase();
  const store = new KeyStore(db);
  const keys = store.keys(cluster.id);
  if (keys.length === 0) return;
  const replies = monitors().map(([member, monitor]) => [member, monitor.at - at, monitor.read()] as const);
  for (const { id, name } of keys) {
    const readings = replies.flatMap(([member, offsetMs, reply]): KeyPoint['readings'] => {
      const value = numberOf(reply.get(name));
      return value === null ? [] : [[member, value, offsetMs, numberOf(reply.get('uptime'))]];
    });
    writeLater(db, `key ${id} ${minute}`, () => store.add(id, { at, readings }));
  }
}

/** Stores the members' newest complete replies. It skips those of members that have stopped answering since. */
export function keepKeys(
  cluster: ClusterSettings,
  at: number,
  readings: ReadonlyMap<string, ProbeReading>,
): void {
  const latest = latestMonitors(cluster);
  const monitors = () =>
    [...latest].filter(([member, monitor]) => monitor.at >= (readings.get(member)?.at ?? Infinity));
  storeKeys(cluster, at, monitors);
  if (!isKeptForAll() && !isViewed(cluster)) {
    kept.forget(cluster.id);
    // `clear` would leave the replies in a discarded table, from which V8 promotes them to its old generation.
    for (const member of latest.keys()) latest.delete(member);
    return;
  }
  kept(cluster).history.add(at, new Map(monitors()));
}

/** Returns the history for a chart. If it was not being kept, it begins with a new reading. */
export async function viewKeyHistory(cluster: ClusterSettings): Promise<KeyHistory> {
  const isNew = !isKeptForAll() && !isViewed(cluster);
  const own = kept(cluster);
  own.viewedAt = clock.now();
  own.history.noteView(own.viewedAt);
  if (isNew)
    own.first = clusterProber(cluster)
      .refresh(0)
      .then((readings) => keepKeys(cluster, clock.now(), readings));
  await own.first;
  return own.history;
}

interface KeySources {
  readonly cluster: string;
  readonly history: KeyHistory;
  readonly store: KeyStore;
  readonly now: number;
}

/** Returns a key's points, and starts storing it. Memory has the finer ones, so the database adds only older ones. */
function pointsOf({ cluster, history, store, now }: KeySources, name: string, from: number, to: number) {
  const recent = history.points(name);
  const inMemory = { points: recent, since: history.since(name), isStored: false };
  try {
    const id = store.view(cluster, name, now, recent);
    if (id === null) return inMemory;
    const older = store.points(id, from, Math.min(to, (recent[0]?.at ?? Infinity) - 1));
    const since = Math.min(store.since(id) ?? Infinity, inMemory.since ?? Infinity);
    return { points: [...older, ...recent], since: since === Infinity ? null : since, isStored: true };
  } catch {
    // The disk may be full. The regular writes report that, and the chart shows that the key is not stored.
    return inMemory;
  }
}

/** A key that names a znode needs `readsAll`. Without it, the reply equals that for a key that does not exist. */
export function readKeys(
  sources: KeySources,
  { key, keys }: Pick<ChartsQuery, 'key' | 'keys'>,
  { from, to, members, sampleEveryMs }: Pick<MetricsResponse, 'from' | 'to' | 'members' | 'sampleEveryMs'>,
  readsAll: boolean,
): Pick<MetricsResponse, 'key' | 'keys'> {
  const isVisible = (name: string) => readsAll || !namesZnode(name);
  const reply: Pick<MetricsResponse, 'key' | 'keys'> = {};
  if (keys === 'true')
    reply.keys = sources.history
      .keys()
      .filter(isVisible)
      .map((name) => ({ name: prefix + name, kind: kindOfKey(name) }));
  if (key === undefined) return reply;
  const name = key.startsWith(prefix) ? key.slice(prefix.length) : key;
  const gapMs = Math.max(minuteMs, sampleEveryMs) * gapIntervals;
  const { points, since, isStored } = isVisible(name)
    ? pointsOf(sources, name, from - gapMs, to)
    : { points: [], since: null, isStored: false };
  const names = members.map((member) => member.name);
  const series = keySeries(name, points, names, { from: Math.max(from, since ?? Infinity), to, gapMs });
  return { ...reply, key: { name: prefix + name, kind: kindOfKey(name), since, isStored, ...series } };
}
