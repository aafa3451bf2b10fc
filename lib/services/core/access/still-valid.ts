import 'server-only';
import { clock } from '@/lib/config/clock';
import { accounts } from './accounts';
import type { Actor } from './actor';
import { subjectOf, type Person } from './person';

/** Work that outlasts its request acts for the very account that asked for it, with that account's present groups. */

/** Each of these returns null if the account is no longer valid. */
function localGroups({ claims, userAdded }: Person, since: number): readonly string[] | null {
  const user = accounts().users.find(claims.user!);
  if (user === null) return null;
  return (userAdded === undefined ? user.added <= since : user.added === userAdded) ? user.groups : null;
}

function tokenGroups(person: Person, since: number): readonly string[] | null {
  const { claims, facts, tokenId } = person;
  const token = accounts()
    .tokens.list()
    .find(({ name, owner }) => name === facts['token'] && owner === claims.user);
  if (token === undefined || token.isSuspended || (token.ends ?? Infinity) <= clock.now()) return null;
  if (tokenId === undefined ? token.made > since : token.id !== tokenId) return null;
  if (token.owner === null) return [];
  return token.way === 'password' ? localGroups(person, since) : token.groups;
}

/** The console learns of these accounts only from a login, or from a request through the proxy. */
function externalGroups(person: Person, way: 'proxy' | 'oidc' | 'ldap'): readonly string[] | null {
  const latest = accounts().externalUsers.find({ way, name: person.claims.user! });
  if (latest === null) return person.claims.groups;
  return latest.subject === subjectOf(person) ? latest.groups : null;
}

function presentGroups(person: Person, since: number): readonly string[] | null {
  if (person.way === 'token') return tokenGroups(person, since);
  return person.way === 'password' ? localGroups(person, since) : externalGroups(person, person.way);
}

/**
 * Returns the actor with its present groups, or null if its account was removed, disabled or replaced, or has expired.
 * `since` is when the actor was stored. Earlier releases stored only names, so a younger account is another one.
 */
export function presentActor(actor: Actor, since = Infinity): Actor | null {
  const { person } = actor;
  if (person === null || person === 'console') return actor;
  const groups = presentGroups(person, since);
  if (groups === null) return null;
  const before = person.claims.groups;
  // The object is the cache key of its permissions.
  if (groups.length === before.length && groups.every((group, at) => group === before[at])) return actor;
  return { ...actor, person: { ...person, claims: { ...person.claims, groups } } };
}

export const isAccountValid = (actor: Actor): boolean => presentActor(actor) !== null;
