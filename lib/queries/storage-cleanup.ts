import type { StampState } from '@/lib/api/account-rules';
import { parseSavedPaths } from './saved-path-lists';
import {
  aliasOf,
  attempt,
  entryKey,
  firstUserKey,
  itemsOf,
  storedEntries,
  type StoredEntry,
} from './stored-entries';

/** Removes from browser storage what a user leaves behind. */

/** What users have chosen outlasts a logout. Any other entry is removed, so a new kind of entry is safe by default. */
const choices: ReadonlySet<string> = new Set([
  'account',
  'charts',
  'recorderOffer',
  'treeWidth',
  'values',
  'valueView',
  'watch-desktop',
  'watched',
]);

/** The entries that the first user has inherited, if their scope names no user. */
const inherited: ReadonlySet<string> = new Set(['clipboard', 'places', 'values']);

export const exportsKey = 'zoodeck.exports';

/** The entry with the stamp of a local user who has used this browser. */
export const stampKey = (alias: string): string => entryKey('account', alias);

export const storedStamps = (): { readonly alias: string; readonly stamp: string }[] =>
  attempt(() =>
    storedEntries()
      .filter(({ name }) => name === 'account')
      .map(({ key, scope }) => ({ alias: scope, stamp: localStorage.getItem(key) ?? '' })),
  ) ?? [];

function removeUnlessChosen({ key, name }: StoredEntry): void {
  if (choices.has(name)) return;
  const bookmarks = name === 'places' ? parseSavedPaths(localStorage.getItem(key)).bookmarks : [];
  if (bookmarks.length === 0) localStorage.removeItem(key);
  else localStorage.setItem(key, JSON.stringify({ recent: [], bookmarks }));
}

/** Each tab has its own list of exports. */
export function forgetExports(): void {
  attempt(() => {
    for (const key of Object.keys(sessionStorage))
      if (key.includes(exportsKey)) sessionStorage.removeItem(key);
  });
}

/** For a logout. It includes what the expired logins of other users have left. */
export function forgetActivity(): void {
  attempt(() => storedEntries().forEach(removeUnlessChosen));
  forgetExports();
}

/** Drafts and terminal lines are stored by the user's name, whatever the login method. */
function localAliasOf({ name, scope }: StoredEntry): unknown {
  if (name === 'account') return scope;
  if (name === 'draft') return aliasOf('password', itemsOf(scope)[0]);
  if (name === 'terminal') return aliasOf('password', scope.slice(scope.indexOf(':') + 1));
  return itemsOf(scope)[1] ?? (inherited.has(name) ? localStorage.getItem(firstUserKey) : null);
}

/**
 * Removes the entries of a local user whose stamp is no longer valid. A user who was only disabled keeps their choices.
 * Does nothing if the entries meanwhile belong to a later stamp.
 */
export function forgetAccount(alias: string, stamp: string, state: Exclude<StampState, 'valid'>): void {
  attempt(() => {
    if ((localStorage.getItem(stampKey(alias)) ?? stamp) !== stamp) return;
    const own = storedEntries().filter((entry) => localAliasOf(entry) === alias);
    if (state === 'revoked') return own.forEach(removeUnlessChosen);
    for (const { key } of own) localStorage.removeItem(key);
  });
}
