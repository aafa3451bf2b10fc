'use client';

import { useState, useSyncExternalStore } from 'react';
import { lazyComponent } from '@/components/ui/lazy';
import { loginGate } from '@/lib/queries/login-gate';

const LoginDialog = lazyComponent(() => import('./login-dialog').then((module) => module.LoginDialog));

/** Mounted once, at the root. If the login expires while the user is working, it opens a login dialog over the page. */
export function LoginAgain() {
  const state = useSyncExternalStore(loginGate.subscribe, loginGate.get, () => 'open' as const);
  const [wanted, setWanted] = useState(false);
  if (state === 'asking' && !wanted) setWanted(true);
  return wanted ? <LoginDialog open={state === 'asking'} /> : null;
}
