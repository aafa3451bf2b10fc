'use client';

import { useEffect, useRef, useSyncExternalStore } from 'react';
import { useStorageOwner } from '@/components/account/visitor';
import { browserStore } from '@/lib/queries/browser-store';
import { useLive } from '@/lib/queries/live';
import { basePath } from '@/lib/queries/paths';

const store = browserStore('watch-desktop', (text) => text === 'on');

/** Browsers offer notifications only over HTTPS and on localhost. */
const isSupported = (): boolean => window.isSecureContext && 'Notification' in window;

export function useDesktopOn(owner: string): boolean {
  return useSyncExternalStore(
    store.subscribe,
    () => store.read(owner) && isSupported() && Notification.permission === 'granted',
    () => false,
  );
}

/** Asks for the browser's permission only when the user switches them on. Returns why they stay off. */
export async function switchDesktop(
  owner: string,
  isWanted: boolean,
): Promise<'blocked' | 'unsupported' | null> {
  if (isWanted && !isSupported()) return 'unsupported';
  const isOn = isWanted && (await Notification.requestPermission()) === 'granted';
  store.write(owner, isOn ? 'on' : 'off');
  return isOn === isWanted ? null : 'blocked';
}

export interface DesktopNotice {
  readonly title: string;
  readonly body: string;
  readonly onClick: () => void;
}

export interface Desktop {
  /** Whether this tab notifies, and the user is looking elsewhere. */
  readonly isWanted: () => boolean;
  /** Replaces the previous notification. */
  readonly notify: (notice: DesktopNotice) => void;
}

/** While desktop notifications are on, the tab that was used last sends them, and keeps its stream when hidden. */
export function useDesktop(cluster: string): Desktop {
  const owner = useStorageOwner(cluster);
  const isOn = useDesktopOn(owner);
  const { client } = useLive();
  const isSender = useRef(false);
  useEffect(() => {
    if (!isOn) return;
    return followFocus(`zoodeck.watch-desktop${basePath}:${owner}`, (isHeld) => {
      isSender.current = isHeld;
      client.keepAwake(isHeld);
    });
  }, [isOn, owner, client]);
  return {
    isWanted: () => isSender.current && !document.hasFocus(),
    notify: (notice) => show(owner, notice),
  };
}

function show(tag: string, { title, body, onClick }: DesktopNotice): void {
  try {
    const notification = new Notification(title, { body, tag });
    notification.onclick = () => {
      window.focus();
      notification.close();
      onClick();
    };
  } catch {
    // Phones allow notifications only from a service worker. The count in the top bar remains.
  }
}

/** Competes for a Web Lock until the returned function is called. A tab takes it on focus, or when the holder closes. */
function followFocus(name: string, onHeld: (isHeld: boolean) => void): () => void {
  // Without Web Locks every tab notifies, and the notifications replace each other by their tag.
  if (navigator.locks === undefined) {
    onHeld(true);
    return () => onHeld(false);
  }
  let current: AbortController | undefined;
  const request = (steal: boolean): void => {
    current?.abort();
    const { signal } = (current = new AbortController());
    const hold = async (): Promise<void> => {
      if (signal.aborted) return;
      onHeld(true);
      await new Promise((resolve) => signal.addEventListener('abort', resolve));
    };
    navigator.locks.request(name, steal ? { steal } : { signal }, hold).catch((error: Error) => {
      if (signal.aborted) return;
      // Any other error means that the browser allows no locks here.
      const isStolen = error.name === 'AbortError';
      onHeld(!isStolen);
      if (isStolen) request(false);
    });
  };
  const take = (): void => request(true);
  request(document.hasFocus());
  window.addEventListener('focus', take);
  return () => {
    window.removeEventListener('focus', take);
    current?.abort();
    onHeld(false);
  };
}
