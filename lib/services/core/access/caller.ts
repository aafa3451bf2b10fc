import 'server-only';
import { createHash } from 'node:crypto';
import { appliesToCluster, isAssignedTo, roleSubjectsOf } from '@/lib/access/roles';
import { isApiError } from '@/lib/api/errors';
import type { AccessSettings } from '@/lib/config/access-settings';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { currentActor, type Actor } from './actor';
import { personOf } from './identify';
import { accountMarkOf, nameOf, needsLogin, type Person } from './person';

type Caller = Pick<Actor, 'person'>;

const digests = new WeakMap<AccessSettings, WeakMap<Person, Map<string | null, string>>>();

/** Changes when a reload changes what the person may do, or with `cluster` only what they may read there. */
function rulesDigest(person: Person, cluster: string | null): string {
  const { access } = consoleHost().settings;
  const byPerson = digests.getOrInsert(access, new WeakMap());
  const known = byPerson.getOrInsert(person, new Map());
  if (!known.has(cluster)) {
    const names = roleSubjectsOf(person.claims);
    const roles = access.roles.filter((role) => isAssignedTo(role, names));
    const rules =
      cluster === null
        ? [roles.map(({ clusters, paths, can }) => [clusters, paths, [...can]]), access.masked]
        : roles
            .filter((role) => role.can.has('read') && appliesToCluster(role, cluster))
            .map(({ paths }) => paths);
    known.set(cluster, createHash('sha256').update(JSON.stringify(rules)).digest('base64'));
  }
  return known.get(cluster)!;
}

function keyOf({ person }: Caller, cluster: string | null): string {
  if (!needsLogin() || person === null || person === 'console') return '';
  return JSON.stringify([person.claims, accountMarkOf(person), person.limits, rulesDigest(person, cluster)]);
}

/**
 * Returns a key that is equal for two callers only if they have the same permissions. A more limited token of the same
 * user has a different key, and so has the same user after a change of their roles.
 */
export const callerKey = (): string => keyOf(currentActor(), null);

/** Names the owner of what is stored for each user. A personal token counts as its user. Empty without a login. */
export function userKey(): string {
  const { person } = currentActor();
  return !needsLogin() || person === null || person === 'console' ? '' : nameOf(person).toLowerCase();
}

/** Like `callerKey`, for work that only shows which znodes of one cluster changed. Other changes of roles keep it. */
export const readerKey = (cluster: string): string => keyOf(currentActor(), cluster);

/**
 * For long-running responses: returns a function that checks whether the caller still has the same permissions. It
 * returns false once the login or token has ended. Only a new request can confirm a proxy's login, so responses that
 * the client can request again expire after `proxyMs`. With `readerOf`, only the permission to read that cluster counts.
 */
export function callerValidator(
  request: Request,
  proxyMs = Infinity,
  readerOf: string | null = null,
): () => boolean {
  if (!needsLogin()) return () => true;
  const key = keyOf(currentActor(), readerOf);
  const beganAt = clock.now();
  const lastsMs = personOf(request)?.way === 'proxy' ? proxyMs : Infinity;
  return () => {
    if (Math.abs(clock.now() - beganAt) > lastsMs) return false;
    try {
      return keyOf({ person: personOf(request) }, readerOf) === key;
    } catch (error) {
      if (isApiError(error, 'LOGIN_REQUIRED')) return false;
      throw error;
    }
  };
}
