import 'server-only';
import { LRUCache } from 'lru-cache';
import { singleton } from '@/lib/config/singleton';
import { newLoginId } from '@/lib/access/accounts/hashes';

/**
 * Stores why a provider login failed, for the login page that the browser returns to. The URL contains only an id,
 * because a link with the text in it could put anything on the page.
 */
const loginErrors = singleton('loginFaults', () => new LRUCache<string, string>({ max: 200 }));

/** For `pagePaths.logIn(next, id)`. */
export function storeLoginError(text: string): string {
  const id = newLoginId();
  loginErrors().set(id, text);
  return id;
}

export function storedLoginError(id: string | undefined): string | null {
  return id === undefined ? null : (loginErrors().get(id) ?? null);
}
