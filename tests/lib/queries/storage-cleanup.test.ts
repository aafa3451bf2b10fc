import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Visitor } from '@/lib/api/login';
import { noteVisit, savedPathsOf, toggleBookmark } from '@/lib/queries/saved-paths';
import { forgetAccount, forgetActivity } from '@/lib/queries/storage-cleanup';
import { aliasOf } from '@/lib/queries/stored-entries';
import { setStorageUser, storageOwner } from '@/lib/queries/user-storage';

/** Node has no localStorage. As in a browser, the entries are the object's own keys. */
class MemoryStorage {
  getItem(key: string): string | null {
    return (Reflect.get(this, key) as string | undefined) ?? null;
  }
  setItem(key: string, text: string): void {
    Reflect.set(this, key, text);
  }
  removeItem(key: string): void {
    Reflect.deleteProperty(this, key);
  }
}

beforeEach(() => vi.stubGlobal('localStorage', new MemoryStorage()));
afterEach(() => vi.unstubAllGlobals());

const stored = (): string => JSON.stringify(localStorage);

function logIn(name: string, stamp: string): Visitor['person'] {
  const person = { kind: 'user', name, way: 'password', stamp } as const;
  setStorageUser(person);
  return person;
}

/** Every trace of the work contains `NAME-did`, and every choice `NAME-chose`, in upper case. */
function work(name: string, stamp: string): void {
  const owner = storageOwner('main', logIn(name, stamp));
  const mark = name.toUpperCase();
  noteVisit('main', `/${mark}-did`);
  toggleBookmark('main', `/${mark}-chose`);
  localStorage.setItem(`zoodeck.charts:${owner}`, `${mark}-chose`);
  localStorage.setItem(`zoodeck.pages:${owner}`, `${mark}-did`);
  localStorage.setItem(`zoodeck.terminal:main:${name}`, `${mark}-did`);
  localStorage.setItem(`zoodeck.draft:${JSON.stringify([name, 'main', '/a', 'value'])}`, `${mark}-did`);
}

const count = (text: string): number => stored().split(text).length - 1;

test('a logout leaves choices, and neither names nor activity', () => {
  work('anna', '1.a');
  work('bruno', '2.b');
  forgetActivity();
  expect(stored()).not.toMatch(/anna|bruno|-did/);
  expect([count('ANNA-chose'), count('BRUNO-chose')]).toEqual([2, 2]);
});

test('a logout leaves the entries of other programs and consoles', () => {
  const foreign = { 'zoodeck.terminal/other:main:anna': 'ls /', theme: 'dark' };
  Object.assign(localStorage, foreign);
  forgetActivity();
  expect(JSON.parse(stored())).toEqual(foreign);
});

// The first user has the entries that name no user.
const orders = [
  ['anna', 'bruno'],
  ['bruno', 'anna'],
];
const stampOf = (name: string): string => (name === 'anna' ? '1.a' : '2.b');

test.each(orders)('after %s and %s have worked, a removal clears only that user', (...names) => {
  for (const name of names) work(name, stampOf(name));
  forgetAccount(aliasOf('password', 'anna'), '1.a', 'removed');
  expect(stored()).not.toMatch(/anna/i);
  expect([count('BRUNO-did'), count('BRUNO-chose')]).toEqual([4, 2]);
  logIn('bruno', '2.b');
  expect(savedPathsOf('main').bookmarks).toHaveLength(1);
});

test.each(orders)('after %s and %s have worked, only a new stamp clears a user’s entries', (...names) => {
  for (const name of names) work(name, stampOf(name));
  const left = (stamp: string): number[] => {
    logIn('anna', stamp);
    return [count('ANNA-did'), count('ANNA-chose'), count('BRUNO-did')];
  };
  expect(left('1.a')).toEqual([4, 2, 4]);
  expect(left('1.enabled-again')).toEqual([0, 2, 4]);
  expect(left('3.another-account')).toEqual([0, 0, 4]);
});

test('a tab that wakes late leaves the entries of a new account with its name', () => {
  work('anna', '3.new');
  forgetAccount(aliasOf('password', 'anna'), '1.old', 'removed');
  expect(count('ANNA-did')).toBe(4);
});

test('the entries of release 1.0.0 open for their users, and lose the names', () => {
  const places = (path: string): string =>
    JSON.stringify({ recent: [path], bookmarks: [{ path, name: '工资' }] });
  Object.assign(localStorage, {
    'zoodeck.firstUser': '["password","anna"]',
    'zoodeck.places:main': places('/first'),
    'zoodeck.places:["main","password","bruno"]': places('/second'),
    'zoodeck.charts:["main","oidc","carla"]': 'latency',
  });
  logIn('bruno', '2.b');
  expect(savedPathsOf('main')).toEqual(JSON.parse(places('/second')));
  logIn('anna', '1.a');
  expect(savedPathsOf('main')).toEqual(JSON.parse(places('/first')));
  const carla = storageOwner('main', { kind: 'user', name: 'carla', way: 'oidc', stamp: null });
  expect(localStorage.getItem(`zoodeck.charts:${carla}`)).toBe('latency');
  expect(stored()).not.toMatch(/anna|bruno|carla/);
});
