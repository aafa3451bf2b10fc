'use client';

import type { ComponentType, ReactNode } from 'react';
import { onDemand, useOnDemand } from './on-demand';

export interface LazyComponent<Props> {
  (props: Props): ReactNode;
  /** Starts to load the code, so that it arrives together with the data that the component will show. */
  readonly preload: () => void;
}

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
  const source = onDemand(() => load().then((Component) => ({ Component })));
  let hasRendered = false;
  // The first render starts the load, because its effect runs later. After a failure, further renders must not repeat it.
  const preloadOnce = (): void => {
    if (!hasRendered) source.preload();
    hasRendered = true;
  };
  function Lazy(props: Props): ReactNode {
    preloadOnce();
    const loaded = useOnDemand(source, true);
    if (loaded === null) return Placeholder && <Placeholder />;
    return <loaded.Component {...props} />;
  }
  return Object.assign(Lazy, { preload: source.preload });
}
