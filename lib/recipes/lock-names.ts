import { compareCounters, inOrder } from './sequence';

/**
 * The names of a lock's queued znodes. Other libraries recognise waiters by these names, so a lock can share its queue
 * with kazoo and Curator.
 */

export type LockMode = 'exclusive' | 'shared';

/**
 * Use `curator` with Curator's InterProcessReadWriteLock. The `zoodeck` names work with its InterProcessMutex, and with
 * kazoo's locks if they set `extra_lock_patterns=['lock-']`.
 */
export type LockNames = 'zoodeck' | 'kazoo' | 'curator';

const kindOf: Readonly<Record<LockNames, Readonly<Record<LockMode, string>>>> = {
  zoodeck: { exclusive: '-exclusive-lock-', shared: '-shared-lock-' },
  kazoo: { exclusive: '__lock__', shared: '__rlock__' },
  curator: { exclusive: '-__WRIT__', shared: '-__READ__' },
};

export function prefixOf(names: LockNames, mode: LockMode, token: string): string {
  return `${names === 'curator' ? '_c_' : ''}${token}${kindOf[names][mode]}`;
}

/** Matches our names, Curator's and kazoo's. Other children of a lock's znode are ignored. */
const inLine =
  /(?:lock-|latch-|-shared-|-exclusive-|__lock__|__rlock__|__READ__|__WRIT__)(?:\d{10}|-\d{9,10})$/;

export const isInLine = (name: string): boolean => inLine.test(name);

/** Returns the holders and waiters in queue order. */
export const lineOf = (names: readonly string[]): string[] => inOrder(names.filter(isInLine));

const modeOf = (name: string): LockMode =>
  /-shared-|__rlock__|__READ__/.test(name) ? 'shared' : 'exclusive';

/** Returns the nearest earlier znode that conflicts with `own`, or undefined if `own` holds the lock. */
export function blockerOf(own: string, names: readonly string[]): string | undefined {
  const before = lineOf(names).filter((name) => compareCounters(name, own) < 0);
  return before.findLast((name) => modeOf(own) === 'exclusive' || modeOf(name) === 'exclusive');
}

/** Returns the current holders in queue order. */
export function holdersOf(names: readonly string[]): string[] {
  const line = lineOf(names);
  const firstExclusive = line.find((name) => modeOf(name) === 'exclusive');
  return line.filter((name) => {
    const firstConflict = modeOf(name) === 'exclusive' ? line[0] : firstExclusive;
    return firstConflict === undefined || compareCounters(firstConflict, name) >= 0;
  });
}
