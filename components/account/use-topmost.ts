'use client';

import { useEffect, useState } from 'react';

const dialogs = '[role=dialog], [role=alertdialog]';

/** Whether the nodes include a dialog with no element that matches `selector`. */
function hasOther(nodes: NodeList, selector: string): boolean {
  return [...nodes].some(
    (node) =>
      node instanceof Element &&
      (node.matches(dialogs) || node.querySelector(dialogs) !== null) &&
      node.querySelector(selector) === null,
  );
}

/**
 * Returns a React key for a dialog that must stay on top. The key changes when another dialog opens over it, which
 * remounts it. The other dialog's code may still have been loading when the request failed.
 */
export function useTopmost(open: boolean, selector: string): number {
  const [remountKey, setRemountKey] = useState(0);
  useEffect(() => {
    if (!open) return;
    const observer = new MutationObserver((records) => {
      if (records.some(({ addedNodes }) => hasOther(addedNodes, selector)))
        setRemountKey((before) => before + 1);
    });
    observer.observe(document.body, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, [open, selector]);
  return remountKey;
}
