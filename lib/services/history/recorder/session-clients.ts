import 'server-only';
import { hostOf } from '@/lib/services/core/command-output/connections';
import { connectionsBytes } from '@/lib/base/readings';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { formatSessionId, parseSessionId } from '@/lib/protocol/session-id';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { clusterConnections, type ConnectionReading } from '@/lib/services/ensemble/sessions/session-reading';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';

/**
 * Where the clients of sessions are. Members tell it only while a client is connected, so that it is noted when a session begins: nobody asks
 * before something went wrong.
 */

export interface SessionClient {
  readonly address: string | null;
  readonly user: string | null;
}

export interface KnownClient extends SessionClient {
  /** As `formatSessionId` writes it. */
  readonly session: string;
}

/** Members are asked again at the earliest after this time, and the more they have to tell the later. */
const soonestMs = 500;
const bytesPerMs = 50;
/** Where there are more connections, nobody asks for them unseen. */
const readBytesMax = 1_000_000;
const dayMs = 86_400_000;
const knownMax = 100_000;

/** Adds what is known of some sessions to what was known before. */
export function noteClients(cluster: string, clients: readonly KnownClient[], atMs = clock.now()): void {
  const db = journalDatabase();
  const insert = db.prepare(
    `INSERT INTO sessionClients (cluster, session, at, address, user) VALUES (?, ?, ?, ?, ?)
       ON CONFLICT (cluster, session) DO UPDATE SET at = max(at, excluded.at),
         address = coalesce(address, excluded.address), user = coalesce(excluded.user, user)`,
  );
  db.transaction(() => {
    for (const { session, address, user } of clients) insert.run(cluster, session, atMs, address, user);
  })();
}

class SessionNotes {
  /** When each session was last written down. */
  private readonly written = new Map<bigint, number>();
  private timer: NodeJS.Timeout | null = null;
  private askedAt = -Infinity;
  private forgotAt = 0;

  constructor(private readonly cluster: ClusterSettings) {}

  /** Some sessions began, or it is unknown which there are. */
  look(): void {
    if (this.timer !== null) return;
    const bytes = connectionsBytes(
      clusterProber(this.cluster)
        .list()
        .map(({ reading }) => reading?.connections ?? null),
    );
    if (bytes > readBytesMax) return;
    const waitMs = this.askedAt + Math.max(soonestMs, bytes / bytesPerMs) - performance.now();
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
      if (this.isOver) return;
      this.note(reading);
      // Somebody else had just asked: the newest sessions may have begun since.
      if (reading.at < askedAtMs) this.look();
    } catch (error) {
      const { log } = consoleHost();
      log.warn({ event: 'clientsNotNoted', cluster: cluster.id, err: error }, 'addresses were not noted');
    }
  }

  private note({ at, connections }: ConnectionReading): void {
    const fresh = [...connections].filter(([id]) => at - (this.written.get(id) ?? -Infinity) > dayMs);
    if (this.written.size + fresh.length > knownMax) this.written.clear();
    for (const [id] of fresh) this.written.set(id, at);
    if (fresh.length === 0) return;
    noteClients(
      this.cluster.id,
      fresh.map(([id, { address }]) => ({
        session: formatSessionId(id),
        address: hostOf(address),
        user: null,
      })),
      at,
    );
    this.forget(at);
  }

  /** A change is kept for so many days, and who made it as long. */
  private forget(now: number): void {
    if (now - this.forgotAt < dayMs) return;
    this.forgotAt = now;
    const { id, history } = this.cluster;
    journalDatabase()
      .prepare('DELETE FROM sessionClients WHERE cluster = ? AND at < ?')
      .run(id, now - (history.days + 1) * dayMs);
  }

  private isOver = false;

  stop(): void {
    this.isOver = true;
    if (this.timer !== null) clearTimeout(this.timer);
  }
}

const notesOf = perCluster(
  'sessionNotes',
  (cluster: ClusterSettings) => new SessionNotes(cluster),
  (notes) => notes.stop(),
);

/** Asks the members soon who is connected: sessions began, or the recorder has just become level. */
export const noteSessions = (cluster: ClusterSettings): void => notesOf(cluster).look();

export function clientOf(cluster: string, session: string): SessionClient | null {
  const row = journalDatabase()
    .prepare('SELECT address, user FROM sessionClients WHERE cluster = ? AND session = ?')
    .get(cluster, session) as SessionClient | undefined;
  return row === undefined ? null : { address: row.address, user: row.user };
}

/** `10.0.0.1:4711`, `[::1]:4711` and `::1` without the port and the brackets. */
export function withoutPort(client: string): string {
  const bracketed = /^\[(.+)\](?::\d+)?$/.exec(client)?.[1];
  if (bracketed !== undefined) return bracketed;
  return client.split(':').length > 2 ? client : hostOf(client);
}

/** Sessions of clients at an address, with or without its port. */
export function sessionsOf(cluster: string, client: string): string[] {
  const rows = journalDatabase()
    .prepare('SELECT session FROM sessionClients WHERE cluster = ? AND address = ?')
    .all(cluster, withoutPort(client)) as { session: string }[];
  return rows.map(({ session }) => session);
}

/** An id as it is written down here; null for what is none. */
export function sessionKey(text: string): string | null {
  const id = parseSessionId(text);
  return id === null ? null : formatSessionId(id);
}
