import { AsyncLocalStorage } from 'node:async_hooks';
import type { ZooKeeperClient } from '@/lib/client/client';
import { joinPath, nodeName } from '@/lib/protocol/path';
import type { Held } from './held';
import { Lock, type LockMode, type LockOptions } from './lock';
import { readWhenPossible, type ZnodeOptions } from './waiting';

interface Use {
  readonly client: ZooKeeperClient;
  /** Includes the client's chroot. */
  readonly fullPath: string;
  readonly held: Held;
  readonly mode: LockMode;
  count: number;
}

/** The locks of the running work. All instances share it, because several may be created for one path. */
const context = new AsyncLocalStorage<readonly Use[]>();

/**
 * A lock that the running work may acquire again, also in nested calls, after `await`, and through another instance for
 * the same client and path. It is released when the last of these uses ends.
 */
export class ReentrantLock {
  private readonly lock: Lock;
  private readonly fullPath: string;

  constructor(
    private readonly client: ZooKeeperClient,
    path: string,
    options: ZnodeOptions = {},
  ) {
    this.lock = new Lock(client, path, options);
    this.fullPath = (client.chroot + path).replace(/\/$/, '');
  }

  /** Runs the work while holding the lock. An exclusive holder may also take it shared, but not the reverse. */
  async run<Result>(work: (held: Held) => Promise<Result>, options: LockOptions = {}): Promise<Result> {
    const { client, fullPath } = this;
    const { mode = 'exclusive' } = options;
    const uses = (context.getStore() ?? []).filter(({ count }) => count > 0);
    const samePath = uses.filter((use) => use.fullPath === fullPath);
    const outer = samePath.find((use) => use.client === client);
    if (outer === undefined) {
      for (const other of samePath) await this.rejectIfBlockedBy(other, options);
      const use: Use = { client, fullPath, held: await this.lock.acquire(options), mode, count: 0 };
      return context.run([...uses, use], () => this.count(use, work));
    }
    if (outer.mode === 'shared' && mode === 'exclusive')
      throw new Error(`${this.lock.path} is held shared: taking it exclusively would wait for itself`);
    outer.held.lost.throwIfAborted();
    return this.count(outer, work);
  }

  /** Another client's lock is the same lock only on the same ensemble. Its znode has a unique name, which shows that. */
  private async rejectIfBlockedBy({ held }: Use, options: LockOptions): Promise<void> {
    const { client, lock } = this;
    const read = async () => {
      await client.sync(lock.path);
      return client.exists(joinPath(lock.path, nodeName(held.path)));
    };
    if ((await readWhenPossible(client, read, options)).value !== null)
      throw new Error(`${lock.path} is held through another client: taking it again could wait for itself`);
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
