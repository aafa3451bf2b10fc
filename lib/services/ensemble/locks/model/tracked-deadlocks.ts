import { deadlocksOf, type WaitStep } from './deadlocks';
import { isSemaphoreLock, isLock } from './long-waits';
import { lockKeyOf, waitedSince, type LockUses } from './uses';

export interface TrackedDeadlock {
  readonly steps: readonly WaitStep[];
  /** When the last of the clients began to wait. */
  readonly since: number;
  readonly keys: readonly string[];
}

export function deadlocksAmong(uses: LockUses): TrackedDeadlock[] {
  const locks = [...uses.values()].filter((use) => isLock(use) && !isSemaphoreLock(use.path, uses));
  return deadlocksOf(locks).map((steps) => {
    const paths = new Set(steps.map(({ path }) => path));
    const held = locks.filter(({ path }) => paths.has(path));
    return { steps, since: Math.max(...held.map(waitedSince)), keys: held.map(lockKeyOf) };
  });
}
