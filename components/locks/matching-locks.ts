import type { LockRow } from '@/lib/api/locks';

/** Filters locks by their path, and by the names, addresses and sessions of their holder and next waiters. */
export function matchingLocks(
  locks: readonly LockRow[],
  text: string,
  namesOf: (session: string) => string,
): readonly LockRow[] {
  const wanted = text.trim().toLowerCase();
  if (wanted === '') return locks;
  return locks.filter(({ path, holder, next }) => {
    const clients = [holder, ...next].flatMap(({ session, address }) => [session, address, namesOf(session)]);
    return [path, holder.value, ...clients].some((part) => part?.toLowerCase().includes(wanted));
  });
}
