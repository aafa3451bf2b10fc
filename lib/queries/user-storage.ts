import type { Visitor } from '@/lib/api/login';
import { stampState } from '@/lib/api/account-rules';
import { browserStore, type BrowserStore } from './browser-store';
import { forgetAccount, stampKey } from './storage-cleanup';
import { aliasOf, attempt, entryKey, firstUserKey, itemsOf, storedEntries } from './stored-entries';

/**
 * Keeps the users of one browser apart in entries that were once common to all. The first user who logs in inherits those
 * entries in place, so that nothing is copied or deleted. A console without logins uses them too.
 */

/** Null while the page uses the entries that name no user. */
let owner: Visitor['person'] = null;

/** Returns the key in browser storage for this cluster and user, because several people may share a browser. */
export function storageOwner(cluster: string, person: Visitor['person']): string {
  return JSON.stringify(person === null ? [cluster] : [cluster, aliasOf(person.way, person.name)]);
}

/** Call it in the browser, before anything is read. A page has one user for as long as it lives. */
export function setStorageUser(person: Visitor['person']): void {
  attempt(replaceNames);
  owner = null;
  if (person === null) return;
  const { way, name, stamp } = person;
  const alias = aliasOf(way, name);
  if (stamp !== null) attempt(() => noteStamp(alias, stamp));
  if (!inherits(alias)) owner = person;
}

/** Releases up to 1.0.0 stored a login method and a name instead of the alias. That is shorter, so it fits in a full storage. */
function replaceNames(): void {
  const heir = itemsOf(localStorage.getItem(firstUserKey));
  if (heir.length === 2) localStorage.setItem(firstUserKey, aliasOf(heir[0], heir[1]));
  for (const { key, name, scope } of storedEntries()) {
    const [cluster, ...user] = itemsOf(scope);
    if (user.length !== 2) continue;
    const text = localStorage.getItem(key);
    const renamed = entryKey(name, JSON.stringify([cluster, aliasOf(user[0], user[1])]));
    localStorage.removeItem(key);
    if (text !== null && localStorage.getItem(renamed) === null) localStorage.setItem(renamed, text);
  }
}

/** First removes the entries from before the user was disabled, or those of an earlier user with this name. */
function noteStamp(alias: string, stamp: string): void {
  const held = localStorage.getItem(stampKey(alias)) ?? stamp;
  const state = stampState(held, [stamp]);
  if (state !== 'valid') forgetAccount(alias, held, state);
  localStorage.setItem(stampKey(alias), stamp);
}

function inherits(user: string): boolean {
  try {
    if (localStorage.getItem(firstUserKey) === null) localStorage.setItem(firstUserKey, user);
    return localStorage.getItem(firstUserKey) === user;
  } catch {
    // The storage is full or disabled. Without a record of the heir, every user would inherit.
    return false;
  }
}

/** Returns the page's user's variant of a key. */
export const ownKey = (key: string): string => (owner === null ? key : storageOwner(key, owner));

/** Like `browserStore`, with separate values for each user. */
export function userStore<Value>(name: string, parse: (text: string | null) => Value): BrowserStore<Value> {
  const { read, write, subscribe } = browserStore(name, parse);
  return {
    read: (cluster) => read(ownKey(cluster)),
    write: (cluster, text) => write(ownKey(cluster), text),
    subscribe,
  };
}
