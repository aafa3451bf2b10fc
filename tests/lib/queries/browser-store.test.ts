import { afterEach, expect, test, vi } from 'vitest';
import { browserStore } from '@/lib/queries/browser-store';

afterEach(() => vi.unstubAllGlobals());

/** Node has no localStorage. This fake stores values of up to `room` characters. */
function storageOf(room: number) {
  const texts = new Map<string, string>();
  const storage = {
    room,
    getItem: (key: string) => texts.get(key) ?? null,
    setItem(key: string, text: string) {
      if (text.length > storage.room) throw new DOMException('full', 'QuotaExceededError');
      texts.set(key, text);
    },
  };
  vi.stubGlobal('localStorage', storage);
  return storage;
}

test('keeps a value in memory if it exceeds the storage quota, until a later write succeeds', () => {
  const storage = storageOf(3);
  const open = () => browserStore('test', (text) => ({ text }));
  const page = open();
  page.write('c', 'old');
  page.write('c', 'a longer text');
  expect(page.read('c')).toEqual({ text: 'a longer text' });
  expect(page.read('c')).toBe(page.read('c'));
  expect(open().read('c')).toEqual({ text: 'old' });
  storage.room = 100;
  page.write('c', 'a new text');
  expect([page.read('c'), open().read('c')]).toEqual([{ text: 'a new text' }, { text: 'a new text' }]);
});

test('keeps values in memory if storage is unavailable', () => {
  vi.stubGlobal('localStorage', undefined);
  const page = browserStore('test', (text) => ({ text }));
  expect(page.read('c')).toEqual({ text: null });
  page.write('c', 'text');
  expect(page.read('c')).toEqual({ text: 'text' });
});
