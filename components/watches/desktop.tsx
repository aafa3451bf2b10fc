'use client';

import { useState, useSyncExternalStore } from 'react';
import { useTranslations } from 'use-intl';
import { useStorageOwner } from '@/components/account/visitor';
import { Switch } from '@/components/ui/switch';
import { browserStore } from '@/lib/queries/browser-store';

const store = browserStore('watch-desktop', (text) => text === 'on');

/** Browsers offer notifications only over HTTPS and on localhost. */
const isSupported = (): boolean => window.isSecureContext && 'Notification' in window;

const isOn = (owner: string): boolean =>
  store.read(owner) && isSupported() && Notification.permission === 'granted';

export interface DesktopNotice {
  readonly title: string;
  readonly body: string;
  readonly onClick: () => void;
}

/** Shows a desktop notification if the user has switched them on. It replaces the previous one. */
export function notifyDesktop(owner: string, { title, body, onClick }: DesktopNotice): void {
  if (!isOn(owner)) return;
  try {
    const notification = new Notification(title, { body, tag: owner });
    notification.onclick = () => {
      window.focus();
      notification.close();
      onClick();
    };
  } catch {
    // Phones allow notifications only from a service worker. The count in the top bar remains.
  }
}

/** Asks for the browser's permission only when the user switches it on. */
export function DesktopSwitch({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('watches.desktop');
  const owner = useStorageOwner(cluster);
  const checked = useSyncExternalStore(
    store.subscribe,
    () => isOn(owner),
    () => false,
  );
  const [refusal, setRefusal] = useState<'blocked' | 'unsupported' | null>(null);
  const change = async (isWanted: boolean): Promise<void> => {
    if (!isWanted) return store.write(owner, 'off');
    if (!isSupported()) return setRefusal('unsupported');
    const isGranted = (await Notification.requestPermission()) === 'granted';
    setRefusal(isGranted ? null : 'blocked');
    store.write(owner, isGranted ? 'on' : 'off');
  };
  return (
    <>
      <span role="status" className="text-xs text-warn-text empty:absolute">
        {refusal !== null && t(refusal)}
      </span>
      <Switch checked={checked} onChange={(next) => void change(next)}>
        {t('label')}
      </Switch>
    </>
  );
}
