import 'server-only';
import pMap from 'p-map';
import { fullAccess, type ClusterPermissions } from '@/lib/access/roles';
import { lockListMax, type LockListResponse, type LockRow } from '@/lib/api/locks';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { deadlocksOf, type HeldLock } from './model/deadlocks';
import { locksAmong } from './model/ephemerals';
import { lockUseOf } from './model/long-waits';
import { maySequenceOverflow, nextAfter, type Queue } from './model/queue';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { joinPath } from '@/lib/protocol/path';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { SharedReading } from '@/lib/services/core/probes/caches/shared-reading';
import { clusterSessions, type SessionReading } from '../sessions/session-reading';
import { longWaits } from './lock-monitor';
import { deadlocksView, ownersAt } from './owners';
import { shortValue } from './short-value';
import { readCurrentQueue } from './current-queue';

/** Lists a cluster's locks without walking its tree, from the ephemerals in the session reading. */

const listEveryMs = 2_000;
/** Each lock takes four small reads. */
const concurrency = 8;

type Owners = ReturnType<typeof ownersAt>;

const waitingOf = ({ entries }: Queue) => entries.filter(({ holds }) => !holds);

type LongWaits = ReturnType<typeof longWaits>;

/** Sorts by urgency: unusually long waits, then waits for a dead client, then the number of waiters. Groups are last. */
function byUrgency(held: readonly HeldLock[], ownerOf: Owners, longWaitOf: LongWaits): HeldLock[] {
  const rank = (lock: HeldLock): number => {
    const { queue } = lock;
    const waiting = waitingOf(queue).length;
    const client = ownerOf(queue.entries[0]?.owner ?? null).client;
    const isStuck = waiting > 0 && (client === 'gone' || client === 'silent');
    return (
      (longWaitOf(lock) === null ? 0 : 2e9) +
      (isStuck ? 1e9 : 0) +
      waiting -
      (queue.kind === 'member' ? 1 : 0)
    );
  };
  return held
    .map((lock) => ({ lock, rank: rank(lock) }))
    .sort((left, right) => right.rank - left.rank || (left.lock.path < right.lock.path ? -1 : 1))
    .map(({ lock }) => lock);
}

async function numbersUsed(client: ZooKeeperClient, path: string): Promise<number | null> {
  const stat = await shownStat(client, path);
  return stat === null || stat === 'hidden' ? null : nextSequence(stat);
}

async function rowOf(
  gate: ValueGate,
  client: ZooKeeperClient,
  held: HeldLock,
  ownerOf: Owners,
  longWaitOf: LongWaits,
): Promise<LockRow | null> {
  const { path, queue } = held;
  const isGroup = queue.kind === 'member';
  const now = isGroup
    ? { queue, holder: queue.entries[0]!, createdAt: null }
    : await readCurrentQueue(client, held);
  if (now === null) return null;
  const { holder, createdAt } = now;
  const waiting = waitingOf(now.queue).length;
  const next = new Set(nextAfter(now.queue, holder.name));
  return {
    path,
    family: queue.family,
    kind: queue.kind,
    use: lockUseOf({ path, queue: now.queue }),
    holder: {
      ...ownerOf(holder.owner),
      name: holder.name,
      czxid: holder.czxid ?? null,
      value: isGroup ? null : await shortValue(gate, client, joinPath(path, holder.name)),
      createdAt,
    },
    longWait: longWaitOf(held),
    holding: now.queue.entries.length - waiting,
    waiting,
    numbersUsed: maySequenceOverflow(queue) ? await numbersUsed(client, path) : null,
    next: now.queue.entries
      .filter(({ name }) => next.has(name))
      .slice(0, 5)
      .map(({ owner }) => ownerOf(owner))
      .map(({ session, address }) => ({ session, address })),
  };
}

async function readList(
  cluster: ClusterSettings,
  reading: SessionReading,
  access: ClusterPermissions,
): Promise<LockListResponse> {
  if (reading.ephemerals === null) return { at: null, total: 0, locks: [], deadlocks: [] };
  const all = locksAmong(reading.ephemerals, (path) => belowChroot(cluster, path));
  const held = access.hasAll('clients') ? all : all.filter(({ path }) => access.below('clients', path));
  const ownerOf = ownersAt(reading, clock.now());
  const longWaitOf = longWaits(cluster, clock.now());
  const client = clusterSession(cluster).use();
  const shown = byUrgency(held, ownerOf, longWaitOf).slice(0, lockListMax);
  const rows = await pMap(shown, (lock) => rowOf(new ValueGate(cluster), client, lock, ownerOf, longWaitOf), {
    concurrency,
  });
  return {
    at: reading.at,
    total: held.length,
    locks: rows.filter((row) => row !== null),
    deadlocks: deadlocksView(deadlocksOf(held), reading),
  };
}

/** Callers with the same permissions share one list per session reading. */
const lists = new WeakMap<SessionReading, WeakMap<ClusterPermissions, SharedReading<LockListResponse>>>();

export function listLocks(cluster: ClusterSettings): Promise<LockListResponse> {
  const reading = clusterSessions(cluster).current();
  if (reading === null) return Promise.resolve({ at: null, total: 0, locks: [], deadlocks: [] });
  const own = currentPermissions(cluster.id);
  const access = own.hasAll('clients') ? fullAccess : own;
  const shared = lists.get(reading) ?? new WeakMap<ClusterPermissions, SharedReading<LockListResponse>>();
  lists.set(reading, shared);
  const list = shared.get(access) ?? new SharedReading(() => readList(cluster, reading, access), listEveryMs);
  shared.set(access, list);
  return withApiErrors(clusterSession(cluster), '/', () => list.fresh(clock.now()));
}
