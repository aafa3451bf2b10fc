import 'server-only';
import { LRUCache } from 'lru-cache';
import { tokenPrefix } from '@/lib/access/accounts/hashes';
import type { TokenRecord } from '@/lib/access/accounts/tokens';
import { ApiError } from '@/lib/api/errors';
import { cookieValue } from '@/lib/base/cookie';
import { clock } from '@/lib/config/clock';
import { consoleHost, remoteAddressHeader, trustedProxyHeader } from '@/lib/config/host';
import { accounts } from './accounts';
import { groupsIn, userIn } from './header-names';
import type { Person } from './person';

/** Identifies the caller by a token, by a trusted proxy's headers, or by the console's login cookie. */

const groupsMax = 2_000;
const nameLengthMax = 300;

/** A returning caller gets the same object, which is the cache key of their permissions. Matching many groups is slow. */
const people = new LRUCache<string, Person>({ max: 1_000 });

function knownPerson(key: string, make: () => Person): Person {
  const person = people.get(key) ?? make();
  people.set(key, person);
  return person;
}

const interned = (person: Person | null): Person | null =>
  person && knownPerson(JSON.stringify(person), () => person);

/** A request, or the headers that a server-rendered page has of it. */
export interface RequestWithHeaders {
  readonly headers: Pick<Headers, 'get'>;
}

/** The name is unique per console on a host, because browsers send cookies to every port. */
export function loginCookie(): string {
  const { port, basePath } = consoleHost().settings;
  return `zoodeck-login-${port}${basePath.replace(/[^A-Za-z0-9-]/g, '-')}`;
}

export function cookieOf(request: RequestWithHeaders, name: string): string | null {
  return cookieValue(request.headers.get('cookie'), name) ?? null;
}

const ownToken = new RegExp(`(?:^|[\\s,"'<=:])${tokenPrefix}`);
const ownBearer = new RegExp(`(?:^|,) *Bearer +(${tokenPrefix}[^\\s,]*) *(?:,|$)`, 'i');

/** Proxies forward the token of their own login. It proves nothing here, so the other methods identify the user. */
function isProxyToken(request: RequestWithHeaders, text: string): boolean {
  if (request.headers.get(trustedProxyHeader) === null) return false;
  return byProxy(request) !== null || (/^eyJ[\w-]*\./.test(text) && byLogin(request) !== null);
}

/** Never ignores one of the console's tokens, because the caller relies on its limits. */
function byToken(request: RequestWithHeaders): Person | null {
  const header = request.headers.get('authorization') ?? '';
  const [, text] = ownBearer.exec(header) ?? /^Bearer +(\S+)$/i.exec(header) ?? [];
  const isOwn = ownToken.test(header);
  if (text === undefined && isOwn)
    throw new ApiError('LOGIN_REQUIRED', 'Send the token in this form: Authorization: Bearer …');
  if (text === undefined) return null;
  const token = accounts().tokens.find(text, request.headers.get(remoteAddressHeader));
  if (token === null && !isOwn && isProxyToken(request, text)) return null;
  if (token === null)
    throw new ApiError(
      'LOGIN_REQUIRED',
      'This token is not known here: it was removed, or belongs to another console.',
    );
  if (token.ends !== null && token.ends <= clock.now())
    throw new ApiError(
      'LOGIN_REQUIRED',
      `The token ${token.name} expired at ${new Date(token.ends).toISOString()}.`,
    );
  const { name, owner, subject, limits } = token;
  if (token.isSuspended)
    throw new ApiError('LOGIN_REQUIRED', `The token ${name} is suspended, because ${owner} is disabled.`);
  const claims =
    owner === null
      ? { user: null, groups: [], token: name }
      : { user: owner, groups: ownerGroups(token), token: null };
  const facts = { token: name, ...(subject !== null && { subject }) };
  return { claims, limits, way: 'token', facts, tokenId: token.id, userAdded: addedOf(owner, token.way) };
}

const addedOf = (name: string | null, way: TokenRecord['way']): number | undefined =>
  name !== null && way === 'password' ? accounts().users.find(name)?.added : undefined;

/** Returns the token owner's groups: the current ones for a local user, otherwise those of the last login. */
function ownerGroups({ name, owner, way, groups }: TokenRecord): readonly string[] {
  if (owner === null || way !== 'password') return groups;
  const user = accounts().users.find(owner);
  if (user !== null) return user.groups;
  throw new ApiError('LOGIN_REQUIRED', `The token ${name} belongs to ${owner}, who was removed.`);
}

/** The launcher marks requests from a trusted proxy, and strips the proxy headers from all others. */
function byProxy(request: RequestWithHeaders): Person | null {
  const proxy = consoleHost().settings.access.login?.proxy ?? null;
  if (proxy === null || request.headers.get(trustedProxyHeader) === null) return null;
  const { userHeader, groupsHeader } = proxy;
  const sent = [userHeader, groupsHeader].map((name) => (name === null ? null : request.headers.get(name)));
  const separator = proxy.groupsSeparator ?? (groupsHeader?.startsWith('x-authentik-') ? '|' : ',');
  const person = knownPerson(JSON.stringify([userHeader, separator, sent]), () =>
    personFromHeaders(userHeader, groupsHeader ?? '', separator, sent),
  );
  const { user, groups } = person.claims;
  if (user === null) return null;
  const { tokens, externalUsers } = accounts();
  tokens.syncGroups(user, 'proxy', groups);
  externalUsers.note({ way: 'proxy', name: user, subject: null, groups });
  return person;
}

/** Builds a person from the proxy's headers. `claims.user` is null if they name no user. */
function personFromHeaders(
  userHeader: string,
  groupsHeader: string,
  separator: string,
  [user = null, all = null]: readonly (string | null)[],
): Person {
  const groups = groupsIn(groupsHeader, all, separator).slice(0, groupsMax);
  const name = userIn(userHeader, user, nameLengthMax);
  return {
    claims: { user: name, groups, token: null },
    limits: null,
    way: 'proxy',
    facts: { [userHeader]: name ?? '' },
  };
}

function byLogin(request: RequestWithHeaders): Person | null {
  const id = cookieOf(request, loginCookie());
  const login = id === null ? null : accounts().logins.find(id);
  if (login === null) return null;
  const { name, groups, way, facts } = login;
  const claims = { user: name, groups, token: null };
  return { claims, limits: null, way, facts, userAdded: addedOf(name, way) };
}

/** Returns null if the caller is not logged in, or if no login is required. */
export function personOf(request: RequestWithHeaders): Person | null {
  if (consoleHost().settings.access.login === null) return null;
  return interned(byToken(request)) ?? byProxy(request) ?? interned(byLogin(request));
}
