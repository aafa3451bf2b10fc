import type { Action, ActionGroup } from '@/components/ui/actions';
import { matchesWords } from '@/lib/base/matches-words';
import { shortPath } from '@/lib/base/readable-names';
import type { SavedPaths } from '@/lib/queries/saved-path-lists';
import { formatSessionId, parseSessionId } from '@/lib/protocol/session-id';
import type { DestinationName } from './palette-destinations';
import { isKnownEntry, type KnownEntry } from './palette-znodes';

export type PaletteEntry =
  | { readonly kind: 'path'; readonly path: string }
  | { readonly kind: 'find' | 'search'; readonly text: string }
  | { readonly kind: 'bookmark'; readonly path: string; readonly name: string }
  | { readonly kind: 'recent'; readonly path: string }
  | KnownEntry
  | ({ readonly kind: 'page' } & PalettePage)
  | { readonly kind: 'action'; readonly action: Action; readonly subject: string }
  | { readonly kind: 'session'; readonly id: string }
  | { readonly kind: 'client'; readonly id: string; readonly title: string }
  | {
      readonly kind: 'member' | 'memberCommands' | 'memberMetrics';
      readonly member: string;
      readonly title: string;
    }
  | { readonly kind: 'cluster'; readonly id: string; readonly title: string };

export interface PalettePage {
  readonly page: DestinationName;
  readonly title: string;
  /** Other usual names of the page, and of what people do there. */
  readonly keywords?: readonly string[];
}

export interface PaletteSources {
  readonly pages: readonly PalettePage[];
  /** The current page's actions for its selection. */
  readonly offers: readonly ActionGroup[];
  /** Bookmarks and recent paths of the cluster. */
  readonly kept: SavedPaths;
  /** The actions that are available on every page. */
  readonly everywhere: ActionGroup;
  /** Names of the cluster's members, `host:port`. */
  readonly members: readonly string[];
  readonly shortNames?: Readonly<Record<string, string>> | undefined;
  /** Sessions that have a name. */
  readonly clients?: readonly { readonly id: string; readonly title: string }[];
  readonly clusters: readonly { readonly id: string; readonly title: string }[];
  /** The known znodes, hosts and applications that match the text, the best first. */
  readonly found?: readonly KnownEntry[];
}

const entriesMax = 40;
/** The limit on bookmarks, and on recent paths, when the text is empty. */
const savedMax = 5;

/**
 * Returns the palette's entries for a text, in this order:
 * - For a path (it starts with a slash): the path without a trailing slash, the path without trailing spaces, bookmarks
 *   and recent paths that contain it, then known paths that start with it.
 * - For other text: matching actions, bookmarks, recent paths, pages, members, clusters and clients (prefix matches first, keywords last), then
 *   known znodes (see `withKnown`), the session with that hex or decimal ID, then the offers to find the text in names and in values. A text with a slash is also a path.
 * - For an empty text: all actions, the first bookmarks and recent paths, the pages and the other clusters.
 */
export function paletteEntries(
  text: string,
  sources: PaletteSources,
  known: readonly string[],
): PaletteEntry[] {
  // A znode's name may end in a space, so a path is trimmed only at the start.
  const isPath = text.trimStart().startsWith('/');
  const typed = isPath ? text.trimStart() : text.trim();
  const path = { kind: 'path' as const, path: normalPath(typed) };
  const saved = savedEntries(sources.kept);
  if (isPath) {
    const trimmed = normalPath(typed.trimEnd());
    const savedMatches = saved.filter((entry) => entry.path !== path.path && entry.path.includes(path.path));
    const taken = new Set([path.path, trimmed, ...savedMatches.map((entry) => entry.path)]);
    const completed = known
      .filter((candidate) => !taken.has(candidate))
      .map((candidate) => ({ kind: 'path' as const, path: candidate }));
    const exact = trimmed === path.path ? [path] : [path, { ...path, path: trimmed }];
    return [...exact, ...savedMatches.slice(0, savedMax), ...completed].slice(0, entriesMax);
  }
  const named = [
    ...sources.offers.flatMap(actionsOf),
    ...(typed === '' ? firstOfEach(saved) : saved),
    ...sources.pages.map((page) => ({ kind: 'page' as const, ...page })),
    ...actionsOf(sources.everywhere),
    ...(typed === ''
      ? []
      : sources.members.flatMap((member) => pagesOfMember(member, sources.shortNames?.[member]))),
    ...sources.clusters.map((cluster) => ({ kind: 'cluster' as const, ...cluster })),
    ...(typed === '' ? [] : (sources.clients ?? [])).map((client) => ({
      kind: 'client' as const,
      ...client,
    })),
  ];
  if (typed === '') return named;
  const session = parseSessionId(typed);
  const last: PaletteEntry[] = [
    ...(session === null ? [] : [{ kind: 'session' as const, id: formatSessionId(session) }]),
    ...(typed.includes('/') && !typed.includes('://') ? [path] : []),
    { kind: 'find', text: typed },
    { kind: 'search', text: typed },
  ];
  // These are always listed, however many names match.
  const found = sources.found ?? [];
  const matches = matching(named, typed).slice(0, entriesMax - last.length - found.length);
  return [...withKnown(matches, found), ...last];
}

/** A whole name precedes the recent paths and clients that mention it. Each path is listed once. */
function withKnown(matches: readonly PaletteEntry[], found: readonly KnownEntry[]): PaletteEntry[] {
  const mention = matches.findIndex(({ kind }) => kind === 'recent' || kind === 'client');
  // The user who pastes an error wants its answer, even if a bookmark has the interface.
  const at = found[0]?.kind === 'request' ? 0 : mention < 0 ? matches.length : mention;
  const all = [
    ...matches.slice(0, at),
    ...found.filter(({ isWhole }) => isWhole),
    ...matches.slice(at),
    ...found.filter(({ isWhole }) => !isWhole),
  ];
  const paths = all.map((entry) => ('path' in entry ? entry.path : null));
  return all.filter((_, index) => paths[index] === null || paths.indexOf(paths[index]!) === index);
}

/** Whether a name that is still loading could precede the first entry. Actions, pages and typed paths stay first. */
export function mayBeOutranked(text: string, [first]: readonly PaletteEntry[]): boolean {
  if (text.trim() === '' || first === undefined) return false;
  return isKnownEntry(first) || ['find', 'recent', 'client'].includes(first.kind);
}

type SavedEntry = Extract<PaletteEntry, { readonly kind: 'bookmark' | 'recent' }>;

/** Lists each path once. A bookmark takes priority over a recent path. */
function savedEntries({ bookmarks, recent }: SavedPaths): SavedEntry[] {
  const marked = new Set(bookmarks.map(({ path }) => path));
  return [
    ...bookmarks.map((bookmark) => ({ kind: 'bookmark' as const, ...bookmark })),
    ...recent.filter((path) => !marked.has(path)).map((path) => ({ kind: 'recent' as const, path })),
  ];
}

function firstOfEach(saved: readonly SavedEntry[]): SavedEntry[] {
  return (['bookmark', 'recent'] as const).flatMap((kind) =>
    saved.filter((entry) => entry.kind === kind).slice(0, savedMax),
  );
}

function actionsOf({ subject, actions }: ActionGroup): PaletteEntry[] {
  return actions.map((action) => ({ kind: 'action', action, subject }));
}

function pagesOfMember(member: string, title = member): PaletteEntry[] {
  return [
    { kind: 'member', member, title },
    { kind: 'memberCommands', member, title },
    { kind: 'memberMetrics', member, title },
  ];
}

function matching(entries: readonly PaletteEntry[], typed: string): PaletteEntry[] {
  const wanted = typed.toLowerCase();
  const hasWords = matchesWords(typed);
  const found = entries.filter((entry) => namesOf(entry).some(hasWords));
  const begins = (entry: PaletteEntry): boolean => namesOf(entry).some((name) => name.startsWith(wanted));
  const isKeyword = (word: string): boolean => word.startsWith(wanted) || `${word}s` === wanted;
  const related = entries.filter(
    (entry) => entry.kind === 'page' && !found.includes(entry) && entry.keywords?.some(isKeyword) === true,
  );
  return [...found.filter(begins), ...found.filter((entry) => !begins(entry)), ...related];
}

function namesOf(entry: PaletteEntry): string[] {
  const names =
    entry.kind === 'cluster'
      ? [entry.id, entry.title]
      : entry.kind === 'bookmark'
        ? [entry.name, entry.path]
        : [paletteLabelOf(entry)];
  // The user may type what the row shows instead of the stored path, or a member's address.
  const shown = 'path' in entry ? [shortPath(entry.path)] : 'member' in entry ? [entry.member] : [];
  return [...names, ...shown].map((name) => name.toLowerCase());
}

export function paletteLabelOf(entry: PaletteEntry): string {
  switch (entry.kind) {
    case 'action':
      return entry.action.label;
    case 'bookmark':
      return entry.name || entry.path;
    case 'path':
    case 'recent':
      return entry.path;
    case 'znode':
    case 'providers':
    case 'request':
    case 'host':
    case 'application':
      return entry.name;
    case 'find':
    case 'search':
      return entry.text;
    case 'session':
      return entry.id;
    case 'member':
    case 'memberCommands':
    case 'memberMetrics':
    case 'page':
    case 'client':
    case 'cluster':
      return entry.title;
  }
}

export function normalPath(text: string): string {
  const rooted = text.startsWith('/') ? text : `/${text}`;
  return rooted.length > 1 ? rooted.replace(/\/+$/, '') || '/' : rooted;
}

/** Splits a typed path for completion into the parent znode and the prefix of a child's name. */
export function completionOf(typed: string): { readonly parent: string; readonly prefix: string } | null {
  const text = typed.trimStart();
  if (!text.startsWith('/')) return null;
  const slash = text.lastIndexOf('/');
  return { parent: slash <= 0 ? '/' : text.slice(0, slash), prefix: text.slice(slash + 1) };
}
