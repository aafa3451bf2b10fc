import 'server-only';
import { clock } from '@/lib/config/clock';
import { accounts } from './accounts';
import type { Actor } from './actor';
import { ownerGroups } from './identify';

/**
 * Returns the actor of some background work with its present groups, or null if its token or local user is no longer
 * valid. Other accounts stay as they are, because only their provider or proxy knows.
 */
export function presentActor(actor: Actor, now = clock.now()): Actor | null {
  const { person } = actor;
  if (person === null || person === 'console') return actor;
  const { way, claims, facts } = person;
  const withGroups = (groups: readonly string[]): Actor => ({
    ...actor,
    person: { ...person, claims: { ...claims, groups } },
  });
  const user = claims.user === null ? null : accounts().users.find(claims.user);
  if (way === 'password') return user && withGroups(user.groups);
  if (way !== 'token') return actor;
  const token = accounts()
    .tokens.list()
    .find(({ name, owner }) => name === facts['token'] && owner === claims.user);
  if (token === undefined || token.isSuspended || (token.ends !== null && token.ends <= now)) return null;
  if (token.owner === null) return actor;
  return token.way === 'password' && user === null ? null : withGroups(ownerGroups(token));
}

export const isAccountValid = (actor: Actor, now = clock.now()): boolean => presentActor(actor, now) !== null;
