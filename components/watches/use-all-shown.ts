'use client';

import { useEffect, useState, useSyncExternalStore, type RefObject } from 'react';

function subscribeToVisibility(listener: () => void): () => void {
  document.addEventListener('visibilitychange', listener);
  return () => document.removeEventListener('visibilitychange', listener);
}

/** Whether the element with each of these keys in its `data-line` has been in view, in a tab that was not hidden. */
export function useAllShown(list: RefObject<HTMLElement | null>, keys: readonly string[]): boolean {
  const isVisible = useSyncExternalStore(
    subscribeToVisibility,
    () => !document.hidden,
    () => false,
  );
  const [shown, setShown] = useState<ReadonlySet<string>>(new Set());
  const lines = JSON.stringify(keys);
  useEffect(() => {
    if (!isVisible) return;
    const present = new Set(JSON.parse(lines) as string[]);
    const observer = new IntersectionObserver(
      (entries) => {
        const inView = entries.filter(({ isIntersecting }) => isIntersecting);
        const added = inView.map(({ target }) => target.getAttribute('data-line')!);
        setShown((before) => new Set([...before, ...added].filter((key) => present.has(key))));
      },
      { threshold: 0.75 },
    );
    for (const line of list.current?.querySelectorAll('[data-line]') ?? []) observer.observe(line);
    return () => observer.disconnect();
  }, [list, lines, isVisible]);
  return isVisible && keys.every((key) => shown.has(key));
}
