import 'server-only';
import type { LoginMethod } from '@/lib/access/accounts/logins';
import { clock } from '@/lib/config/clock';
import { consoleHost, remoteAddressHeader, subPathHeader } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { cookieOf, loginCookie } from '@/lib/services/core/access/identify';
import { subjectOf } from '@/lib/services/core/access/person';
import { writeAuditLine } from '@/lib/services/core/audit/note';

export interface AuthenticatedUser {
  readonly name: string;
  readonly groups: readonly string[];
  readonly way: LoginMethod;
  /** Details from the login method, for the page that explains permissions. Short texts only, never a secret. */
  readonly facts: Readonly<Record<string, string>>;
  /** Needed to log out at the provider. */
  readonly idToken?: string | undefined;
}

/** The server decides when a login expires. After that, the id only shows that this browser was logged in before. */
const cookieSeconds = 90 * 86_400;

export function cookieLine(request: Request, id: string): string {
  const isSecure = consoleHost().settings.access.publicUrl?.startsWith('https:') === true;
  const path = request.headers.get(subPathHeader) || '/';
  return `${loginCookie()}=${id}; Path=${path}; Max-Age=${cookieSeconds}; HttpOnly; SameSite=Lax${isSecure ? '; Secure' : ''}`;
}

/** Logs in an authenticated user. All login methods call this. Returns the `Set-Cookie` value for the response. */
export function beginLogin(request: Request, user: AuthenticatedUser): string {
  const { logins, tokens, externalUsers } = accounts();
  const address = request.headers.get(remoteAddressHeader);
  const before = cookieOf(request, loginCookie());
  if (before !== null) logins.forget(before);
  const id = logins.begin({
    name: user.name,
    groups: user.groups,
    way: user.way,
    facts: user.facts,
    address,
    idToken: user.idToken,
  });
  tokens.syncGroups(user.name, user.way, user.groups);
  if (user.way !== 'password')
    externalUsers.note({ way: user.way, name: user.name, subject: subjectOf(user), groups: user.groups });
  writeAuditLine({
    at: clock.now(),
    who: `user:${user.name}`,
    from: address,
    act: 'login',
    cluster: null,
    path: null,
    reason: null,
    result: 'done',
    details: { way: user.way },
  });
  return cookieLine(request, id);
}

/** Audits and logs a rejected login. `name` is the name that was typed or claimed, if any. */
export function refuseLogin(request: Request, way: LoginMethod, name: string | null, reason: string): void {
  const address = request.headers.get(remoteAddressHeader);
  consoleHost().log.warn({ event: 'loginRefused', way, name, address, reason }, 'login refused');
  writeAuditLine({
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
