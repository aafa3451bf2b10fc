import type { Fact, Finding, LensReader, LocalizedText } from './lens';
import { backlogListMax } from './lists';
import { figure } from './phrases';
import { ifRead, type Sources } from './unread';

/** Lists of children that may be incomplete. Only a complete list proves that a znode is missing. */

export interface Listing {
  readonly path: string;
  /** The names that can be read. */
  readonly names: readonly string[];
  readonly isAll: boolean;
}

export async function readListing(reader: LensReader, path: string): Promise<Listing> {
  const all = await ifRead(() => reader.children(path), null);
  return { path, names: all ?? (await reader.someChildren(path)), isAll: all !== null };
}

/** Like `readListing`, but does not list a long backlog. `unlisted` is then its length. */
export async function readBacklog(
  reader: LensReader,
  path: string,
): Promise<Listing & { readonly unlisted: number }> {
  const [stat] = await reader.someStats([path]);
  if (stat && stat.numChildren > backlogListMax)
    return { path, names: [], isAll: false, unlisted: stat.numChildren };
  return { ...(await readListing(reader, path)), unlisted: 0 };
}

/** Returns null if that is unknown. */
export function hasChildren({ names, isAll }: Listing): boolean | null {
  if (names.length > 0) return true;
  return isAll ? false : null;
}

/** These znodes, without those below them. */
export function exactly(...paths: readonly string[]): Sources {
  return (path) => paths.includes(path);
}

/** Returns no fact if it would say "0" about a list that was not read. */
export function countFacts(name: string, label: LocalizedText, listing: Listing): Fact[] {
  const { path, names } = listing;
  if (hasChildren(listing) === null) return [];
  return [{ name, label, value: figure(names.length), path, from: exactly(path) }];
}

export const derivedFrom = (from: readonly string[], findings: readonly Finding[]): Finding[] =>
  findings.map((finding) => ({ ...finding, from }));
