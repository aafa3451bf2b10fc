import 'server-only';
import { isApiError } from '@/lib/api/errors';
import { clock } from '@/lib/config/clock';
import { currentActor, type Actor } from './actor';
import { personOf } from './identify';
import { needsLogin } from './person';

/**
 * Whoever asks, with all that decides over their rights: equal for two requests only if both may do the same. A narrower token of
 * the same person is somebody else.
 */
export function askerKey({ person }: Pick<Actor, 'person'> = currentActor()): string {
  if (!needsLogin() || person === null || person === 'console') return '';
  return JSON.stringify([person.claims, person.limits]);
}

/**
 * For an answer that goes on for long: whether whoever sent the request may still do the same. It is false once their login or token
 * has ended. That a proxy still logs somebody in shows only in a new request, so what can be asked for again ends after `proxyMs`.
 */
export function stillAsks(request: Request, proxyMs = Infinity): () => boolean {
  if (!needsLogin()) return () => true;
  const key = askerKey();
  const endsAt = personOf(request)?.way === 'proxy' ? clock.now() + proxyMs : Infinity;
  return () => {
    if (clock.now() > endsAt) return false;
    try {
      return askerKey({ person: personOf(request) }) === key;
    } catch (error) {
      if (isApiError(error, 'LOGIN_REQUIRED')) return false;
      throw error;
    }
  };
}
