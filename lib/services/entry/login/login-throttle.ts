import { LRUCache } from 'lru-cache';

/**
 * Slows down password guessing without locking anybody out. Each attempt counts as failed until it succeeds, so
 * parallel attempts gain nothing. A browser that was logged in under this name before has its own counter, so attackers
 * cannot delay it.
 */

interface Allowance {
  /** The number of failed attempts without a delay. */
  readonly free: number;
  /** After those, the delay doubles from one second up to this limit. */
  readonly waitMaxMs: number;
}

/** `name` counts attempts from all addresses. Its delay is short, so that the real user can log in from a new device. */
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

export interface LoginSource {
  readonly name: string;
  readonly address: string;
  /** Identifies a browser that was logged in under this name before. */
  readonly browser: string | null;
}

const throttledName = (name: string): string =>
  name.normalize('NFKC').toLowerCase().replace(/\s+/g, ' ').trim().slice(0, 300);

/** Normalizes the name as a directory does. An IPv6 address counts by its /64 network, which has a single owner. */
function keysOf({ name, address, browser }: LoginSource): readonly (readonly [Kind, string])[] {
  if (browser !== null) return [['browser', browser]];
  const folded = throttledName(name);
  const network = networkOf(address);
  return [
    ['here', `${network} ${folded}`],
    ['address', network],
    ['name', folded],
  ];
}

/** `counted` is the same attempt under another name, whose counters must not count it twice. */
function ownKeys(loginSource: LoginSource, counted?: LoginSource): ReturnType<typeof keysOf> {
  const shared = counted === undefined ? [] : keysOf(counted).map(String);
  return keysOf(loginSource).filter((key) => !shared.includes(String(key)));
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
  return Math.max(0, Math.min(waitMaxMs, 1_000 * 2 ** Math.min(20, tries - free)) - Math.abs(now - at));
}

export class LoginThrottle {
  private readonly counters = new LRUCache<string, Counter>({ max: countersMax });

  private counter(kind: Kind, key: string, now: number): Counter {
    const counter = this.counters.get(`${kind} ${key}`);
    return counter === undefined || Math.abs(now - counter.at) > forgottenAfterMs
      ? { tries: 0, at: now }
      : counter;
  }

  /** Counts an attempt and returns 0, or returns how many milliseconds the caller must wait. */
  take(loginSource: LoginSource, now: number, counted?: LoginSource): number {
    const keys = ownKeys(loginSource, counted);
    const waitMs = Math.max(0, ...keys.map(([kind, key]) => waitOf(kind, this.counter(kind, key, now), now)));
    if (waitMs > 0) return waitMs;
    for (const [kind, key] of keys)
      this.counters.set(`${kind} ${key}`, { tries: this.counter(kind, key, now).tries + 1, at: now });
    return 0;
  }

  /** Stops counting an attempt that was not a wrong guess. Other attempts still count. */
  refund(loginSource: LoginSource, now: number, counted?: LoginSource): void {
    for (const [kind, key] of ownKeys(loginSource, counted)) {
      const { tries, at } = this.counter(kind, key, now);
      this.counters.set(`${kind} ${key}`, { tries: Math.max(0, tries - 1), at });
    }
  }

  /** Forgets a user's own mistakes after a login. Attempts on other names from the same address still count. */
  forgive(loginSource: LoginSource): void {
    for (const [kind, key] of keysOf(loginSource))
      if (kind === 'browser' || kind === 'here') this.counters.delete(`${kind} ${key}`);
  }
}
