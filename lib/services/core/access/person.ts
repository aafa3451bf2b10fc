import 'server-only';
import { LRUCache } from 'lru-cache';
import { accessPattern } from '@/lib/access/path-pattern';
import {
  intersectPermissions,
  appliesToCluster,
  fullAccess,
  isAssignedTo,
  roleSubjectsOf,
  noAccess,
  permissionsOfRoles,
  readingThroughMetrics,
  type Claims,
  type ClusterPermissions,
  type Role,
} from '@/lib/access/roles';
import { grantsSettings, hasSettings, permissionsWithin, type TokenLimits } from '@/lib/access/grants';
import { consoleHost } from '@/lib/config/host';

/** A logged-in user, or a program with a token. */
export interface Person {
  readonly claims: Claims;
  readonly way: 'proxy' | 'password' | 'oidc' | 'ldap' | 'token';
  /** A token's limits, or null if the claims apply in full. */
  readonly limits: TokenLimits | null;
  /** Details from the login method, for the permissions page. */
  readonly facts: Readonly<Record<string, string>>;
  /** When the local user was added. A later user of the same name is somebody else. */
  readonly userAdded?: number | undefined;
  /** A later token of the same name has another id. */
  readonly tokenId?: string | undefined;
  /** Only while `/api/metrics` is built, which has no value of a znode. `metrics` then counts as `read`. */
  readonly isScraping?: true;
}

/** Returns the name as written in roles: `user:ann`, `token:deploy`. */
export function nameOf({ claims }: Person): string {
  return claims.token === null ? `user:${claims.user}` : `token:${claims.token}`;
}

/** Returns an id that survives a rename: the OIDC subject or the LDAP DN. Null for other login methods. */
export function subjectOf({ way, facts }: Pick<Person, 'way' | 'facts'>): string | null {
  if (way === 'ldap') return facts['dn'] ?? null;
  return way === 'oidc' || way === 'token' ? (facts['subject'] ?? null) : null;
}

/** Distinguishes an account from an earlier one of the same name. A personal token counts as its user. */
export function accountMarkOf(person: Person): string | number | null {
  return (person.claims.token === null ? (person.userAdded ?? subjectOf(person)) : person.tokenId) ?? null;
}

export const needsLogin = (): boolean => consoleHost().settings.access.login !== null;

export const settingsRoles = (): Role[] => consoleHost().settings.access.roles.filter(grantsSettings);

export function mayChangeSettings(person: Person | 'console' | null): boolean {
  if (person === 'console' || !needsLogin()) return true;
  return person !== null && hasSettings(consoleHost().settings.access.roles, person);
}

function permissionsOfLimits(limits: TokenLimits, cluster: string): ClusterPermissions {
  const role = {
    name: '',
    who: [],
    clusters: limits.clusters,
    paths: limits.paths?.map(accessPattern) ?? null,
    can: permissionsWithin(limits),
  };
  return appliesToCluster(role, cluster) ? permissionsOfRoles([role]) : noAccess;
}

/** Keyed by cluster, roles and limits. Users with equal keys share one object, and so share cached responses. */
const permissionsCache = new WeakMap<readonly Role[], LRUCache<string, ClusterPermissions>>();
const cacheEntriesMax = 2_000;
/** Cached per person, because each request checks several times and a person sends many requests. */
const personCache = new WeakMap<
  Person,
  { readonly roles: readonly Role[]; readonly of: Map<string, ClusterPermissions> }
>();

function findPermissions({ claims, limits }: Person, cluster: string): ClusterPermissions {
  const { roles } = consoleHost().settings.access;
  const known = permissionsCache.getOrInsertComputed(
    roles,
    () => new LRUCache<string, ClusterPermissions>({ max: cacheEntriesMax }),
  );
  const names = roleSubjectsOf(claims);
  const assigned = roles.filter((role) => appliesToCluster(role, cluster) && isAssignedTo(role, names));
  const key = JSON.stringify([cluster, assigned.map((role) => roles.indexOf(role)), limits]);
  const found = known.get(key);
  if (found !== undefined) return found;
  const permissions = permissionsOfRoles(assigned);
  const own =
    limits === null ? permissions : intersectPermissions(permissions, permissionsOfLimits(limits, cluster));
  known.set(key, own);
  return own;
}

/** Returns a person's permissions in a cluster. `console` is background work, and null is an anonymous caller. */
export function permissionsFor(person: Person | 'console' | null, cluster: string): ClusterPermissions {
  if (person === 'console' || !needsLogin()) return fullAccess;
  if (person === null) return noAccess;
  const { roles } = consoleHost().settings.access;
  const known = personCache.get(person);
  const { of } = known?.roles === roles ? known : { of: new Map<string, ClusterPermissions>() };
  if (known?.of !== of) personCache.set(person, { roles, of });
  const permissions = of.getOrInsertComputed(cluster, () => findPermissions(person, cluster));
  return person.isScraping === true ? readingThroughMetrics(permissions) : permissions;
}
