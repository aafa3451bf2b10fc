import type { Visitor } from '@/lib/api/login';
import { browserStore, type BrowserStore } from './browser-store';
import { basePath } from './paths';

/**
 * Keeps the users of one browser apart in entries that were once common to all. The first user who logs in inherits those
 * entries in place, so that nothing is copied or deleted. A console without logins uses them too. A copy could fail in a
 * full storage, and a move would break a downgrade.
 */

const firstUserKey = `zoodeck.firstUser${basePath}`;

/** Null while the page uses the entries that name no user. */
let owner: Visitor['person'] = null;

/** Returns the key in browser storage for this cluster and user, because several people may share a browser. */
export function storageOwner(cluster: string, person: Visitor['person']): string {
  return JSON.stringify(person === null ? [cluster] : [cluster, person.way, person.name]);
}

/** Call it in the browser, before anything is read. A page has one user for as long as it lives. */
export function setStorageUser(person: Visitor['person']): void {
  owner = person === null || inherits(JSON.stringify([person.way, person.name])) ? null : person;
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
