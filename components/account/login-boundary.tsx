'use client';

import { useEffect, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from '@/components/ui/use-store';
import type { Visitor } from '@/lib/api/login';
import { Store } from '@/lib/base/store';
import { drafts } from '@/lib/queries/drafts';
import { logOut } from '@/lib/queries/login';
import { loginGate } from '@/lib/queries/login-gate';
import { basePath, pagePaths } from '@/lib/queries/paths';
import { forgetActivity, forgetExports } from '@/lib/queries/storage-cleanup';
import { checkOtherAccounts, watchOwnAccount } from './account-checks';
import { broadcastLoginNews, onLoginNews, type LoginNews } from './login-channel';
import { LogoutNotice } from './logout-notice';

const isCleared = new Store(false);
const logoutFailure = new Store<'shown' | 'retrying' | null>(null);

/** Empties the page at once, because the next one may be slow to load. It stays empty until it is replaced. */
function clearPage(): void {
  loginGate.isLeaving = true;
  flushSync(() => isCleared.set(true));
  document.title = 'Zoodeck';
}

/** Also discards the input and the exports that only this tab knows. */
function discardPage(): void {
  clearPage();
  drafts.forgetUnstored();
  forgetExports();
}

const loggedOutUrl = (cause?: 'revoked'): string => `${basePath}${pagePaths.loggedOut(cause)}`;

/** After a failure the page stays as it is, because an empty one would look like a logout. */
export async function signOut(): Promise<void> {
  if (logoutFailure.get() !== null) logoutFailure.set('retrying');
  const reply = await logOut().catch(() => null);
  if (reply === null) return logoutFailure.set('shown');
  discardPage();
  forgetActivity();
  broadcastLoginNews({ kind: 'logout' });
  window.location.assign(reply.next ?? loggedOutUrl());
}

function leaveRevoked(): void {
  discardPage();
  window.location.replace(loggedOutUrl('revoked'));
}

/** `name` is undefined on a page without a user, which waits for a login only if the console has got one since. */
function receive(name: string | undefined, stamp: string | null, news: LoginNews): void {
  if (isCleared.get() || (name === undefined && loginGate.get() === 'open')) return;
  if (news.kind === 'logout') {
    discardPage();
    return window.location.replace(loggedOutUrl());
  }
  const isSameName = news.name === name;
  // Another stamp is a new account with this name, or the same one after it was disabled.
  if (isSameName && (stamp === null || (news.stamp ?? stamp) === stamp)) return loginGate.resume();
  if (isSameName) discardPage();
  else clearPage();
  window.location.reload();
}

/** A page in the back-forward cache would miss a logout. So it waits there empty, and is loaded again on return. */
function clearWhenCached(): () => void {
  const stop = new AbortController();
  const { signal } = stop;
  window.addEventListener('pagehide', ({ persisted }) => persisted && clearPage(), { signal });
  window.addEventListener('pageshow', ({ persisted }) => persisted && window.location.reload(), { signal });
  return () => stop.abort();
}

export interface LoginBoundaryProps {
  readonly visitor: Visitor;
  readonly children: ReactNode;
}

/**
 * Removes a user's page after a logout or another user's login in any tab, and when the user is removed or disabled. An
 * expired login keeps it, with its input.
 */
export function LoginBoundary({ visitor: { person, needsLogin }, children }: LoginBoundaryProps) {
  const name = person?.name;
  const stamp = person?.stamp ?? null;
  const failure = useStore(logoutFailure);
  useEffect(() => onLoginNews((news) => receive(name, stamp, news)), [name, stamp]);
  useEffect(() => {
    if (name === undefined) return;
    broadcastLoginNews({ kind: 'login', name, stamp });
    return clearWhenCached();
  }, [name, stamp]);
  useEffect(() => {
    if (name !== undefined && stamp !== null) return watchOwnAccount(name, stamp, leaveRevoked);
  }, [name, stamp]);
  useEffect(() => {
    if (needsLogin) void checkOtherAccounts(stamp);
  }, [needsLogin, stamp]);
  if (useStore(isCleared)) return null;
  return (
    <>
      {children}
      {failure !== null && (
        <LogoutNotice
          isRetrying={failure === 'retrying'}
          onRetry={() => void signOut()}
          onDismiss={() => logoutFailure.set(null)}
        />
      )}
    </>
  );
}
