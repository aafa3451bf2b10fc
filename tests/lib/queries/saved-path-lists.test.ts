import { describe, expect, test } from 'vitest';
import {
  withBookmark,
  bookmarksMax,
  noSavedPaths,
  parseSavedPaths,
  recentMax,
  withBookmarkName,
  withoutBookmark,
  withRecentPath,
} from '@/lib/queries/saved-path-lists';

describe('saved paths', () => {
  test('keeps a limited number of recent paths, newest first and without duplicates', () => {
    let places = noSavedPaths;
    for (let index = 0; index < recentMax + 5; index += 1) places = withRecentPath(places, `/n${index}`);
    expect(places.recent).toHaveLength(recentMax);
    expect(places.recent[0]).toBe(`/n${recentMax + 4}`);
    const again = withRecentPath(places, '/n10');
    expect(again.recent.slice(0, 2)).toEqual(['/n10', `/n${recentMax + 4}`]);
    expect(again.recent).toHaveLength(recentMax);
    expect(withRecentPath(again, '/n10')).toBe(again);
  });

  test('adds a bookmark once, renames and removes it, and rejects one over the limit', () => {
    const one = withBookmark(noSavedPaths, '/a')!;
    expect(withBookmark(one, '/a')).toBe(one);
    expect(withBookmarkName(one, '/a', '  mine ').bookmarks).toEqual([{ path: '/a', name: 'mine' }]);
    expect(withoutBookmark(one, '/a').bookmarks).toEqual([]);
    let many = noSavedPaths;
    for (let index = 0; index < bookmarksMax; index += 1) many = withBookmark(many, `/n${index}`)!;
    expect(withBookmark(many, '/more')).toBeNull();
    expect(withBookmark(many, '/n3')).toBe(many);
  });

  test('parses stored paths and treats invalid data as empty', () => {
    const places = { recent: ['/b'], bookmarks: [{ path: '/a', name: 'mine' }] };
    expect(parseSavedPaths(JSON.stringify(places))).toEqual(places);
    for (const text of [null, '', 'null', '[]', '{"recent":"/x"}', '{"bookmarks":[null,1,{"path":"x"}]}']) {
      expect(parseSavedPaths(text)).toEqual(noSavedPaths);
    }
    const long = { recent: Array.from({ length: 99 }, (_, index) => `/n${index}`) };
    expect(parseSavedPaths(JSON.stringify(long)).recent).toHaveLength(recentMax);
  });
});
