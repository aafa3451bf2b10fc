import dns, { type LookupAddress } from 'node:dns';
import type { LookupFunction } from 'node:net';
import type { MovedName } from './dial-fault';

/**
 * Names are resolved on four threads that all of Node shares, and a resolution cannot be called off. A name server that
 * does not answer would, with one more resolution for every attempt to dial, soon hold all four for minutes and take the
 * members that do resolve down with it. So there is one resolution a name at a time, and who asks meanwhile shares it.
 */
export function sharedLookup(resolve: LookupFunction): LookupFunction {
  const underWay = new Map<string, Parameters<LookupFunction>[2][]>();
  return (hostname, options, callback) => {
    const key = JSON.stringify([hostname, options.family, options.hints, options.all]);
    const waiting = underWay.get(key);
    if (waiting !== undefined) return void waiting.push(callback);
    const callbacks = [callback];
    underWay.set(key, callbacks);
    try {
      resolve(hostname, options, (...answer) => {
        underWay.delete(key);
        for (const each of callbacks) each(...answer);
      });
    } catch (error) {
      // Node throws for an invalid name. Later callers must not wait for an answer that never comes.
      underWay.delete(key);
      throw error;
    }
  };
}

// Named at each call, because a program may replace it.
export const lookup: LookupFunction = sharedLookup((hostname, options, callback) =>
  (dns.lookup as LookupFunction)(hostname, options, callback),
);

/**
 * For a name with several addresses, the one that was reached last comes first: others may lead nowhere, and each of them
 * would cost its share of the time for every connection. A name that leads elsewhere since then has moved.
 */
export class ReachedAddresses {
  private readonly reached = new Map<string, string>();
  private readonly moved = new Map<string, MovedName>();

  constructor(
    private readonly resolve: LookupFunction = lookup,
    private readonly now: () => number = Date.now,
  ) {}

  /** To be called with the address of each connection that was opened. */
  note(hostname: string, address: string | undefined): void {
    if (address === undefined) return;
    this.reached.set(hostname, address);
    this.moved.delete(hostname);
  }

  /** Null while the name leads to the address that was reached last. */
  movedOf(hostname: string): MovedName | null {
    return this.moved.get(hostname) ?? null;
  }

  readonly lookup: LookupFunction = (hostname, options, callback) => {
    this.resolve(hostname, options, (error, answer, family) => {
      if (!Array.isArray(answer)) return callback(error, answer, family);
      const isReached = ({ address }: LookupAddress) => address === this.reached.get(hostname);
      if (answer.some(isReached)) this.moved.delete(hostname);
      else this.leadsElsewhere(hostname, answer);
      callback(error, [...answer.filter(isReached), ...answer.filter((one) => !isReached(one))], family);
    });
  };

  private leadsElsewhere(hostname: string, answer: readonly LookupAddress[]): void {
    const from = this.reached.get(hostname);
    if (from === undefined || answer.length === 0) return;
    const since = this.moved.get(hostname)?.since ?? this.now();
    this.moved.set(hostname, { from, to: answer.map(({ address }) => address).join(', '), since });
  }
}

/**
 * Resolves a name to one address after the other. Node would dial all addresses of a name in one attempt and give each a
 * quarter of a second, which distant members do not keep.
 */
export class AddressTurns {
  private readonly turns = new Map<string, number>();

  constructor(private readonly resolve: LookupFunction = lookup) {}

  /** `onCount` is told how many addresses the name has. */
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
