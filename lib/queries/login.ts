import type { LogoutResponse, Me } from '@/lib/api/login';
import { request } from './fetcher';
import { apiPaths } from './paths';

/** The password was correct, but the browser did not send the session cookie back. */
export class CookieLostError extends Error {
  override readonly name = 'CookieLostError';
}

export const readMe = (): Promise<Me> => request<Me>(apiPaths.me());

export async function logIn(name: string, password: string): Promise<Me> {
  await request<Me>(apiPaths.logIn(), { method: 'POST', body: { name, password } });
  const me = await readMe();
  if (me.person === null) throw new CookieLostError('The browser did not keep the login.');
  return me;
}

export const logOut = (): Promise<LogoutResponse> =>
  request<LogoutResponse>(apiPaths.logOut(), { method: 'POST' });
