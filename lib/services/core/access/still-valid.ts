import 'server-only';
import { clock } from '@/lib/config/clock';
import { accounts } from './accounts';
import type { Actor } from './actor';

/**
 * Whether the token or local user that started some background work is still valid. Other accounts count as valid,
 * because only their provider or proxy knows.
 */
export function isAccountValid({ person }: Actor, now = clock.now()): boolean {
  if (person === null || person === 'console') return true;
  const { way, claims, facts } = person;
  if (way === 'password') return claims.user !== null && accounts().users.find(claims.user) !== null;
  if (way !== 'token') return true;
  const token = accounts()
    .tokens.list()
    .find(({ name, owner }) => name === facts['token'] && owner === claims.user);
  return token !== undefined && (token.ends === null || token.ends > now);
}
