import { useSyncExternalStore } from 'react';

const subscribeToNothing = () => () => undefined;

/** Returns false while the server's HTML is shown without its event handlers. */
export function useHydrated(): boolean {
  return useSyncExternalStore(
    subscribeToNothing,
    () => true,
    () => false,
  );
}
