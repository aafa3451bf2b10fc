import 'server-only';
import type { LoginWay } from '@/lib/access/accounts/logins';
import { clock } from '@/lib/config/clock';
import { consoleHost, remoteAddressHeader, subPathHeader } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';
import { writeLine } from '@/lib/services/core/audit/note';

/** Somebody whom a way to log in knows. */
export interface Known {
  readonly name: string;
  readonly groups: readonly string[];
  readonly way: LoginWay;
  /** What the way said, for the page that explains rights: short texts, never a secret. */
  readonly facts: Readonly<Record<string, string>>;
  /** With which the provider ends its own login. */
  readonly idToken?: string | undefined;
}

/** The server knows when a login ends. After that, the id only shows that this browser was logged in before. */
const cookieSeconds = 90 * 86_400;

export function cookieLine(request: Request, id: string): string {
  const isSecure = consoleHost().settings.access.publicUrl?.startsWith('https:') === true;
  const path = request.headers.get(subPathHeader) || '/';
  return `${loginCookie()}=${id}; Path=${path}; Max-Age=${cookieSeconds}; HttpOnly; SameSite=Lax${isSecure ? '; Secure' : ''}`;
}

/** Logs somebody in who proved who they are; every way ends here. The answer must carry the returned text as `Set-Cookie`. */
export function beginLogin(request: Request, known: Known): string {
  const { logins, tokens } = accounts();
  const address = request.headers.get(remoteAddressHeader);
  const before = cookieOf(request, loginCookie());
  if (before !== null) logins.forget(before);
  const id = logins.begin({
    name: known.name,
    groups: known.groups,
    way: known.way,
    facts: known.facts,
    address,
    idToken: known.idToken,
  });
  tokens.follow(known.name, known.way, known.groups);
  writeLine({
    at: clock.now(),
    who: `user:${known.name}`,
    from: address,
    act: 'login',
    cluster: null,
    path: null,
    reason: null,
    result: 'done',
    details: { way: known.way },
  });
  return cookieLine(request, id);
}

/** Notes and logs somebody who was not let in. `name` is what was typed or claimed; null where none was. */
export function refuseLogin(request: Request, way: LoginWay, name: string | null, reason: string): void {
  const address = request.headers.get(remoteAddressHeader);
  consoleHost().log.warn({ event: 'loginRefused', way, name, address, reason }, 'login refused');
  writeLine({
    at: clock.now(),
    who: null,
    from: address,
    act: 'login',
    cluster: null,
    path: null,
    reason: null,
    result: 'refused',
    details: { way, name, why: reason },
  });
}
