'use client';

import { useEffect, useRef, useSyncExternalStore } from 'react';
import type { LucideIcon } from 'lucide-react';

/** An action that a page currently offers. Its menus and the command palette use the same list, so they always agree. */
export interface Action {
  readonly id: string;
  readonly label: string;
  readonly icon: LucideIcon;
  readonly run: () => void;
  readonly disabled?: boolean;
  /** Why it is disabled. */
  readonly hint?: string;
  readonly danger?: boolean;
}

export interface Offer {
  /** The target of the actions, such as a znode's path. */
  readonly subject: string;
  readonly actions: readonly Action[];
}

const offers = new Map<object, Offer>();
const listeners = new Set<() => void>();
let all: readonly Offer[] = [];

function put(key: object, offer: Offer | null): void {
  if (offer === null) offers.delete(key);
  else offers.set(key, offer);
  all = [...offers.values()];
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Adds the actions to the command palette while the component is mounted. */
export function useOffer(offer: Offer): void {
  const key = useRef({});
  useEffect(() => put(key.current, offer));
  useEffect(() => {
    const mine = key.current;
    return () => put(mine, null);
  }, []);
}

const none: readonly Offer[] = [];

/** Returns all registered actions, in the order of their components. */
export function useOffers(): readonly Offer[] {
  return useSyncExternalStore(
    subscribe,
    () => all,
    () => none,
  );
}
