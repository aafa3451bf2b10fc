import { median } from '@/lib/base/median';
import { sequenceMax } from '@/lib/base/sequence-numbers';
import { isLine, isOwnerless } from './queue';
import { waitedSince, waitingIn, type LockUse, type LockUses } from './uses';

/**
 * Which locks are waited for longer than is usual there. Elections and semaphores look like locks, and others stand by for weeks:
 * that is ordinary. Pure.
 */

export interface LongWait {
  readonly since: number;
  readonly waiting: number;
  /** So many clients that they hardly stand by. */
  readonly isCrowd: boolean;
  /** What is first in line is a persistent znode. */
  readonly isOwnerless: boolean;
  /** The holder was seen for a while. One that was not may be one of many that take turns. */
  readonly isSteady: boolean;
}

const crowdLeast = 5;
const waitLeastMs = 50_000;
const steadyMs = 20_000;
const usualTimes = 3;
/** Averages above this are of locks that are rarely used, and say nothing of one turn. */
const averageMaxMs = 600_000;
const turnsLeast = 3;
const numbersLeast = 10;
/** Where the usual turn is not known, those who wait for longer than this stand by for a leader. */
const standsByMs = { few: 3_600_000, crowd: 12 * 3_600_000 };

const electionName =
  /leader(?!board)|election|elector|failover|standby|(?:^|[-_.])(?:elect|master|primary|coordinator|scheduler|controller)$/i;
const lockName = /(?:^|[^a-z])(?:locks?|mutex(?:es)?)(?:[^a-z]|$)/i;

/** By the names of the recipe and of the znodes above. */
export function isLock({ path, queue }: Pick<LockUse, 'path' | 'queue'>): boolean {
  if (path.split('/').some((name) => electionName.test(name))) return false;
  if (queue.kind === 'plain') return lockName.test(path);
  return queue.kind === 'lock' || queue.kind === 'readWrite';
}

/**
 * Semaphores have a lock for those who wait for a seat: its holder is the next to get one. kazoo's is beside the seats, Curator's
 * and the seats have one parent.
 */
export function isGate(path: string, uses: LockUses): boolean {
  return (
    path.endsWith('-__lock__') ||
    (path.endsWith('/locks') && uses.has(`${path.slice(0, -'/locks'.length)}/leases curator lease`))
  );
}

/** For how long a holder usually keeps the lock: as the last ones did, or as the numbers of its znodes say. */
function usualTurnMs({ turns, ages, queue }: LockUse): number | null {
  if (turns.length >= turnsLeast) return median(turns);
  const sequence = queue.entries[0]?.sequence ?? null;
  const { holderSince = null, parentSince = null } = ages ?? {};
  if (sequence === null || holderSince === null || parentSince === null) return null;
  if (sequence < numbersLeast || sequence >= sequenceMax) return null;
  const average = (holderSince - parentSince) / sequence;
  return average <= averageMaxMs ? average : null;
}

/** Whether this is longer than usual, for so many who wait. */
function isLong(use: LockUse, waiting: number, waitedMs: number, now: number): boolean {
  if (waitedMs < waitLeastMs) return false;
  const usual = usualTurnMs(use);
  if (usual !== null) return waitedMs >= usual * usualTimes;
  if (waiting < 2) return false;
  const inLineMs = now - (use.ages?.waitingSince ?? use.waitedAt ?? now);
  const bound = waiting >= crowdLeast ? standsByMs.crowd : standsByMs.few;
  return Math.max(use.longestMs, inLineMs) < bound;
}

/** Null where those who wait do so as usual, and where that is not known yet. */
export function longWaitOf(use: LockUse, uses: LockUses, now: number): LongWait | null {
  const { queue, ages, at, heldAt } = use;
  const holder = queue.entries[0];
  const waiting = waitingIn(queue).length;
  if (holder === undefined || waiting === 0 || ages === null) return null;
  const since = waitedSince(use);
  const isSteady = at - heldAt >= steadyMs;
  const wait = { since, waiting, isCrowd: waiting >= crowdLeast, isOwnerless: isOwnerless(holder), isSteady };
  if (wait.isOwnerless) return isLine(queue) ? { ...wait, isSteady: now - since >= steadyMs } : null;
  if (!isLock(use) || isGate(use.path, uses)) return null;
  return isLong(use, waiting, now - since, now) ? wait : null;
}

/** Many wait, so that it matters soon whether this is usual. */
export const isCrowded = (use: LockUse, uses: LockUses): boolean =>
  waitingIn(use.queue).length >= crowdLeast && isLock(use) && !isGate(use.path, uses);
