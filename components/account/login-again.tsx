'use client';

import dynamic from 'next/dynamic';
import { useState, useSyncExternalStore } from 'react';
import { loginGate } from '@/lib/queries/login-gate';

const LoginDialog = dynamic(() => import('./login-dialog').then((module) => module.LoginDialog));

/** Mounted once, at the root. If the login expires while the user is working, it opens a login dialog over the page. */
export function LoginAgain() {
  const state = useSyncExternalStore(loginGate.subscribe, loginGate.get, () => 'open' as const);
  const [wanted, setWanted] = useState(false);
  if (state === 'asking' && !wanted) setWanted(true);
  return wanted ? <LoginDialog open={state === 'asking'} /> : null;
}
