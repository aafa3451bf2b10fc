import type { LogoutResponse, Me } from '@/lib/api/login';
import type { StampState } from '@/lib/api/account-rules';
import { api } from './api';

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

/** Returns null if the console does not answer, or has no login. */
export const readStampState = (stamp: string): Promise<StampState | null> =>
  api('GET me', { query: { stamp } })
    .then(({ stampState }) => stampState ?? null)
    .catch(() => null);

/** The user is about to leave, and must learn of a failure before that. */
const logoutTimeoutMs = 8_000;
const confirmationTimeoutMs = 3_000;

/** Throws unless the console confirms that the login has ended. */
export async function logOut(): Promise<LogoutResponse> {
  // A proxy can answer in the console's place, with any status and body.
  const reply = await api('POST logout', { timeoutMs: logoutTimeoutMs }).catch(() => null);
  if (reply?.next !== undefined) return reply;
  // The login also ends if the disk is full, or if only the response was lost.
  const { person } = await api('GET me', { timeoutMs: confirmationTimeoutMs });
  if (person !== null) throw new Error('The login is still valid.');
  return { next: null };
}
