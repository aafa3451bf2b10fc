import { Store } from '@/lib/base/store';

/** The path whose row gets the focus as soon as the tree has it. The tree may not be on the page yet. */
export const pathToFocus = new Store<string | null>(null);

let waiting: AbortController | undefined;

export function endTreeFocusRequest(): void {
  waiting?.abort();
  pathToFocus.set(null);
}

/** Does nothing unless the address opens a znode. The request ends if the user clicks or focuses something else. */
export function requestTreeFocus(address: string): void {
  endTreeFocusRequest();
  const { pathname, searchParams } = new URL(address, location.href);
  const path = searchParams.get('path');
  if (!pathname.endsWith('/tree') || path === null) return;
  waiting = new AbortController();
  const options = { capture: true, signal: waiting.signal };
  const onFocus = ({ target }: FocusEvent): void => {
    // The page's content holds the focus in the meantime.
    if (target instanceof Element && target.id !== 'content') endTreeFocusRequest();
  };
  window.addEventListener('focusin', onFocus, options);
  window.addEventListener('pointerdown', endTreeFocusRequest, options);
  pathToFocus.set(path);
}
