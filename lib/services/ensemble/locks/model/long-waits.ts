import { median } from '@/lib/base/median';
import { sequenceMax } from '@/lib/base/sequence-numbers';
import type { RecipeKind } from './names';
import { isOrderedQueue, isOwnerless } from './queue';
import { waitedSince, waitingIn, type LockUse, type LockUses } from './uses';

/**
 * Detects unusually long waits for locks. Elections and semaphores look alike, but their standbys may wait for weeks. No
 * metric shows a stuck lock, so a lock's past use decides whether its clients wait too long.
 */

export interface LongWait {
  readonly since: number;
  readonly waiting: number;
  /** Too many waiters to be the standbys of an election. */
  readonly isCrowd: boolean;
  /** The head of the queue is a persistent znode. */
  readonly isOwnerless: boolean;
  /** The same holder has been seen for a while, so the lock is not just changing hands quickly. */
  readonly isSteady: boolean;
}

const crowdMin = 5;
const waitMinMs = 50_000;
const steadyMs = 20_000;
const usualFactor = 3;
/** A higher average indicates a rarely used lock, and does not show how long it is held. */
const averageMaxMs = 600_000;
const turnsMin = 3;
const sequenceMin = 10;
/** If the usual hold time is unknown, clients that wait longer than this are assumed to be election standbys. */
const standbyAfterMs = { few: 3_600_000, crowd: 12 * 3_600_000 };

const electionName =
  /leader(?!board)|election|elector|failover|standby|(?:^|[-_.])(?:elect|master|primary|coordinator|scheduler|controller)$/i;
const lockName = /(?:^|[^a-z])(?:locks?|mutex(?:es)?)(?:[^a-z]|$)/i;

const hasElectionName = (path: string): boolean => path.split('/').some((name) => electionName.test(name));

/** Returns what a queue is used for. Zoodeck's recipes name every lock like the writer of a read-write lock. */
export function lockUseOf({
  path,
  queue,
}: Pick<LockUse, 'path' | 'queue'>): 'election' | Exclude<RecipeKind, 'latch' | 'leader'> {
  const { family, kind, entries } = queue;
  if (kind === 'latch' || kind === 'leader') return 'election';
  if (kind === 'lease' || kind === 'member') return kind;
  if (kind === 'readWrite' && (family !== 'zoodeck' || entries.some(({ reads }) => reads))) return kind;
  if (hasElectionName(path)) return 'election';
  return kind === 'plain' ? kind : 'lock';
}

/** Decides by the recipe and by the names in the path. */
export function isLock({ path, queue }: Pick<LockUse, 'path' | 'queue'>): boolean {
  if (hasElectionName(path)) return false;
  if (queue.kind === 'plain') return lockName.test(path);
  return queue.kind === 'lock' || queue.kind === 'readWrite';
}

/**
 * Whether this is a semaphore's internal lock, whose holder gets the next lease. kazoo puts it beside the leases'
 * parent; Curator puts `locks` and `leases` under one znode.
 */
export function isSemaphoreLock(path: string, uses: LockUses): boolean {
  return (
    path.endsWith('-__lock__') ||
    (path.endsWith('/locks') && uses.has(`${path.slice(0, -'/locks'.length)}/leases curator lease`))
  );
}

/** Estimates the usual hold time from the last holders, or else from the sequence numbers. */
function usualHoldMs({ turns, ages, queue }: LockUse): number | null {
  if (turns.length >= turnsMin) return median(turns);
  const sequence = queue.entries[0]?.sequence ?? null;
  const { holderSince = null, parentSince = null } = ages ?? {};
  if (sequence === null || holderSince === null || parentSince === null) return null;
  if (sequence < sequenceMin || sequence >= sequenceMax) return null;
  const average = (holderSince - parentSince) / sequence;
  return average <= averageMaxMs ? average : null;
}

/** Whether the wait is unusually long for this number of waiters. */
function isLong(use: LockUse, waiting: number, waitedMs: number, now: number): boolean {
  if (waitedMs < waitMinMs) return false;
  const usual = usualHoldMs(use);
  if (usual !== null) return waitedMs >= usual * usualFactor;
  if (waiting < 2) return false;
  const queuedMs = now - (use.ages?.waitingSince ?? use.waitedAt ?? now);
  const bound = waiting >= crowdMin ? standbyAfterMs.crowd : standbyAfterMs.few;
  return Math.max(use.longestMs, queuedMs) < bound;
}

/** Returns null if the wait is normal, or if that is not known yet. */
export function longWaitOf(use: LockUse, uses: LockUses, now: number): LongWait | null {
  const { queue, ages, at, heldAt } = use;
  const holder = queue.entries[0];
  const waiting = waitingIn(queue).length;
  if (holder === undefined || waiting === 0 || ages === null) return null;
  const since = waitedSince(use);
  const isSteady = at - heldAt >= steadyMs;
  const wait = { since, waiting, isCrowd: waiting >= crowdMin, isOwnerless: isOwnerless(holder), isSteady };
  if (wait.isOwnerless) return isOrderedQueue(queue) ? { ...wait, isSteady: now - since >= steadyMs } : null;
  if (!isLock(use) || isSemaphoreLock(use.path, uses)) return null;
  return isLong(use, waiting, now - since, now) ? wait : null;
}

/** With many waiters, it is urgent to find out whether the wait is normal. */
export const isCrowded = (use: LockUse, uses: LockUses): boolean =>
  waitingIn(use.queue).length >= crowdMin && isLock(use) && !isSemaphoreLock(use.path, uses);
