import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { noteVisit, savedPathsOf, toggleBookmark } from '@/lib/queries/saved-paths';
import { setStorageUser } from '@/lib/queries/user-storage';

/** The entries as release 0.8.0 wrote them. */
const released: Readonly<Record<string, string>> = {
  'zoodeck.places:main': '{"recent":["/payroll","/"],"bookmarks":[{"path":"/payroll/db","name":"工资"}]}',
  'zoodeck.places:other': '{"recent":["/other"],"bookmarks":[]}',
};
const nothing = { recent: [], bookmarks: [] };

let items: Map<string, string>;
let isFull: boolean;
beforeEach(() => {
  items = new Map(Object.entries(released));
  isFull = false;
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem(key: string, text: string) {
      if (isFull) throw new DOMException('full', 'QuotaExceededError');
      items.set(key, text);
    },
  });
});
afterEach(() => vi.unstubAllGlobals());

const logIn = (name: string, way: 'password' | 'oidc' = 'password'): void =>
  setStorageUser({ kind: 'user', name, way, stamp: null });
const shown = (): unknown[] => ['main', 'other'].map(savedPathsOf);
const whole = Object.values(released).map((text): unknown => JSON.parse(text));

test('the first user who logs in gets the saved paths of all clusters, and nothing is deleted', () => {
  logIn('ann');
  logIn('bob');
  expect(shown()).toEqual([nothing, nothing]);
  noteVisit('main', '/orders');
  toggleBookmark('main', '/orders');
  logIn('ann', 'oidc');
  expect(shown()).toEqual([nothing, nothing]);
  logIn('ann');
  expect(shown()).toEqual(whole);
  logIn('bob');
  expect(savedPathsOf('main')).toEqual({ recent: ['/orders'], bookmarks: [{ path: '/orders', name: '' }] });
  expect(Object.fromEntries(items)).toMatchObject(released);
});

test('a console without logins keeps its entries, and leaves them to a later first user', () => {
  setStorageUser(null);
  expect(shown()).toEqual(whole);
  expect(Object.fromEntries(items)).toEqual(released);
  logIn('bob');
  expect(shown()).toEqual(whole);
});

test('nobody inherits while the storage is too full to record it', () => {
  isFull = true;
  logIn('ann');
  expect(shown()).toEqual([nothing, nothing]);
  isFull = false;
  logIn('ann');
  expect(shown()).toEqual(whole);
});
