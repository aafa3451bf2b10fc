'use client';

import { useCallback, useInsertionEffect, useRef } from 'react';

/** Returns a handler that keeps its identity and calls the latest `handler`, so that a memoized child need not render. */
export function useSteady<Args extends unknown[], Result>(
  handler: (...args: Args) => Result,
): (...args: Args) => Result {
  const latest = useRef(handler);
  // It runs before the effects of children, which may call the handler.
  useInsertionEffect(() => void (latest.current = handler));
  return useCallback((...args: Args) => latest.current(...args), []);
}
