import type { Held } from './held';
import type { Lock, LockOptions } from './lock';

/** Several locks that are held together. `await using` releases them. */
export interface HeldTogether extends AsyncDisposable {
  /** Sorted by path. Each has its own fencing token. */
  readonly held: readonly Held[];
  /** Aborted as soon as one of them is lost. */
  readonly lost: AbortSignal;
  /** How long all of the locks are guaranteed to be held. */
  readonly certainForMs: number;
  release(): Promise<void>;
}

/** Acquires all locks or none. They are acquired in path order, which prevents deadlocks between overlapping sets. */
export class LockOfSeveral {
  private readonly locks: readonly Lock[];

  constructor(locks: readonly Lock[]) {
    this.locks = locks.toSorted((a, b) => (a.path < b.path ? -1 : 1));
    const twice = this.locks.find(({ path }, index) => path === this.locks[index + 1]?.path);
    if (twice !== undefined) throw new Error(`${twice.path} is named twice: it would wait for itself`);
  }

  async acquire(options: LockOptions = {}): Promise<HeldTogether> {
    const held: Held[] = [];
    try {
      for (const lock of this.locks) {
        const signals = [
          ...held.map(({ lost }) => lost),
          ...(options.signal === undefined ? [] : [options.signal]),
        ];
        held.push(await lock.acquire({ ...options, signal: AbortSignal.any(signals) }));
      }
    } catch (error) {
      await releaseAll(held);
      throw error;
    }
    const release = (): Promise<void> => releaseAll(held);
    return {
      held,
      lost: AbortSignal.any(held.map(({ lost }) => lost)),
      get certainForMs() {
        return Math.min(...held.map(({ certainForMs }) => certainForMs));
      },
      release,
      [Symbol.asyncDispose]: release,
    };
  }

  /** Runs the work while holding all locks. The work must stop if one is lost. */
  async run<Result>(
    work: (held: HeldTogether) => Promise<Result>,
    options: LockOptions = {},
  ): Promise<Result> {
    await using held = await this.acquire(options);
    return await work(held);
  }
}

/** Releases in reverse order, so that the next client does not run into a lock that is still held. */
async function releaseAll(held: readonly Held[]): Promise<void> {
  const errors: unknown[] = [];
  // One failure must not leave the other locks held.
  for (const each of held.toReversed()) await each.release().catch((error: unknown) => errors.push(error));
  if (errors.length > 0) throw errors[0];
}
