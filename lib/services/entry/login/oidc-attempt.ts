import 'server-only';
import { createHash, randomBytes } from 'node:crypto';
import { safeRedirectPath } from '@/lib/base/redirect-path';
import { consoleHost } from '@/lib/config/host';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';

/**
 * One round trip to the provider. Its cookie has a unique name, so two tabs can log in at once, and contains only a
 * random secret. The nonce and the PKCE verifier are derived from the secret and the state, so the console stores
 * nothing, and the state cannot be modified.
 */
export interface OidcAttempt {
  /** Sent to the provider, which returns it. */
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

/** The data in the state, which can be read without the cookie. */
export interface OidcState {
  /** The console page to open after the login, without the sub-path. */
  readonly next: string;
  /** The first attempt lost its cookie. */
  readonly isSecond: boolean;
}

const cookieSeconds = 3_600;
/** Each cookie has about 100 bytes, and abandoned ones remain for an hour. */
const cookiesMax = 10;
/** Providers and proxies refuse very long addresses. */
const nextLengthMax = 1_000;

const statePattern = /^([\w-]{22})\.([12])\.([\w-]*)$/;
const prefix = () => `${loginCookie()}-oidc-`;

/** The console's own address; `login.oidc` is configured only together with it. */
export const publicUrl = (): string => consoleHost().settings.access.publicUrl ?? '';
export const oidcCallbackUrl = (): string => `${publicUrl()}/api/login/oidc/back`;

function cookieLine(name: string, value: string, maxAge: number): string {
  const { pathname, protocol } = new URL(`${publicUrl()}/api/login/oidc`);
  const secure = protocol === 'https:' ? '; Secure' : '';
  return `${name}=${value}; Path=${pathname}; Max-Age=${maxAge}; HttpOnly; SameSite=Lax${secure}`;
}

function attemptOf(state: string, secret: string): OidcAttempt {
  const derive = (use: string) =>
    createHash('sha256').update(`${use} ${secret} ${state}`).digest('base64url');
  return { state, nonce: derive('nonce'), verifier: derive('verifier') };
}

/** Returns the names of this browser's attempt cookies, the oldest first. */
function cookiesOf(request: Request): readonly string[] {
  const pairs = (request.headers.get('cookie') ?? '').split(';').map((pair) => pair.trim().split('=', 1)[0]!);
  return pairs.filter((name) => name.startsWith(prefix()));
}

export function newAttempt(
  request: Request,
  flow: OidcState,
): { readonly attempt: OidcAttempt; readonly cookies: readonly string[] } {
  const id = randomBytes(16).toString('base64url');
  const secret = randomBytes(32).toString('base64url');
  const next = flow.next.length > nextLengthMax ? '/' : flow.next;
  const state = `${id}.${flow.isSecond ? 2 : 1}.${Buffer.from(next).toString('base64url')}`;
  const surplus = cookiesOf(request).slice(0, -(cookiesMax - 1));
  return {
    attempt: attemptOf(state, secret),
    cookies: [
      ...surplus.map((name) => cookieLine(name, '', 0)),
      cookieLine(`${prefix()}${id}`, secret, cookieSeconds),
    ],
  };
}

export function parseOidcState(state: string): OidcState | null {
  const [, , number, next] = statePattern.exec(state) ?? [];
  if (next === undefined) return null;
  return { next: safeRedirectPath(Buffer.from(next, 'base64url').toString()), isSecond: number === '2' };
}

/** Returns null if the cookie for this state is missing: it was lost or used, or another browser started the login. */
export function resumeAttempt(
  request: Request,
  state: string,
): { readonly attempt: OidcAttempt; readonly clearCookie: string } | null {
  const name = `${prefix()}${state.split('.', 1)[0]}`;
  const secret = cookieOf(request, name);
  return secret === null ? null : { attempt: attemptOf(state, secret), clearCookie: cookieLine(name, '', 0) };
}
