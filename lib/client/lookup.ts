import dns, { type LookupAddress } from 'node:dns';
import type { LookupFunction } from 'node:net';
import type { MovedName } from './dial-fault';

/**
 * Allows one lookup per name at a time; concurrent callers share its result. Node resolves names on a shared pool of
 * four threads, and a lookup cannot be cancelled. With an unresponsive name server, one lookup per connection attempt
 * would block all four for minutes, and with them the lookups of healthy members.
 */
export function sharedLookup(resolve: LookupFunction): LookupFunction {
  const pending = new Map<string, Parameters<LookupFunction>[2][]>();
  return (hostname, options, callback) => {
    const key = JSON.stringify([hostname, options.family, options.hints, options.all]);
    const waiting = pending.get(key);
    if (waiting !== undefined) return void waiting.push(callback);
    const callbacks = [callback];
    pending.set(key, callbacks);
    try {
      resolve(hostname, options, (...answer) => {
        pending.delete(key);
        for (const each of callbacks) each(...answer);
      });
    } catch (error) {
      // Node throws for an invalid name. Later callers must not wait for an answer that never comes.
      pending.delete(key);
      throw error;
    }
  };
}

// `dns.lookup` is read at each call, because a program may replace it.
export const lookup: LookupFunction = sharedLookup((hostname, options, callback) =>
  (dns.lookup as LookupFunction)(hostname, options, callback),
);

/**
 * Puts the last reached address of a name first, because each unreachable address would delay every connection. Also
 * records when a name no longer resolves to that address.
 */
export class ReachedAddresses {
  private readonly reached = new Map<string, string>();
  private readonly moved = new Map<string, MovedName>();

  constructor(
    private readonly resolve: LookupFunction = lookup,
    private readonly now: () => number = Date.now,
  ) {}

  /** Records the address of a successful connection. */
  note(hostname: string, address: string | undefined): void {
    if (address === undefined) return;
    this.reached.set(hostname, address);
    this.moved.delete(hostname);
  }

  /** Returns null while the name still resolves to the last reached address. */
  movedOf(hostname: string): MovedName | null {
    return this.moved.get(hostname) ?? null;
  }

  readonly lookup: LookupFunction = (hostname, options, callback) => {
    this.resolve(hostname, options, (error, answer, family) => {
      if (!Array.isArray(answer)) return callback(error, answer, family);
      const isReached = ({ address }: LookupAddress) => address === this.reached.get(hostname);
      if (answer.some(isReached)) this.moved.delete(hostname);
      else this.markMoved(hostname, answer);
      callback(error, [...answer.filter(isReached), ...answer.filter((one) => !isReached(one))], family);
    });
  };

  private markMoved(hostname: string, answer: readonly LookupAddress[]): void {
    const from = this.reached.get(hostname);
    if (from === undefined || answer.length === 0) return;
    const since = this.moved.get(hostname)?.since ?? this.now();
    this.moved.set(hostname, { from, to: answer.map(({ address }) => address).join(', '), since });
  }
}

/**
 * Resolves a name to one of its addresses, in rotation. Node would try all addresses in one attempt with 250 ms for
 * each, which is too short for distant members.
 */
export class AddressTurns {
  private readonly turns = new Map<string, number>();

  constructor(private readonly resolve: LookupFunction = lookup) {}

  /** `onCount` receives the number of addresses that the name has. */
  lookup(onCount: (count: number) => void): LookupFunction {
    return (hostname, options, callback) => {
      this.resolve(hostname, { ...options, all: true }, (error, answer) => {
        const addresses = answer as unknown as readonly LookupAddress[];
        if (error !== null || addresses.length === 0) return callback(error, '', 0);
        const turn = this.turns.get(hostname) ?? 0;
        this.turns.set(hostname, turn + 1);
        onCount(addresses.length);
        const { address, family } = addresses[turn % addresses.length]!;
        callback(null, address, family);
      });
    };
  }
}
