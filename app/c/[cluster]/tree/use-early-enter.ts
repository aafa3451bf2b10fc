'use client';

import { useLayoutEffect, useState } from 'react';
import { isComposing } from '@/components/ui/composition';

/**
 * Returns whether Enter was pressed for a dialog that did not have the focus yet, because its code was loading. That
 * key, and Escape, would otherwise go to the tree.
 */
export function useEarlyEnter(dialog: object | null, onEscape: (dialog: null) => void): boolean {
  const [entered, setEntered] = useState<object | null>(null);
  useLayoutEffect(() => {
    if (dialog === null) return;
    const loading = new AbortController();
    const options = { capture: true, signal: loading.signal };
    const onKey = (event: KeyboardEvent): void => {
      if (!['Enter', 'Escape'].includes(event.key) || isComposing(event)) return;
      event.preventDefault();
      event.stopPropagation();
      if (event.key === 'Escape') onEscape(null);
      else if (!event.repeat) setEntered(dialog);
    };
    const onFocus = ({ target }: FocusEvent): void => {
      if (target instanceof Element && target.closest('[role=dialog]') !== null) loading.abort();
    };
    window.addEventListener('keydown', onKey, options);
    window.addEventListener('focusin', onFocus, options);
    return () => loading.abort();
  }, [dialog, onEscape]);
  return dialog !== null && entered === dialog;
}
