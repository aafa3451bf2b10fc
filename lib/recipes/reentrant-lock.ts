import { AsyncLocalStorage } from 'node:async_hooks';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Held } from './held';
import { Lock, type LockMode, type LockOptions } from './lock';
import type { ZnodeOptions } from './waiting';

interface Use {
  readonly held: Held;
  readonly mode: LockMode;
  count: number;
}

/**
 * A lock that the running work may acquire again, also in nested calls and after `await`. It is released when the last
 * of these uses ends.
 */
export class ReentrantLock {
  private readonly lock: Lock;
  private readonly context = new AsyncLocalStorage<Use>();

  constructor(client: ZooKeeperClient, path: string, options: ZnodeOptions = {}) {
    this.lock = new Lock(client, path, options);
  }

  /** Runs the work while holding the lock. An exclusive holder may also take it shared, but not the reverse. */
  async run<Result>(work: (held: Held) => Promise<Result>, options: LockOptions = {}): Promise<Result> {
    const { mode = 'exclusive' } = options;
    const outer = this.context.getStore();
    if (outer === undefined || outer.count === 0) {
      const use: Use = { held: await this.lock.acquire(options), mode, count: 0 };
      return this.context.run(use, () => this.count(use, work));
    }
    if (outer.mode === 'shared' && mode === 'exclusive')
      throw new Error(`${this.lock.path} is held shared: taking it exclusively would wait for itself`);
    outer.held.lost.throwIfAborted();
    return this.count(outer, work);
  }

  private async count<Result>(use: Use, work: (held: Held) => Promise<Result>): Promise<Result> {
    use.count += 1;
    try {
      return await work(use.held);
    } finally {
      use.count -= 1;
      if (use.count === 0) await use.held.release();
    }
  }
}
