import { nameHash } from '@/lib/base/name-checksum';
import { basePath } from './paths';

/** The console's entries in localStorage. Their keys are `zoodeck.NAME<base path>:SCOPE`. */

export interface StoredEntry {
  readonly key: string;
  readonly name: string;
  readonly scope: string;
}

export const entryKey = (name: string, scope: string): string => `zoodeck.${name}${basePath}:${scope}`;

/** Holds the alias of the user who has inherited the entries that name no user. */
export const firstUserKey = `zoodeck.firstUser${basePath}`;

/** Stands for a user in the entries that outlast a logout, so that these have no names. */
export const aliasOf = (way: unknown, name: unknown): string =>
  nameHash(JSON.stringify([way, name])).toString(36);

/** Leaves out the entries of other consoles at the same origin. Throws if the browser allows no storage. */
export function storedEntries(): StoredEntry[] {
  return Object.keys(localStorage).flatMap((key) => {
    const [, name = '', scope = ''] = /^zoodeck\.([\w-]+)[^:]*:(.*)$/s.exec(key) ?? [];
    return key === entryKey(name, scope) ? [{ key, name, scope }] : [];
  });
}

/** Returns the items of a JSON array, and none for any other text. */
export function itemsOf(text: string | null): readonly unknown[] {
  const parsed = attempt((): unknown => JSON.parse(text ?? ''));
  return Array.isArray(parsed) ? parsed : [];
}

/** Returns null if the browser allows no storage, or if a stored text is not JSON. */
export function attempt<Result>(step: () => Result): Result | null {
  try {
    return step();
  } catch {
    return null;
  }
}
