import 'server-only';
import { createHash, randomBytes } from 'node:crypto';
import { ownPath } from '@/lib/base/own-path';
import { consoleHost } from '@/lib/config/host';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';

/**
 * One way to the provider and back. Its cookie has a name of its own, so that two tabs can log in at once, and holds a random text alone.
 * Nonce and PKCE verifier are made of that text and the state, so the console keeps nothing, and no part of the state can be changed.
 */
export interface Attempt {
  /** Goes to the provider and comes back from there. */
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

/** What the state says by itself, without the cookie. */
export interface Trip {
  /** Where the person goes on: an address of the console, without the sub-path. */
  readonly next: string;
  /** The first try lost its cookie. */
  readonly isSecond: boolean;
}

const cookieSeconds = 3_600;
/** Each of them is some 100 bytes, and abandoned ones stay for an hour. */
const cookiesMax = 10;
/** Providers and proxies refuse very long addresses. */
const nextLengthMax = 1_000;

const statePattern = /^([\w-]{22})\.([12])\.([\w-]*)$/;
const prefix = () => `${loginCookie()}-oidc-`;

/** The console's own address; `login.oidc` is configured only together with it. */
export const publicUrl = (): string => consoleHost().settings.access.publicUrl ?? '';
export const backUrl = (): string => `${publicUrl()}/api/login/oidc/back`;

function cookieLine(name: string, value: string, maxAge: number): string {
  const { pathname, protocol } = new URL(`${publicUrl()}/api/login/oidc`);
  const secure = protocol === 'https:' ? '; Secure' : '';
  return `${name}=${value}; Path=${pathname}; Max-Age=${maxAge}; HttpOnly; SameSite=Lax${secure}`;
}

function attemptOf(state: string, secret: string): Attempt {
  const made = (use: string) => createHash('sha256').update(`${use} ${secret} ${state}`).digest('base64url');
  return { state, nonce: made('nonce'), verifier: made('verifier') };
}

/** The names of this browser's attempts, the oldest first. */
function cookiesOf(request: Request): readonly string[] {
  const pairs = (request.headers.get('cookie') ?? '').split(';').map((pair) => pair.trim().split('=', 1)[0]!);
  return pairs.filter((name) => name.startsWith(prefix()));
}

export function newAttempt(
  request: Request,
  trip: Trip,
): { readonly attempt: Attempt; readonly cookies: readonly string[] } {
  const id = randomBytes(16).toString('base64url');
  const secret = randomBytes(32).toString('base64url');
  const next = trip.next.length > nextLengthMax ? '/' : trip.next;
  const state = `${id}.${trip.isSecond ? 2 : 1}.${Buffer.from(next).toString('base64url')}`;
  const surplus = cookiesOf(request).slice(0, -(cookiesMax - 1));
  return {
    attempt: attemptOf(state, secret),
    cookies: [
      ...surplus.map((name) => cookieLine(name, '', 0)),
      cookieLine(`${prefix()}${id}`, secret, cookieSeconds),
    ],
  };
}

/** Null for a text that is no state of this console. */
export function tripOf(state: string): Trip | null {
  const [, , number, next] = statePattern.exec(state) ?? [];
  if (next === undefined) return null;
  return { next: ownPath(Buffer.from(next, 'base64url').toString()), isSecond: number === '2' };
}

/** Null where the browser has no cookie for this state: it was lost, is used already, or somebody else began. */
export function attemptBack(
  request: Request,
  state: string,
): { readonly attempt: Attempt; readonly usedUp: string } | null {
  const name = `${prefix()}${state.split('.', 1)[0]}`;
  const secret = cookieOf(request, name);
  return secret === null ? null : { attempt: attemptOf(state, secret), usedUp: cookieLine(name, '', 0) };
}
