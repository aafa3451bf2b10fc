'use client';

import { usePathname } from 'next/navigation';
import { useCallback, useLayoutEffect, useSyncExternalStore } from 'react';
import { useStorageOwner, useVisitor } from '@/components/account/visitor';
import { useAddressQuery } from '@/components/ui/address';
import { pendingPage } from '@/components/ui/address-changes';
import { useStore } from '@/components/ui/use-store';
import { browserStore } from '@/lib/queries/browser-store';
import { storageOwner } from '@/lib/queries/user-storage';
import { noteLastPage } from './last-page';
import {
  parseStates,
  returnAddress,
  startAddress,
  stateOf,
  withState,
  type PageState,
  type PageTarget,
} from './page-states';
import { pages } from './pages';

/** How each user left the pages of each cluster, newest first. */
const stored = browserStore('pages', parseStates);
/** The same for this browser tab. These come first, so that two tabs do not move each other's pages. */
const ofThisTab = new Map<string, readonly PageState[]>();
let shown: { readonly owner: string; readonly state: PageState } | null = null;

function addressOf(owner: string, cluster: string, target: PageTarget): string {
  const states = [...(ofThisTab.get(owner) ?? []), ...stored.read(owner)];
  return returnAddress(cluster, target, states, shown?.owner === owner ? shown.state : null);
}

function record(owner: string, state: PageState | null): void {
  let states = stored.read(owner);
  if (state !== null) {
    shown = { owner, state };
    ofThisTab.set(owner, withState(ofThisTab.get(owner) ?? [], state));
    states = withState(states, state);
  }
  // Also without a new state, because it notifies the links to the page that was left.
  stored.write(owner, JSON.stringify(states));
}

/** Records the address of the page that is shown. It is a component, so that a new address renders nothing else. */
export function PageRecorder({ cluster }: { readonly cluster: string }) {
  const { person } = useVisitor();
  const owner = storageOwner(cluster, person);
  const path = usePathname();
  const search = useAddressQuery().toString();
  const isLeaving = (useStore(pendingPage) ?? path) !== path;
  // A layout effect, so that the links are right as soon as the page is visible.
  useLayoutEffect(() => {
    // While another page loads, the link to this one returns here, and not to its start.
    if (isLeaving) return record(owner, null);
    const page = pages.find(({ href }) => href(cluster) === path);
    const state = page === undefined ? null : stateOf(page.name, search);
    record(owner, state);
    if (page !== undefined) noteLastPage(person, { cluster, page: page.name, query: state?.query ?? '' });
    return () => void (shown = null);
  }, [cluster, owner, person, path, search, isLeaving]);
  return null;
}

/** Returns the address for a link to a page as it was left. */
export function useReturnAddress(cluster: string, target: PageTarget): string {
  const owner = useStorageOwner(cluster);
  return useSyncExternalStore(
    stored.subscribe,
    () => addressOf(owner, cluster, target),
    () => startAddress(cluster, target),
  );
}

/** The same as a function, for event handlers. */
export function useAddressFinder(): (cluster: string, target: PageTarget) => string {
  const { person } = useVisitor();
  return useCallback(
    (cluster, target) => addressOf(storageOwner(cluster, person), cluster, target),
    [person],
  );
}
