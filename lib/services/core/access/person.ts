import 'server-only';
import { LRUCache } from 'lru-cache';
import { pathPattern } from '@/lib/access/path-pattern';
import { grantedRights } from '@/lib/access/rights';
import {
  bothOf,
  concerns,
  everything,
  isAmong,
  namesFor,
  nothing,
  reachOf,
  type Claims,
  type Reach,
  type Role,
} from '@/lib/access/roles';
import type { TokenLimits } from '@/lib/access/accounts/tokens';
import { consoleHost } from '@/lib/config/host';

/** A logged-in user, or a program with a token. */
export interface Person {
  readonly claims: Claims;
  readonly way: 'proxy' | 'password' | 'oidc' | 'ldap' | 'token';
  /** A token's limits, or null if the claims apply in full. */
  readonly limits: TokenLimits | null;
  /** Details from the login method, for the permissions page. */
  readonly facts: Readonly<Record<string, string>>;
}

/** Returns the name as written in roles: `user:ann`, `token:deploy`. */
export function nameOf({ claims }: Person): string {
  return claims.token === null ? `user:${claims.user}` : `token:${claims.token}`;
}

/** Returns an id that survives a rename: the OIDC subject or the LDAP DN. Null for other login methods. */
export function subjectOf({ way, facts }: Person): string | null {
  if (way === 'ldap') return facts['dn'] ?? null;
  return way === 'oidc' || way === 'token' ? (facts['subject'] ?? null) : null;
}

export const needsLogin = (): boolean => consoleHost().settings.access.login !== null;

function limitsReach(limits: TokenLimits, cluster: string): Reach {
  const role = {
    name: '',
    who: [],
    clusters: limits.clusters,
    paths: limits.paths?.map(pathPattern) ?? null,
    can: grantedRights(limits.can),
  };
  return concerns(role, cluster) ? reachOf([role]) : nothing;
}

/** Keyed by cluster, roles and limits. Users with equal keys share one object, and so share cached responses. */
const reaches = new WeakMap<readonly Role[], LRUCache<string, Reach>>();
const reachesMax = 2_000;
/** Cached per person, because each request checks several times and a person sends many requests. */
const ofPerson = new WeakMap<Person, { readonly roles: readonly Role[]; readonly of: Map<string, Reach> }>();

function findReach({ claims, limits }: Person, cluster: string): Reach {
  const { roles } = consoleHost().settings.access;
  const known = reaches.get(roles) ?? new LRUCache<string, Reach>({ max: reachesMax });
  reaches.set(roles, known);
  const names = namesFor(claims);
  const held = roles.filter((role) => concerns(role, cluster) && isAmong(role, names));
  const key = JSON.stringify([cluster, held.map((role) => roles.indexOf(role)), limits]);
  const found = known.get(key);
  if (found !== undefined) return found;
  const reach = reachOf(held);
  const own = limits === null ? reach : bothOf(reach, limitsReach(limits, cluster));
  known.set(key, own);
  return own;
}

/** Returns a person's permissions in a cluster. `console` is background work, and null is an anonymous caller. */
export function reachFor(person: Person | 'console' | null, cluster: string): Reach {
  if (person === 'console' || !needsLogin()) return everything;
  if (person === null) return nothing;
  const { roles } = consoleHost().settings.access;
  const known = ofPerson.get(person);
  const { of } = known?.roles === roles ? known : { of: new Map<string, Reach>() };
  if (known?.of !== of) ofPerson.set(person, { roles, of });
  const reach = of.get(cluster) ?? findReach(person, cluster);
  of.set(cluster, reach);
  return reach;
}
