import 'server-only';
import { isApiError } from '@/lib/api/errors';
import { clock } from '@/lib/config/clock';
import { currentActor, type Actor } from './actor';
import { personOf } from './identify';
import { needsLogin } from './person';

/**
 * Returns a key that is equal for two callers only if they have the same permissions. A more limited token of the same
 * user has a different key.
 */
export function callerKey({ person }: Pick<Actor, 'person'> = currentActor()): string {
  if (!needsLogin() || person === null || person === 'console') return '';
  return JSON.stringify([person.claims, person.limits]);
}

/**
 * For long-running responses: returns a function that checks whether the caller still has the same permissions. It
 * returns false once the login or token has ended. Only a new request can confirm a proxy's login, so responses that
 * the client can request again expire after `proxyMs`.
 */
export function callerValidator(request: Request, proxyMs = Infinity): () => boolean {
  if (!needsLogin()) return () => true;
  const key = callerKey();
  const endsAt = personOf(request)?.way === 'proxy' ? clock.now() + proxyMs : Infinity;
  return () => {
    if (clock.now() > endsAt) return false;
    try {
      return callerKey({ person: personOf(request) }) === key;
    } catch (error) {
      if (isApiError(error, 'LOGIN_REQUIRED')) return false;
      throw error;
    }
  };
}
