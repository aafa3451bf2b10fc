import { drafts } from '@/lib/queries/drafts';
import { readStampState } from '@/lib/queries/login';
import { loginGate } from '@/lib/queries/login-gate';
import { forgetAccount, storedStamps } from '@/lib/queries/storage-cleanup';
import { aliasOf } from '@/lib/queries/stored-entries';

/** Finds out whether local users were removed or disabled. A failed request proves nothing, so all input stays. */

const checkEveryMs = 10_000;

/** Clears the entries of removed and disabled users whose tabs were closed at that time. */
export async function checkOtherAccounts(ownStamp: string | null): Promise<void> {
  for (const { alias, stamp } of storedStamps()) {
    const state = stamp === ownStamp ? null : await readStampState(stamp);
    if (state === null || state === 'valid') continue;
    forgetAccount(alias, stamp, state);
    drafts.noteChange(null);
  }
}

/**
 * Calls `leave` and clears the storage if the page's user is removed or disabled. It polls only after the login has ended,
 * because each request keeps a login alive.
 */
export function watchOwnAccount(name: string, stamp: string, leave: () => void): () => void {
  const check = async (): Promise<void> => {
    const state = await readStampState(stamp);
    if (state === null || state === 'valid') return;
    leave();
    forgetAccount(aliasOf('password', name), stamp, state);
  };
  const checkIfEnded = (): void => {
    if (loginGate.get() !== 'open') void check();
  };
  const checkIfVisible = (): void => {
    if (document.visibilityState === 'visible') void check();
  };
  const timer = setInterval(checkIfEnded, checkEveryMs);
  const unsubscribe = loginGate.subscribe(checkIfEnded);
  document.addEventListener('visibilitychange', checkIfVisible);
  return () => {
    clearInterval(timer);
    unsubscribe();
    document.removeEventListener('visibilitychange', checkIfVisible);
  };
}
