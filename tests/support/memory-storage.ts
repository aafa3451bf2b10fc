import type { DraftStorage } from '@/lib/queries/draft-store';

/** The browser's storage, in memory. `onChange` is the storage event of other tabs. */
export function memoryStorage(onChange = (_name: string): void => undefined) {
  const items = new Map<string, string>();
  const storage: DraftStorage = {
    get length() {
      return items.size;
    },
    key: (index) => [...items.keys()][index] ?? null,
    getItem: (name) => items.get(name) ?? null,
    setItem: (name, text) => void (items.set(name, text), onChange(name)),
    removeItem: (name) => void (items.delete(name) && onChange(name)),
  };
  return { storage, items };
}
