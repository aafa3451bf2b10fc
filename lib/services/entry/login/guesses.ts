import { LRUCache } from 'lru-cache';

/**
 * Slows the guessing of passwords without locking anybody out. Each try counts until it proves right, so that many at once gain
 * nothing. A browser that was logged in under this name before is counted by itself: others who guess do not hold it up.
 */

interface Allowance {
  /** So many wrong tries cost no wait. */
  readonly free: number;
  /** After these, the wait doubles from one second up to this. */
  readonly waitMaxMs: number;
}

/** The last is against many addresses together, and short: the right person from a new place must get in soon. */
const allowances = {
  browser: { free: 10, waitMaxMs: 60_000 },
  here: { free: 5, waitMaxMs: 60_000 },
  address: { free: 30, waitMaxMs: 60_000 },
  name: { free: 100, waitMaxMs: 1_000 },
} as const satisfies Record<string, Allowance>;
type Kind = keyof typeof allowances;

const forgottenAfterMs = 3_600_000;
const countersMax = 20_000;

interface Counter {
  readonly tries: number;
  readonly at: number;
}

export interface Guesser {
  readonly name: string;
  readonly address: string;
  /** Of a browser that was logged in under this name before. */
  readonly browser: string | null;
}

/** Names that a directory takes for the same; and of an IPv6 address the network, since its owner has all addresses in it. */
function keysOf({ name, address, browser }: Guesser): readonly (readonly [Kind, string])[] {
  if (browser !== null) return [['browser', browser]];
  const folded = name.normalize('NFKC').toLowerCase().slice(0, 300);
  const network = networkOf(address);
  return [
    ['here', `${network} ${folded}`],
    ['address', network],
    ['name', folded],
  ];
}

function networkOf(address: string): string {
  if (!address.includes(':')) return address;
  const [head = '', tail = ''] = address.split('::');
  const before = head.split(':').filter((group) => group !== '');
  const after = tail.split(':').filter((group) => group !== '');
  const zeros = Array.from({ length: Math.max(0, 8 - before.length - after.length) }, () => '0');
  return [...before, ...zeros, ...after].slice(0, 4).join(':');
}

function waitOf(kind: Kind, { tries, at }: Counter, now: number): number {
  const { free, waitMaxMs } = allowances[kind];
  if (tries < free) return 0;
  return Math.max(0, at + Math.min(waitMaxMs, 1_000 * 2 ** Math.min(20, tries - free)) - now);
}

export class Guesses {
  private readonly counters = new LRUCache<string, Counter>({ max: countersMax });

  private counter(kind: Kind, key: string, now: number): Counter {
    const counter = this.counters.get(`${kind} ${key}`);
    return counter === undefined || now - counter.at > forgottenAfterMs ? { tries: 0, at: now } : counter;
  }

  /** Counts a try and returns 0, or returns how many milliseconds it must wait. */
  take(guesser: Guesser, now: number): number {
    const keys = keysOf(guesser);
    const waitMs = Math.max(...keys.map(([kind, key]) => waitOf(kind, this.counter(kind, key, now), now)));
    if (waitMs > 0) return waitMs;
    for (const [kind, key] of keys)
      this.counters.set(`${kind} ${key}`, { tries: this.counter(kind, key, now).tries + 1, at: now });
    return 0;
  }

  /** The try was no guess. What others did from the same address still counts. */
  forgive(guesser: Guesser, now: number): void {
    for (const [kind, key] of keysOf(guesser)) {
      const { tries, at } = this.counter(kind, key, now);
      const isOwn = kind === 'browser' || kind === 'here';
      if (isOwn) this.counters.delete(`${kind} ${key}`);
      else this.counters.set(`${kind} ${key}`, { tries: Math.max(0, tries - 1), at });
    }
  }
}
