'use client';

import { useRouter } from 'next/navigation';
import { useEffect, useRef } from 'react';
import { shortcutOf } from '@/components/ui/shortcuts';
import { PageChord } from './page-chord';
import { useAddressFinder } from './page-memory';
import { pages } from './pages';

export interface ShortcutActions {
  readonly cluster: string;
  readonly openPalette: () => void;
  readonly openSheet: () => void;
}

/** Installs the global shortcuts. Letters work only outside text fields and dialogs, and no shortcut changes data. */
export function useShortcuts({ cluster, openPalette, openSheet }: ShortcutActions): void {
  const router = useRouter();
  const findAddress = useAddressFinder();
  const chord = useRef(new PageChord());
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const shortcut = shortcutOf(event, 'everywhere');
      if (shortcut === 'palette') {
        event.preventDefault();
        return openPalette();
      }
      if (event.metaKey || event.ctrlKey || event.altKey || takesText(event.target)) return;
      if (shortcut === 'sheet') return openSheet();
      // In a tree, letters jump to names.
      if (isWithin(event.target, '[role="tree"]')) return;
      const letter = chord.current.press(event.key, event.timeStamp);
      const page = letter === null ? undefined : pages.find(({ key }) => key === letter);
      if (page !== undefined) {
        event.preventDefault();
        event.stopPropagation();
        router.push(findAddress(cluster, { page: page.name }));
      }
    };
    // Capture: the second key of a chord must not reach a tree's type-ahead.
    document.addEventListener('keydown', onKey, true);
    return () => document.removeEventListener('keydown', onKey, true);
  }, [cluster, findAddress, openPalette, openSheet, router]);
}

function takesText(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false;
  return (
    target.isContentEditable ||
    target.matches('input, textarea, select') ||
    isWithin(target, '[role="dialog"],[role="alertdialog"],[role="menu"]')
  );
}

function isWithin(target: EventTarget | null, selector: string): boolean {
  return target instanceof HTMLElement && target.closest(selector) !== null;
}
