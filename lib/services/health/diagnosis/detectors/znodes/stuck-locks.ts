import { hostOf } from '@/lib/services/core/command-output/connections';
import type { Problem, ProblemOf } from '@/lib/api/problems';
import { visibleName } from '@/lib/base/visible-name';
import { formatSessionId } from '@/lib/protocol/session-id';
import type { StuckDeadlock, WaitedLock } from '@/lib/services/ensemble/locks/lock-monitor';
import type { ProblemDetector } from '../../facts/facts';

/** Locks for which clients wait longer than usual, and those that nobody will ever release. Pure. */

type Kind = 'deadlock' | 'ownerlessLock' | 'stuckLock';

const nameMax = 60;

/** Describes the holder by its own name and its host. Without a name, uses its address or its session id. */
function holderWords({ value, address, owner }: WaitedLock['holder']): Problem['words'] {
  const host = address === null ? null : hostOf(address);
  const own =
    value === null ? null : visibleName(value.length > nameMax ? `${value.slice(0, nameMax)}…` : value);
  if (own !== null && host !== null && !own.includes(host))
    return { known: 'both', name: own, address: host };
  return { known: 'one', name: own ?? host ?? formatSessionId(owner ?? 0n), address: '' };
}

const byWeight = ({ wait: left }: WaitedLock, { wait: right }: WaitedLock): number =>
  Number(right.isCrowd) - Number(left.isCrowd) || right.waiting - left.waiting || left.since - right.since;

/** The lock with the most waiters represents all. */
function problemOf(kind: 'ownerlessLock' | 'stuckLock', locks: readonly WaitedLock[]): ProblemOf<Kind>[] {
  const [worst] = [...locks].sort(byWeight);
  if (worst === undefined) return [];
  const { path, wait, holder } = worst;
  const isNote = kind === 'stuckLock' && !wait.isCrowd;
  const others = locks.filter((lock) => isNote || kind === 'ownerlessLock' || lock.wait.isCrowd).length - 1;
  return [
    {
      kind,
      tone: isNote ? 'note' : 'warn',
      member: null,
      isCertain: true,
      since: wait.since,
      value: wait.waiting,
      against: null,
      words: {
        ...holderWords(holder),
        path: visibleName(path),
        znode: visibleName(holder.znode),
        several: wait.waiting > 1 ? 'yes' : 'no',
        others: others === 0 ? 'no' : String(others),
      },
      origin: { place: { path, count: wait.waiting, watches: null }, client: null },
    },
  ];
}

/** The oldest deadlock represents all. */
function deadlocks(cycles: readonly StuckDeadlock[]): ProblemOf<Kind>[] {
  const [first] = [...cycles].sort((left, right) => left.since - right.since);
  if (first === undefined) return [];
  const { since, paths, clients } = first;
  const words = { clients: clients.join(', '), paths: [...new Set(paths)].map(visibleName).join(', ') };
  return [
    {
      kind: 'deadlock',
      tone: 'warn',
      member: null,
      isCertain: true,
      since,
      value: clients.length,
      against: null,
      words,
      origin: { place: { path: paths[0]!, count: clients.length, watches: null }, client: null },
    },
  ];
}

/** A session that is about to expire releases its lock, so nobody has to act. */
export const stuckLocks: ProblemDetector<Kind> = ({ locks, deadlocks: cycles }) => [
  ...deadlocks(cycles),
  ...problemOf(
    'ownerlessLock',
    locks.filter(({ wait }) => wait.isOwnerless),
  ),
  ...problemOf(
    'stuckLock',
    locks.filter(({ wait, holder }) => !wait.isOwnerless && !holder.isEnding),
  ),
];
