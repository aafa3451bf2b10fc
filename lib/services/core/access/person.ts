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

/** Somebody who logged in, or a program with a token. */
export interface Person {
  readonly claims: Claims;
  readonly way: 'proxy' | 'password' | 'oidc' | 'ldap' | 'token';
  /** What a token may do at most; null for no less than its claims. */
  readonly limits: TokenLimits | null;
  /** What the way to log in said, for the page that explains rights. */
  readonly facts: Readonly<Record<string, string>>;
}

/** As roles name them: `user:ann`, `token:deploy`. */
export function nameOf({ claims }: Person): string {
  return claims.token === null ? `user:${claims.user}` : `token:${claims.token}`;
}

/** What stays when a person is renamed: the provider's subject or the directory's entry. Null for other ways to log in. */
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

/** By cluster, roles and limits. People who have the same share one object, by which answers for them are shared too. */
const reaches = new WeakMap<readonly Role[], LRUCache<string, Reach>>();
const reachesMax = 2_000;
/** Each request asks several times, and many are of the same person. */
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

/**
 * What somebody may do with a cluster. `console` is the console's own work, which no person started. Null is somebody who did not
 * log in.
 */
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
