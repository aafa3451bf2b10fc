import type { LogoutResponse, Me } from '@/lib/api/login';
import { api } from './api';
import { drafts } from './drafts';

/** The password was correct, but the browser did not send the session cookie back. */
export class CookieLostError extends Error {
  override readonly name = 'CookieLostError';
}

export const readMe = (): Promise<Me> => api('GET me');

export async function logIn(name: string, password: string): Promise<Me> {
  await api('POST login', { body: { name, password } });
  const me = await readMe();
  if (me.person === null) throw new CookieLostError('The browser did not keep the login.');
  return me;
}

/** The name in browser storage of the changes that earlier releases kept there. They include parts of values. */
export const watchLogName = 'watch-log';

export async function logOut(): Promise<LogoutResponse> {
  try {
    return await api('POST logout');
  } catch (error) {
    // The login also ends if the disk is full, or if only the response was lost.
    if ((await readMe()).person !== null) throw error;
    return { next: null };
  }
}

/** Removes the values of znodes from browser storage. */
export function forgetStoredValues(): void {
  forgetWatchLogs();
  drafts.clear();
}

export function forgetWatchLogs(): void {
  try {
    for (const key of Object.keys(localStorage))
      if (key.startsWith(`zoodeck.${watchLogName}`)) localStorage.removeItem(key);
  } catch {
    // The browser allows no storage, so nothing was stored.
  }
}
