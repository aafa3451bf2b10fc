'use client';

import { useSyncExternalStore } from 'react';

/** Equals Tailwind's `max-sm`. */
const query = '(width < 40rem)';

function subscribe(listener: () => void): () => void {
  const media = matchMedia(query);
  media.addEventListener('change', listener);
  return () => media.removeEventListener('change', listener);
}

/** Whether the screen is as narrow as a phone's. Prefer CSS; this is for sizes that scripts compute. */
export function usePhone(): boolean {
  return useSyncExternalStore(
    subscribe,
    () => matchMedia(query).matches,
    () => false,
  );
}
