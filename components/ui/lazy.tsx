'use client';

import type { ComponentType, ReactNode } from 'react';
import { Store } from '@/lib/base/store';
import { useStore } from './use-store';

export interface LazyComponent<Props> {
  (props: Props): ReactNode;
  /** Starts to load the code, so that it arrives together with the data that the component will show. */
  readonly preload: () => void;
}

type Loading<Props> = { readonly Component: ComponentType<Props> } | { readonly error: unknown } | null;

/**
 * A component whose code the browser loads on first use. The server renders only the placeholder.
 *
 * It replaces `next/dynamic`, which suspends: React then keeps the placeholder for at least 300 ms, even if the code was
 * in the browser's cache.
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  Placeholder?: ComponentType,
): LazyComponent<Props> {
  const loading = new Store<Loading<Props>>(null);
  let isRequested = false;
  let isShown = false;
  const onError = (error: unknown): void => {
    // A failed preload is repeated on first use. Any other failure goes to the page's error boundary.
    if (isShown) loading.set({ error });
    else isRequested = false;
  };
  const preload = (): void => {
    if (isRequested || typeof window === 'undefined') return;
    isRequested = true;
    load().then((Component) => loading.set({ Component }), onError);
  };
  const request = (): void => {
    isShown = true;
    preload();
  };
  function Lazy(props: Props): ReactNode {
    const loaded = useStore(loading);
    request();
    if (loaded === null) return Placeholder && <Placeholder />;
    if ('error' in loaded) throw loaded.error;
    return <loaded.Component {...props} />;
  }
  return Object.assign(Lazy, { preload });
}
