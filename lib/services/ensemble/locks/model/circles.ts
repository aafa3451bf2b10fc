import { deadlocksOf, type WaitStep } from './deadlocks';
import { isGate, isLock } from './long-waits';
import { keyOf, waitedSince, type LockUses } from './uses';

/** Clients that wait for each other for so long that they will not stop by themselves. Pure. */

export interface LastingCircle {
  readonly steps: readonly WaitStep[];
  /** Since when the last of them waits. */
  readonly since: number;
  /** The locks as they are followed. */
  readonly keys: readonly string[];
}

export function circlesAmong(uses: LockUses): LastingCircle[] {
  const locks = [...uses.values()].filter((use) => isLock(use) && !isGate(use.path, uses));
  return deadlocksOf(locks).map((steps) => {
    const paths = new Set(steps.map(({ path }) => path));
    const held = locks.filter(({ path }) => paths.has(path));
    return { steps, since: Math.max(...held.map(waitedSince)), keys: held.map(keyOf) };
  });
}
