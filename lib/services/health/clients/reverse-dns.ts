import 'server-only';
import { Resolver } from 'node:dns/promises';
import { isLoopback } from '@/lib/base/loopback';
import { clock } from '@/lib/config/clock';
import { onStop } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';

/** Returns the PTR records of an address. */
export type ReverseLookup = (address: string) => Promise<readonly string[]>;

const keptMs = { name: 3_600_000, none: 600_000 };
const defaultLimits = { cached: 20_000, queued: 1_000, concurrent: 4 };
const hostName = /^[\w.-]{1,253}$/;

interface Entry {
  readonly name: string | null;
  readonly until: number;
}

/** A cache of host names. It answers at once, and looks up missing and expired names in the background. */
export class ReverseDns {
  private readonly cache = new Map<string, Entry>();
  /** Queued and running lookups. */
  private readonly pending = new Set<string>();
  private readonly queue: string[] = [];
  private running = 0;

  constructor(
    private readonly lookUp: ReverseLookup,
    private readonly now: () => number = clock.now,
    private readonly limits = defaultLimits,
  ) {}

  /** Takes a canonical address. Returns undefined until its first lookup has ended, and null if it has no name. */
  nameOf(address: string): string | null | undefined {
    // This is the member's own host, which the console's resolver would confuse with the console's.
    if (isLoopback(address)) return null;
    const entry = this.cache.get(address);
    if (entry !== undefined && entry.until > this.now() && entry.until - this.now() <= keptMs.name)
      return entry.name;
    if (!this.pending.has(address) && this.queue.length < this.limits.queued) {
      this.pending.add(address);
      this.queue.push(address);
      if (this.running < this.limits.concurrent) void this.work();
    }
    return entry?.name;
  }

  stop(): void {
    this.queue.length = 0;
  }

  private async work(): Promise<void> {
    this.running += 1;
    for (let address = this.queue.shift(); address !== undefined; address = this.queue.shift()) {
      const name = await this.resolve(address);
      this.cache.delete(address);
      this.cache.set(address, { name, until: this.now() + (name === null ? keptMs.none : keptMs.name) });
      if (this.cache.size > this.limits.cached) this.cache.delete(this.cache.keys().next().value!);
      this.pending.delete(address);
    }
    this.running -= 1;
  }

  private async resolve(address: string): Promise<string | null> {
    try {
      // Sorted, because a server may rotate its records.
      return (await this.lookUp(address)).filter((name) => hostName.test(name)).sort()[0] ?? null;
    } catch {
      return null;
    }
  }
}

/** Queries the system's name servers directly. `getnameinfo` would occupy the threads that resolve the members' hosts. */
export const reverseDns = singleton<ReverseDns>('reverseDns', () => {
  const resolver = new Resolver({ timeout: 2_000, tries: 2 });
  const names = new ReverseDns((address) => resolver.reverse(address));
  onStop('work', () => {
    reverseDns.drop();
    names.stop();
    resolver.cancel();
  });
  return names;
});
