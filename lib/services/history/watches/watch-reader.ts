import 'server-only';
import { z } from 'zod';
import { storedGroups, storedTokenLimits } from '@/lib/access/accounts/stored';
import { appliesToCluster, noAccess, permissionsOfRoles, type ClusterPermissions } from '@/lib/access/roles';
import { parseStored } from '@/lib/base/stored-json';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { backgroundActor, currentActor, type Actor } from '@/lib/services/core/access/actor';
import { needsLogin, permissionsFor, type Person } from '@/lib/services/core/access/person';
import { isOfScript, userOf, type StoredWatch } from './watch-store';

/** What the owner of a watch may read while they are away, and whether their account still exists. */

const readerSchema = z.object({
  claims: z.object({ user: z.string().nullable(), groups: storedGroups, token: z.string().nullable() }),
  limits: storedTokenLimits.nullable(),
  /** When the local user was added. A later user of the same name is somebody else. */
  userAdded: z.number().nullable(),
  /** The watch is removed when this token is. */
  tokenId: z.string().nullable(),
});

/** Serializes the caller's identity. A personal token counts as its user, except for a stream that the token opened. */
export function currentReader(isStream: boolean): string | null {
  const { person } = currentActor();
  if (!needsLogin() || person === null || person === 'console') return null;
  const { claims, way, facts, limits } = person;
  const { users, tokens } = accounts();
  const token =
    way === 'token'
      ? tokens.list().find(({ name, owner }) => name === facts['token'] && owner === claims.user)
      : undefined;
  const isOfToken = token !== undefined && (isStream || token.owner === null);
  const user = (token?.way ?? way) === 'password' ? users.find(claims.user!) : null;
  return JSON.stringify({
    claims,
    limits: isOfToken ? limits : null,
    userAdded: user?.added ?? null,
    tokenId: isOfToken ? token.id : null,
  });
}

/** For watches from 0.7.0, which stored only the owner's name. A user of a proxy or a provider may be in any group. */
function accessByName(cluster: string, watch: StoredWatch): ClusterPermissions | null {
  const { login, roles } = consoleHost().settings.access;
  const name = userOf(watch);
  if (name === '' && !isOfScript(watch)) return noAccess;
  const { users, tokens } = accounts();
  const isToken = name.startsWith('token:');
  if (
    isToken &&
    !tokens.list().some((one) => one.owner === null && `token:${one.name}`.toLowerCase() === name)
  )
    return null;
  if (name.startsWith('user:') && !(login!.proxy ?? login!.oidc ?? login!.ldap)) {
    const user = users.list().find((one) => `user:${one.name}`.toLowerCase() === name);
    // Keep the watch, because it may belong to a user of a login provider that is disabled for now.
    if (user === undefined) return noAccess;
    if (user.added > watch.since) return null;
    if (user.disabled !== null) return noAccess;
    const claims = { user: user.name, groups: user.groups, token: null };
    return permissionsFor({ claims, limits: null, way: 'password', facts: {} }, cluster);
  }
  const mayMatch = (who: string): boolean =>
    name === '' || who === '*' || who.toLowerCase() === name || (!isToken && who.startsWith('group:'));
  return permissionsOfRoles(
    roles.filter((role) => appliesToCluster(role, cluster) && role.who.some(mayMatch)),
  );
}

/** Returns null if the account was removed. The watches of a disabled one are kept, and read nothing. */
function ownerOf(reader: string): Person | 'disabled' | null {
  const { claims, limits, userAdded, tokenId } = parseStored(readerSchema, reader, 'owner of a watch');
  const { users, tokens } = accounts();
  const user = userAdded === null ? null : users.findEvenDisabled(claims.user!);
  if (userAdded !== null && user?.added !== userAdded) return null;
  const token = tokenId === null ? null : tokens.list().find(({ id }) => id === tokenId);
  if (token === undefined) return null;
  if (token?.isSuspended || (user !== null && user.disabled !== null)) return 'disabled';
  return { claims: { ...claims, groups: user?.groups ?? claims.groups }, limits, way: 'token', facts: {} };
}

/** Returns the actor for background work on the owner's behalf, or null if their permissions are not known exactly. */
export function ownerActor(watch: StoredWatch): Actor | null {
  if (!needsLogin()) return userOf(watch) === '' ? backgroundActor : null;
  const person = watch.reader === null ? null : ownerOf(watch.reader);
  return person === null || person === 'disabled' ? null : { ...backgroundActor, person };
}

/** Returns null if the owner's account was removed. */
export function ownerAccess(cluster: string, watch: StoredWatch): ClusterPermissions | null {
  if (!needsLogin()) return userOf(watch) === '' ? permissionsFor('console', cluster) : noAccess;
  if (watch.reader === null) return accessByName(cluster, watch);
  const owner = ownerOf(watch.reader);
  return owner === 'disabled' ? noAccess : owner && permissionsFor(owner, cluster);
}
