import type { ZooKeeperClient } from '@/lib/client/client';
import { Group, type GroupMember, type Joined } from './membership';
import type { Subscription } from './subscription';
import { reasonOf, type WaitOptions } from './wait-for';

/** Service discovery: instances register their addresses, and callers balance their work across them. */

export interface Instance {
  readonly id: string;
  /** `host:port`, or any other format that callers understand. */
  readonly address: string;
  /** The instance's relative share of the work. Must be above 0. */
  readonly weight: number;
}

export function registerInstance(
  client: ZooKeeperClient,
  path: string,
  { id, address, weight }: Instance,
  onFault?: (error: unknown) => void,
): Promise<Joined> {
  return new Group(client, path).join(id, Buffer.from(JSON.stringify({ address, weight })), onFault);
}

/** Tracks the instances of one service, and selects among them by weight. */
export class Balancer implements Disposable {
  private instances: readonly Instance[] = [];
  /** Each instance's credit for smooth weighted round-robin, by id. */
  private credits = new Map<string, number>();
  private readonly subscription: Subscription;
  private readonly waiting = new Set<() => void>();
  private readonly controller = new AbortController();

  constructor(client: ZooKeeperClient, path: string, onFault?: (error: unknown) => void) {
    this.subscription = new Group(client, path).follow((members) => this.changed(members), onFault);
    const off = client.subscriptions.on('status', ({ state }) => {
      if (state === 'closed') this.end();
    });
    this.controller.signal.addEventListener('abort', off);
  }

  get all(): readonly Instance[] {
    return this.instances;
  }

  /** Returns the next instance by weighted round-robin, or null if there is none. */
  next(): Instance | null {
    let best: Instance | null = null;
    let sum = 0;
    for (const instance of this.instances) {
      sum += instance.weight;
      const credit = (this.credits.get(instance.id) ?? 0) + instance.weight;
      this.credits.set(instance.id, credit);
      if (best === null || credit > this.credits.get(best.id)!) best = instance;
    }
    if (best !== null) this.credits.set(best.id, this.credits.get(best.id)! - sum);
    return best;
  }

  /** Resolves once `count` instances are registered. Rejects if the balancer is ended or the client is closed. */
  async atLeast(count: number, { signal }: WaitOptions = {}): Promise<readonly Instance[]> {
    const combined = AbortSignal.any([this.controller.signal, ...(signal === undefined ? [] : [signal])]);
    while (this.instances.length < count) await this.nextList(combined);
    return this.instances;
  }

  end(): void {
    if (this.controller.signal.aborted) return;
    this.controller.abort(new Error('the balancer was ended'));
    this.subscription.end();
  }

  [Symbol.dispose](): void {
    this.end();
  }

  private nextList(combined: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const done = (): void => {
        this.waiting.delete(done);
        combined.removeEventListener('abort', done);
        if (combined.aborted) reject(reasonOf(combined));
        else resolve();
      };
      if (combined.aborted) return done();
      this.waiting.add(done);
      combined.addEventListener('abort', done);
    });
  }

  private changed(members: readonly GroupMember[]): void {
    this.instances = members.map(instanceOf).filter((instance) => instance !== null);
    const ids = new Set(this.instances.map(({ id }) => id));
    this.credits = new Map(this.credits.entries().filter(([id]) => ids.has(id)));
    for (const done of this.waiting) done();
  }
}

/** Validates an entry, which other clients wrote. Returns null if it is invalid. */
function instanceOf({ id, data }: GroupMember): Instance | null {
  try {
    const { address, weight } = JSON.parse(data.toString()) as Partial<Instance>;
    if (typeof address !== 'string' || typeof weight !== 'number' || !(weight > 0)) return null;
    return { id, address, weight };
  } catch {
    return null;
  }
}
