import 'server-only';
import { dayMs } from '@/lib/base/duration';
import { hostOf } from '@/lib/services/core/command-output/connections';
import { connectionsBytes } from '@/lib/api/member-facts/reading-costs';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { retentionNow } from '@/lib/config/retention-clock';
import { formatSessionId, parseSessionId } from '@/lib/protocol/session-id';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { clusterConnections, type ConnectionReading } from '@/lib/services/ensemble/sessions/session-reading';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { journalKey } from '@/lib/services/core/databases/journal-keys';
import { deleteStep, scatteredStepRows, writeInSteps } from '@/lib/services/core/databases/steps';
import { reportedWrite } from '@/lib/services/core/periodic/write-tasks';

/**
 * Stores the client address of each session. Members only report it while the client is connected, and users only ask
 * after something went wrong, so it is recorded when a session starts.
 */

export interface SessionClient {
  readonly address: string | null;
  readonly user: string | null;
}

export interface KnownClient extends SessionClient {
  /** In the format of `formatSessionId`. */
  readonly session: string;
}

/** The minimum interval between queries. It grows with the size of the members' replies. */
const minIntervalMs = 500;
const bytesPerMs = 50;
/** Larger connection lists are not read in the background. */
const readBytesMax = 1_000_000;
const knownMax = 100_000;

export function noteClients(cluster: string, clients: readonly KnownClient[], atMs = clock.now()): void {
  const db = journalDatabase();
  const insert = db.prepare(
    `INSERT INTO sessionClients (cluster, session, at, address, user) VALUES (?, ?, ?, ?, ?)
       ON CONFLICT (cluster, session) DO UPDATE SET at = max(at, excluded.at),
         address = coalesce(address, excluded.address), user = coalesce(excluded.user, user)`,
  );
  const key = journalKey(db, cluster);
  db.transaction(() => {
    for (const { session, address, user } of clients) insert.run(key, session, atMs, address, user);
  })();
}

class SessionTracker {
  /** When each session was last stored. */
  private readonly written = new Map<bigint, number>();
  private timer: NodeJS.Timeout | null = null;
  private askedAt = -Infinity;
  private prunedAt = 0;

  constructor(private readonly cluster: ClusterSettings) {}

  /** Schedules a read, because sessions were opened or the current ones are unknown. */
  scheduleRead(): void {
    if (this.timer !== null) return;
    const bytes = connectionsBytes(
      clusterProber(this.cluster)
        .list()
        .map(({ reading }) => reading?.connections ?? null),
    );
    if (bytes > readBytesMax) return;
    const waitMs = this.askedAt + Math.max(minIntervalMs, bytes / bytesPerMs) - performance.now();
    this.timer = setTimeout(() => void this.read(), Math.max(0, waitMs)).unref();
  }

  private async read(): Promise<void> {
    this.askedAt = performance.now();
    this.timer = null;
    const { cluster } = this;
    const askedAtMs = clock.now();
    try {
      const reading = await asPurpose(cluster.id, 'probe', () =>
        clusterConnections(cluster).fresh(askedAtMs),
      );
      if (this.isStopped) return;
      this.note(reading);
      // The reading was cached, so it may lack the newest sessions.
      if (reading.at < askedAtMs) this.scheduleRead();
      await this.prune(reading.at);
    } catch (error) {
      const { log } = consoleHost();
      log.warn(
        { event: 'sessionClientsFailed', cluster: cluster.id, err: error },
        'client addresses could not be stored',
      );
    }
  }

  private note({ at, connections }: ConnectionReading): void {
    const fresh = [...connections].filter(([id]) => at - (this.written.get(id) ?? -Infinity) > dayMs);
    if (fresh.length === 0) return;
    const clients = fresh.map(([id, { address }]) => ({
      session: formatSessionId(id),
      address: hostOf(address),
      user: null,
    }));
    reportedWrite('sessionClients', () => noteClients(this.cluster.id, clients, at));
    if (this.written.size + fresh.length > knownMax) this.written.clear();
    for (const [id] of fresh) this.written.set(id, at);
  }

  /** Deletes old clients. They are kept as long as their changes. */
  private async prune(now: number): Promise<void> {
    if (Math.abs(now - this.prunedAt) < dayMs) return;
    this.prunedAt = now;
    const { id, history } = this.cluster;
    const db = journalDatabase();
    const expired = { table: 'sessionClients', key: 'cluster, session', where: 'cluster = ? AND at < ?' };
    await writeInSteps(db, () =>
      deleteStep(
        db,
        expired,
        [journalKey(db, id), retentionNow() - (history.days + 1) * dayMs],
        scatteredStepRows,
      ),
    );
  }

  private isStopped = false;

  stop(): void {
    this.isStopped = true;
    if (this.timer !== null) clearTimeout(this.timer);
  }
}

const trackerOf = perCluster(
  'sessionNotes',
  (cluster: ClusterSettings) => new SessionTracker(cluster),
  (tracker) => tracker.stop(),
);

/** Schedules a read of the connections, because sessions were opened or the recorder has just caught up. */
export const noteSessions = (cluster: ClusterSettings): void => trackerOf(cluster).scheduleRead();

export function clientOf(cluster: string, session: string): SessionClient | null {
  const db = journalDatabase();
  const row = db
    .prepare<SessionClient>('SELECT address, user FROM sessionClients WHERE cluster = ? AND session = ?')
    .get(journalKey(db, cluster), session);
  return row === undefined ? null : { address: row.address, user: row.user };
}

/** Strips the port and the brackets from addresses such as `10.0.0.1:4711`, `[::1]:4711` and `::1`. */
export function withoutPort(client: string): string {
  const bracketed = /^\[(.+)\](?::\d+)?$/.exec(client)?.[1];
  if (bracketed !== undefined) return bracketed;
  return client.split(':').length > 2 ? client : hostOf(client);
}

/** Returns the sessions of clients at an address, which may have a port. */
export function sessionsOf(cluster: string, client: string): string[] {
  const db = journalDatabase();
  return db
    .prepare<{ session: string }>('SELECT session FROM sessionClients WHERE cluster = ? AND address = ?')
    .all(journalKey(db, cluster), withoutPort(client))
    .map(({ session }) => session);
}

/** Normalizes a session id to its stored form. Returns null if it is not valid. */
export function sessionKey(text: string): string | null {
  const id = parseSessionId(text);
  return id === null ? null : formatSessionId(id);
}
