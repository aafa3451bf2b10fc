'use client';

import { useState } from 'react';
import { isApiError } from '@/lib/api/errors';
import type { Me } from '@/lib/api/login';
import { consoleTime } from '@/lib/base/console-clock';
import { logIn } from '@/lib/queries/login';

export interface LogInState {
  readonly busy: boolean;
  readonly error: unknown;
  /** When the next attempt is allowed, or null if there is no wait. */
  readonly waitsUntil: number | null;
}

const idle: LogInState = { busy: false, error: null, waitsUntil: null };

function failed(error: unknown): LogInState {
  const waitMs = isApiError(error, 'TOO_MANY') ? error.details['waitMs'] : null;
  if (typeof waitMs !== 'number') return { ...idle, error };
  return { ...idle, waitsUntil: consoleTime(Date.now()) + waitMs };
}

/** Logs in with a name and password. On success it calls `onDone`, and the form stays busy until the page moves on. */
export function useLogIn(onDone: (me: Me) => void) {
  const [state, setState] = useState(idle);
  const submit = async (name: string, password: string): Promise<boolean> => {
    setState({ ...idle, busy: true });
    try {
      onDone(await logIn(name, password));
      return true;
    } catch (error) {
      setState(failed(error));
      return false;
    }
  };
  return { state, submit };
}
