import { Listeners } from '@/lib/base/store';
import { loginGate } from './login-gate';
import { entryKey } from './stored-entries';

/**
 * A value per cluster in localStorage. It survives a reload, and other tabs see changes immediately. If the browser
 * cannot store it, it lasts as long as the page.
 */
export interface BrowserStore<Value> {
  /** Returns the same object while the stored text is unchanged, as `useSyncExternalStore` requires. */
  readonly read: (cluster: string) => Value;
  readonly write: (cluster: string, text: string) => void;
  readonly subscribe: (listener: () => void) => () => void;
}

export function browserStore<Value>(
  name: string,
  parse: (text: string | null) => Value,
): BrowserStore<Value> {
  const listeners = new Listeners();
  const cache = new Map<string, { readonly text: string | null; readonly value: Value }>();
  /** Texts that the browser failed to store. A full storage can still be read, but returns the previous text. */
  const unsaved = new Map<string, string>();
  const latest = (key: string): string | null => {
    try {
      return unsaved.get(key) ?? localStorage.getItem(key);
    } catch {
      return cache.get(key)?.text ?? null;
    }
  };
  return {
    read(cluster) {
      const key = entryKey(name, cluster);
      const text = latest(key);
      const known = cache.get(key);
      if (known?.text === text) return known.value;
      const value = parse(text);
      cache.set(key, { text, value });
      return value;
    },
    write(cluster, text) {
      // The storage may just have been cleared of this user's entries.
      if (loginGate.isLeaving) return;
      const key = entryKey(name, cluster);
      try {
        localStorage.setItem(key, text);
        unsaved.delete(key);
      } catch {
        unsaved.set(key, text);
      }
      listeners.notify();
    },
    subscribe(listener) {
      const unsubscribe = listeners.subscribe(listener);
      window.addEventListener('storage', listener);
      return () => {
        unsubscribe();
        window.removeEventListener('storage', listener);
      };
    },
  };
}
