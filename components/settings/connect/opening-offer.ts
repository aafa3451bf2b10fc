'use client';

import { useEffect } from 'react';
import { useStore } from '@/components/ui/use-store';
import type { LocalEnsemble } from '@/lib/api/start';
import { Store } from '@/lib/base/store';

/** The offer whose tree is loading. It is kept outside React, because the first cluster replaces the page's frame. */
export const openingOffer = new Store<LocalEnsemble | null>(null);

/** Returns that offer, and forgets it when the user has left the page. */
export function useOpeningOffer(): LocalEnsemble | null {
  useEffect(() => {
    const page = location.pathname;
    return () => void (location.pathname !== page && openingOffer.set(null));
  }, []);
  return useStore(openingOffer);
}
