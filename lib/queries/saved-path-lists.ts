export const recentMax = 20;
export const bookmarksMax = 200;
export const bookmarkNameMax = 100;

export interface Bookmark {
  readonly path: string;
  /** Empty if the bookmark has no name. */
  readonly name: string;
}

export interface SavedPaths {
  /** Newest first. */
  readonly recent: readonly string[];
  /** In order of creation. */
  readonly bookmarks: readonly Bookmark[];
}

export const noSavedPaths: SavedPaths = { recent: [], bookmarks: [] };

export function withRecentPath(saved: SavedPaths, path: string): SavedPaths {
  if (saved.recent[0] === path) return saved;
  const recent = [path, ...saved.recent.filter((other) => other !== path)].slice(0, recentMax);
  return { ...saved, recent };
}

export function isBookmarked(saved: SavedPaths, path: string): boolean {
  return saved.bookmarks.some((bookmark) => bookmark.path === path);
}

/** Returns null if the bookmark limit is reached. */
export function withBookmark(saved: SavedPaths, path: string): SavedPaths | null {
  if (isBookmarked(saved, path)) return saved;
  if (saved.bookmarks.length >= bookmarksMax) return null;
  return { ...saved, bookmarks: [...saved.bookmarks, { path, name: '' }] };
}

export function withoutBookmark(saved: SavedPaths, path: string): SavedPaths {
  return { ...saved, bookmarks: saved.bookmarks.filter((bookmark) => bookmark.path !== path) };
}

export function withBookmarkName(saved: SavedPaths, path: string, name: string): SavedPaths {
  const bookmarks = saved.bookmarks.map((bookmark) =>
    bookmark.path === path ? { path, name: name.trim().slice(0, bookmarkNameMax) } : bookmark,
  );
  return { ...saved, bookmarks };
}

/** Parses the stored JSON, and ignores anything invalid. */
export function parseSavedPaths(text: string | null): SavedPaths {
  try {
    const stored = JSON.parse(text ?? '{}') as { recent?: unknown; bookmarks?: unknown } | null;
    const recent = listOf(stored?.recent).filter((path) => isPath(path));
    const bookmarks = listOf(stored?.bookmarks).flatMap((one) => {
      const { path, name } = (one ?? {}) as { path?: unknown; name?: unknown };
      return isPath(path)
        ? [{ path, name: typeof name === 'string' ? name.slice(0, bookmarkNameMax) : '' }]
        : [];
    });
    return { recent: recent.slice(0, recentMax), bookmarks: bookmarks.slice(0, bookmarksMax) };
  } catch {
    return noSavedPaths;
  }
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function isPath(value: unknown): value is string {
  return typeof value === 'string' && value.startsWith('/');
}
