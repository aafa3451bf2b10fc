'use client';

import { useEffect, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from '@/components/ui/use-store';
import type { Visitor } from '@/lib/api/login';
import { Store } from '@/lib/base/store';
import { drafts } from '@/lib/queries/drafts';
import { forgetStoredValues, logOut } from '@/lib/queries/login';
import { loginGate } from '@/lib/queries/login-gate';
import { basePath, pagePaths } from '@/lib/queries/paths';
import { broadcastLoginNews, onLoginNews, type LoginNews } from './login-channel';

const isCleared = new Store(false);

/** Empties the page at once, because the next one may be slow to load. It stays empty until it is replaced. */
function clearPage(): void {
  loginGate.isLeaving = true;
  flushSync(() => isCleared.set(true));
  document.title = 'Zoodeck';
}

const loggedOutUrl = (): string => `${basePath}${pagePaths.loggedOut()}`;

export async function signOut(): Promise<void> {
  const { next } = await logOut();
  clearPage();
  forgetStoredValues();
  broadcastLoginNews({ kind: 'logout' });
  window.location.assign(next ?? loggedOutUrl());
}

/** `name` is undefined on a page without a user, which waits for a login only if the console has got one since. */
function receive(name: string | undefined, news: LoginNews): void {
  if (isCleared.get() || (name === undefined && loginGate.get() === 'open')) return;
  if (news.kind === 'login' && news.name === name) return loginGate.resume();
  clearPage();
  if (news.kind === 'login') return window.location.reload();
  // Leaving the page would store its latest input.
  drafts.forgetUnstored();
  window.location.replace(loggedOutUrl());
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
  readonly person: Visitor['person'];
  readonly children: ReactNode;
}

/** Removes a user's page after a logout or another user's login in any tab. An expired login keeps it, with its input. */
export function LoginBoundary({ person, children }: LoginBoundaryProps) {
  const name = person?.name;
  useEffect(() => onLoginNews((news) => receive(name, news)), [name]);
  useEffect(() => {
    if (name === undefined) return;
    broadcastLoginNews({ kind: 'login', name });
    return clearWhenCached();
  }, [name]);
  return useStore(isCleared) ? null : children;
}
