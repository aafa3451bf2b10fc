import 'server-only';
import { z } from 'zod';
import type { LockEntry } from '@/lib/api/locks';
import type { SessionsReading } from '@/lib/api/sessions';
import { ownReadBytesMax, sessionsBytes } from '@/lib/api/member-facts/reading-costs';
import { hideSecrets } from '@/lib/base/secrets/hide';
import type { ClusterSettings } from '@/lib/config/settings';
import { requirePermission } from '@/lib/services/core/access/decide';
import { listLocks } from '@/lib/services/ensemble/locks/lock-list';
import { readLocks } from '@/lib/services/ensemble/locks/locks';
import { visibleOverview } from '@/lib/services/health/overview/seen-overview';
import { lastSessions, readSession, readSessions } from '@/lib/services/ensemble/sessions/sessions';
import { clusterTool, limitInput, pathInput, type Tool } from './tool';

/** If a page would ask for confirmation before reading the sessions, an assistant gets only the last reading. */
async function sessionsOf(
  cluster: ClusterSettings,
): Promise<{ reading: SessionsReading | null; next?: string }> {
  if (sessionsBytes((await visibleOverview(cluster)).members) > ownReadBytesMax) {
    const next =
      'Sessions are old or missing: reading so many makes members pause. Ask the person to load them on the Clients page.';
    return { ...lastSessions(cluster), next };
  }
  const { reading } = await readSessions(cluster);
  if (
    reading?.coverage === 'complete' &&
    reading.sources.every(({ fault, truncated }) => fault === null && !truncated)
  )
    return { reading };
  return {
    reading,
    next: 'Some members did not list their sessions, so this may be incomplete. A client without an address may still be connected. "sessions" shows why, in "coverage" and "sources".',
  };
}

const sessions = clusterTool(
  {
    description:
      'Lists the sessions of clients, the busiest first. With "id", returns one session with its ephemeral znodes.',
    input: {
      id: z.string().max(30).optional().describe('Such as 0x1000a3c0001'),
      address: z.string().max(300).default('').describe('Only clients whose address contains this'),
      limit: limitInput,
    },
    permission: 'clients',
    purpose: 'holds',
  },
  async (cluster, { id, address, limit }) => {
    const { reading, next } = await sessionsOf(cluster);
    if (id !== undefined) return { data: readSession(cluster, id), next };
    if (reading === null) return { data: null, next };
    const matching = reading.sessions
      .filter((session) => (session.address ?? '').includes(address))
      .sort((one, other) => (other.received ?? 0) - (one.received ?? 0));
    return { data: { ...reading, matching: matching.length, sessions: matching.slice(0, limit) }, next };
  },
);

type Contender = Pick<LockEntry, 'name' | 'value' | 'session' | 'address' | 'client' | 'persists'> & {
  readonly createdAt: number | null;
};

function contender({ name, value, session, address, client, persists, createdAt }: Contender): object {
  return {
    znode: name,
    untrustedText: value && hideSecrets(value, ''),
    session,
    address,
    client,
    persists,
    since: createdAt || null,
  };
}

const locks = clusterTool(
  {
    description:
      'Reports who holds locks and leads elections, since when, who waits, and deadlocks. The list of all locks can be 10 seconds old; with "path", the queue of that lock is read now. "since" is when a client joined the queue: if it had to wait, it got the lock later.',
    input: { path: pathInput.optional(), limit: limitInput },
    permission: 'clients',
    purpose: 'holds',
  },
  async (cluster, { path, limit }) => {
    if (path !== undefined) requirePermission(cluster, 'clients', { below: [path] });
    const { next } = await sessionsOf(cluster);
    if (path === undefined) {
      const list = await listLocks(cluster);
      const rows = list.locks.slice(0, limit).map((lock) => ({ ...lock, holder: contender(lock.holder) }));
      return { data: { ...list, locks: rows }, next };
    }
    const { at, queues } = await readLocks(cluster, path);
    const rows = queues.map(({ entries, ...queue }) => {
      const holders = entries.filter(({ holds }) => holds);
      const waiters = entries.filter(({ holds }) => !holds);
      return {
        ...queue,
        holding: holders.length,
        waiting: waiters.length,
        holders: holders.slice(0, limit).map(contender),
        waiters: waiters.slice(0, limit).map(contender),
      };
    });
    const none = 'Nobody holds a lock at this path. Call "locks" without a path to list all.';
    return { data: { path, at, queues: rows }, next: rows.length === 0 ? none : next };
  },
);

export const clientTools: Readonly<Record<string, Tool>> = { sessions, locks };
