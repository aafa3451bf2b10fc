import 'server-only';
import { clientRowsMax, type ClientQuery, type ClientResponse, type ClientSession } from '@/lib/api/clients';
import { ApiError } from '@/lib/api/errors';
import { clientHost } from '@/lib/api/member-facts/client-host';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Locale } from '@/lib/i18n/locale';
import { formatSessionId } from '@/lib/protocol/session-id';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { withKnownOwnerless } from '@/lib/services/ensemble/locks/lock-monitor';
import { locksAmong } from '@/lib/services/ensemble/locks/model/ephemerals';
import { lockUseOf } from '@/lib/services/ensemble/locks/model/long-waits';
import { waitingIn } from '@/lib/services/ensemble/locks/model/uses';
import { requireSessionId, sessionPaths, sessionRows } from '@/lib/services/ensemble/sessions/sessions';
import { headOf } from '@/lib/services/ensemble/sessions/session-state';
import { ClientDirectory, spellingsOf } from './names';
import { storedSessionsAt } from './seen-store';
import { TimeSlice } from '@/lib/data/subtree/time-slice';

/** Collects all that the console knows about one session or one address. It queries no member. */

/** Returns the sessions in the last reading, and then the stored ones. */
async function sessionsAt(cluster: string, directory: ClientDirectory, host: string): Promise<bigint[]> {
  const spellings = spellingsOf(host);
  const seesAll = directory.access.hasAll('clients');
  const isStored = new Set<bigint>();
  const earlier: bigint[] = [];
  const slice = new TimeSlice();
  for (const id of (await storedSessionsAt(cluster, spellings)).map(BigInt)) {
    await slice.yieldIfDue();
    if (directory.reading?.sessions.has(id) === true) isStored.add(id);
    else if (seesAll || directory.stored(id) !== null) earlier.push(id);
  }
  const current = [...(directory.reading?.sessions.values() ?? [])]
    .filter(({ id, connection }) =>
      connection === null ? isStored.has(id) : spellings.includes(clientHost(connection.address)),
    )
    .map(({ id }) => id);
  return [...current, ...earlier];
}

function sessionViews(
  cluster: ClusterSettings,
  directory: ClientDirectory,
  ids: readonly bigint[],
): ClientSession[] {
  const { reading, access } = directory;
  const rowOf = sessionRows(cluster, reading);
  // A filtered reading lacks the sessions that have only stopped using the caller's znodes.
  const isComplete = access.hasAll('clients') && reading?.coverage === 'complete' && reading.hasAllEphemerals;
  return ids.map((key) => {
    const id = formatSessionId(key);
    const row = rowOf(key);
    if (row !== null) return { id, row, state: row.state, seenAt: reading!.at };
    const seenAt = directory.stored(key)?.at ?? null;
    return {
      id,
      row,
      seenAt,
      state: isComplete && seenAt !== null && seenAt < reading!.at ? 'ended' : 'unknown',
    };
  });
}

function locksOf(
  cluster: ClusterSettings,
  { reading, access }: ClientDirectory,
  ids: ReadonlySet<bigint>,
): ClientResponse['locks'] {
  return locksAmong(reading?.ephemerals ?? new Map(), (path) => belowChroot(cluster, path))
    .filter(({ path, queue }) => queue.kind !== 'member' && access.below('clients', path))
    .map((lock) => withKnownOwnerless(cluster, lock))
    .flatMap((lock) => {
      const common = { path: lock.path, use: lockUseOf(lock), waiting: waitingIn(lock.queue).length };
      return lock.queue.entries.flatMap(({ owner, name, holds }) =>
        owner !== null && ids.has(owner) ? [{ ...common, name, holds, session: formatSessionId(owner) }] : [],
      );
    })
    .sort((left, right) => Number(right.holds) - Number(left.holds) || (left.path < right.path ? -1 : 1));
}

export async function readClient(
  cluster: ClusterSettings,
  query: ClientQuery,
  locale: Locale,
): Promise<ClientResponse> {
  if ((query.session === undefined) === (query.address === undefined))
    throw new ApiError('BAD_REQUEST', 'The query needs either "session" or "address".');
  const id = query.session === undefined ? null : BigInt.asUintN(64, requireSessionId(query.session));
  const directory = new ClientDirectory(cluster, locale);
  const { reading } = directory;
  const asked = clientHost(query.address ?? '');
  const ids = id === null ? await sessionsAt(cluster.id, directory, asked) : [id];
  // The members' spelling of the address is the one that finds its changes.
  const address = (ids[0] === undefined ? null : directory.hostOf(ids[0])) ?? (id === null ? asked : null);
  const session = id === null ? null : formatSessionId(id);
  const names = directory.namesOf(session === null ? { address: asked } : { session });
  const { ephemerals, watches } = sessionPaths(cluster, reading, ids);
  const locks = locksOf(cluster, directory, new Set(ids));
  return {
    session,
    address,
    names,
    pending: directory.pending,
    head: reading && headOf(reading),
    sessions: sessionViews(cluster, directory, ids.slice(0, clientRowsMax)),
    current: ids.filter((one) => reading?.sessions.has(one)).length,
    total: ids.length,
    ephemerals,
    watches,
    locks: locks.slice(0, clientRowsMax),
    locksTotal: locks.length,
  };
}
