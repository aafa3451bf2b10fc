import 'server-only';
import { clientHost } from '@/lib/api/member-facts/client-host';
import { dayMs } from '@/lib/base/duration';
import { readingEveryMs } from '@/lib/api/member-facts/reading-costs';
import type { System } from '@/lib/api/applications/systems';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { retentionNow } from '@/lib/config/retention-clock';
import type { Report } from '@/lib/lenses/lens';
import { formatSessionId } from '@/lib/protocol/session-id';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { every } from '@/lib/services/core/periodic/every';
import { clusterSessions, type SessionReading } from '@/lib/services/ensemble/sessions/session-reading';
import { clusterLenses } from '../lenses/rounds';
import type { SeenRoot } from '../lenses/seen-root';
import { registrationAt, type Registration, type Roots } from '@/lib/lenses/registrations';
import { pruneClients, storeClients, type SeenClient } from './seen-store';
import { TimeSlice } from '@/lib/data/subtree/time-slice';

/** Stores what readings and lenses have found out about clients. It never queries a member itself. */

const pruneEveryMs = 3_600_000;
const rescannedMax = 2_000;

function rootsOf(seen: readonly SeenRoot[]): Roots {
  const roots = new Map<string, System[]>();
  for (const { path, lens } of seen) roots.getOrInsert(path, []).push(lens.system);
  return roots;
}

/** A lens knows the owners of some znodes, even if no member allows `dump`. */
function ownersIn({ tables }: Report): [bigint, string][] {
  return tables
    .flatMap(({ rows }) => rows)
    .flatMap((cells): [bigint, string][] => {
      const session = cells.find((cell) => cell.session !== undefined)?.session ?? 0n;
      const path = cells.find((cell) => cell.path !== undefined)?.path;
      return session === 0n || path === undefined ? [] : [[BigInt.asUintN(64, session), path]];
    });
}

class ClientMemory {
  /** The current sessions as they were last stored. */
  private known = new Map<bigint, SeenClient>();
  private reading: SessionReading | null = null;
  private rootsKey = '';
  private prunedAt = -Infinity;

  constructor(private readonly cluster: ClusterSettings) {}

  update(): void {
    const { cluster } = this;
    const reading = clusterSessions(cluster).current();
    const seen = clusterLenses.made(cluster.id)?.list() ?? [];
    // Each round of the lenses may find new owners. A large reading is rarely repeated, and too costly to scan that often.
    const isLarge = (reading?.sessions.size ?? 0) > rescannedMax;
    const rootsKey = seen.map(({ path, at }) => (isLarge ? path : `${path} ${at}`)).join('\n');
    if (reading === this.reading && rootsKey === this.rootsKey) return;
    const current = this.currentClients(reading, seen);
    storeClients(cluster.id, this.changesTo(current));
    this.known = current;
    this.reading = reading;
    this.rootsKey = rootsKey;
  }

  async prune(): Promise<void> {
    if (Math.abs(clock.now() - this.prunedAt) < pruneEveryMs) return;
    this.prunedAt = clock.now();
    const { id, history } = this.cluster;
    await pruneClients(id, retentionNow() - (history.days + 1) * dayMs);
  }

  private currentClients(reading: SessionReading | null, seen: readonly SeenRoot[]): Map<bigint, SeenClient> {
    const clients = new Map<bigint, SeenClient>();
    for (const [id, { connection }] of reading?.sessions ?? []) {
      const address = connection === null ? null : clientHost(connection.address);
      clients.set(id, { session: formatSessionId(id), at: reading!.at, address, registration: null });
    }
    if (seen.length === 0) return clients;
    const roots = rootsOf(seen);
    const register = (id: bigint, path: string | null): void => {
      // A lens may have read the znode after the reading, so its time must not suggest that the session has ended.
      const at = this.known.get(id)?.at ?? clock.now();
      const client = clients.get(id) ?? {
        session: formatSessionId(id),
        at,
        address: null,
        registration: null,
      };
      // The first path names a session with several registrations, so that its name is stable.
      if (path === null || (client.registration !== null && client.registration.path <= path)) return;
      const registration = registrationAt(roots, path);
      if (registration !== null) clients.set(id, { ...client, registration });
    };
    for (const [id, paths] of reading?.ephemerals ?? [])
      for (const path of paths) register(id, belowChroot(this.cluster, path));
    for (const { report } of seen)
      for (const [id, path] of report === null ? [] : ownersIn(report)) register(id, path);
    return clients;
  }

  /** A session is written when it appears, changes or leaves, and once a day so that it is not pruned. */
  private changesTo(current: ReadonlyMap<bigint, SeenClient>): SeenClient[] {
    const dayOf = ({ at }: SeenClient) => Math.floor(at / dayMs);
    const isStored = (now: SeenClient, before: SeenClient | undefined): boolean =>
      before !== undefined &&
      before.address === now.address &&
      before.registration?.path === now.registration?.path &&
      dayOf(before) === dayOf(now);
    return [
      ...[...this.known].filter(([id]) => !current.has(id)),
      ...[...current].filter(([id, client]) => !isStored(client, this.known.get(id))),
    ].map(([, client]) => client);
  }
}

const memoryOf = perCluster(
  'clientMemory',
  (cluster: ClusterSettings) => new ClientMemory(cluster),
  'forget',
);

/** Names are a convenience, so a full disk must not fail the request. The background loop logs the error. */
export function rememberClients(cluster: ClusterSettings): void {
  try {
    memoryOf(cluster).update();
  } catch {
    // The next update tries again.
  }
}

/** Names a session that the console started itself. */
export function rememberApplication(cluster: string, session: string, registration: Registration): void {
  try {
    storeClients(cluster, [{ session, at: clock.now(), address: null, registration }]);
  } catch (error) {
    consoleHost().log.warn(
      { event: 'clientNotNamed', cluster, err: error },
      'the name of a client was not stored',
    );
  }
}

/** Runs more often than sessions can be read, so that it sees every reading. */
export function startRememberingClients(): void {
  const loop = every('rememberClients', readingEveryMs / 2, async () => {
    const slice = new TimeSlice();
    for (const cluster of consoleHost().settings.clusters) {
      await slice.yieldIfDue();
      if (hasEnded(cluster)) continue;
      const memory = memoryOf(cluster);
      memory.update();
      await memory.prune();
    }
  });
  onStop('work', () => loop.stop());
}
