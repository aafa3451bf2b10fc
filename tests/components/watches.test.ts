import { describe, expect, test } from 'vitest';
import { Announcer } from '@/components/watches/announcer';
import { NoticePace, promptMax, quietMs } from '@/components/watches/notice-pace';
import { parseStoredLog, visibleEntries } from '@/components/watches/stored-log';
import { parseBrowserWatches } from '@/components/watches/browser-watches';
import { updatesFor, uploadWatches } from '@/components/watches/upload-watches';
import { parseLinkedWatches } from '@/components/watches/watch-address';
import { ApiError } from '@/lib/api/errors';
import type { SavedWatch, WatchedChange } from '@/lib/api/saved-watches';
import { truncateForUrl } from '@/components/tree/url-limit';
import type { WatchRequests } from '@/lib/queries/saved-watches';
import { savedWatch, storedLogText, watchedChange, watchList } from '../support/watch-samples';

describe('browser storage', () => {
  test.each([null, '', 'null', '7', '{}', '[null,{"path":"/a","mode":"other"}]', '{"entries":[null]}'])(
    'counts as empty if it is damaged (%s)',
    (text) => {
      expect(parseBrowserWatches(text)).toEqual([]);
      expect(parseStoredLog(text)).toEqual([]);
    },
  );

  test('shows only the rows and values that the watches and the present roles cover', () => {
    const entries = parseStoredLog(storedLogText('/a'));
    const all = { sees: () => true, showsName: () => true };
    const subtree = [{ path: '/a', mode: 'subtree' }] as const;
    expect(visibleEntries(entries, subtree, all)).toEqual(entries);
    expect(visibleEntries(entries, [{ path: '/a', mode: 'value' }], all).map(({ kind }) => kind)).toEqual([
      'set',
    ]);
    const withoutValues = visibleEntries(entries, subtree, { ...all, sees: () => false });
    expect(JSON.stringify(withoutValues)).not.toContain('stored-');
    const withoutNames = visibleEntries(entries, subtree, { ...all, showsName: () => false });
    expect(withoutNames.map(({ path }) => path)).toEqual(['']);
  });
});

describe('an upload', () => {
  const watches = ['/a', '/refused', '/b', '/c'].map((path) => ({ path, mode: 'value' }) as const);
  const requestsWith = (save: (paths: string[]) => void): WatchRequests => {
    const read = async () => watchList([]);
    return {
      read,
      remove: read,
      markSeen: read,
      save: async (updates) => (save(updates.map(({ path }) => path)), read()),
    };
  };

  test('never narrows or mutes an existing watch', () => {
    const existing = [savedWatch('/a'), savedWatch('/b', { mode: 'value' })];
    const added = ['/a', '/b', '/c'].map((path) => ({ path, mode: 'children', isMuted: true }) as const);
    expect(updatesFor(existing, added)).toEqual([
      { path: '/b', mode: 'node' },
      { path: '/c', mode: 'children', isMuted: true },
    ]);
  });

  test('saves the other watches if one is refused', async () => {
    const saved: string[] = [];
    const requests = requestsWith((paths) => {
      if (paths.includes('/refused')) throw new ApiError('FORBIDDEN', 'No.');
      saved.push(...paths);
    });
    const failures = await uploadWatches('upload', requests, watches);
    expect([...failures]).toEqual([['/refused', { code: 'FORBIDDEN', message: 'No.', isRefusal: true }]]);
    expect(saved).toEqual(['/a', '/b', '/c']);
  });

  test.each(['TIMEOUT', 'LOGIN_REQUIRED'] as const)('does not take %s for a refusal', async (code) => {
    let count = 0;
    const requests = requestsWith(() => {
      count += 1;
      throw new ApiError(code, 'Later.');
    });
    const failures = await uploadWatches('upload', requests, watches);
    expect([count, failures.size, failures.get('/a')?.isRefusal]).toEqual([1, 4, false]);
  });
});

describe('watches in a link', () => {
  test('skip invalid paths, and keep the wider of two modes', () => {
    expect(updatesFor([], parseLinkedWatches(['node:/a', 'none', '/c', 'node:/c', '/d/']))).toEqual([
      { path: '/a', mode: 'node' },
      { path: '/c', mode: 'subtree' },
    ]);
  });
});

test('truncates a list in a URL to a length that proxies accept', () => {
  const texts = Array.from({ length: 16 }, (_, index) => `/dubbo/${index}/${'%3A'.repeat(100)}`);
  const first = truncateForUrl(texts);
  expect(encodeURIComponent(first.join()).length).toBeLessThan(2_000);
  expect(texts.slice(0, first.length)).toEqual(first);
  expect(truncateForUrl(['/a', '/b'])).toEqual(['/a', '/b']);
});

describe('announcements', () => {
  const lock = (id: number): WatchedChange => ({ ...watchedChange(id, `/a/lock-${id}`), kind: 'create' });

  /** Returns the ids that are announced if each list follows one of these groups of changes. */
  async function announced(watches: SavedWatch[], ...groups: WatchedChange[][]) {
    const shown: string[] = [];
    const all = groups.flat().reverse();
    const announcer = new Announcer(
      watchList(watches, 1),
      async ({ after = 0, before = Infinity, only, limit }) => ({
        changes: all
          .filter(({ id, kind }) => id > after && id < before && (kind === 'set') === (only === 'values'))
          .slice(0, limit),
        next: null,
        position: all[0]!.id,
        expiredBefore: null,
      }),
    );
    for (const group of groups) {
      announcer.receive(watchList(watches, group.at(-1)!.id), ({ id }, topic) =>
        shown.push(`${topic} ${id}`),
      );
      await new Promise(setImmediate);
    }
    return shown;
  }

  test('name the newest change of a watch that is not muted', async () => {
    const watches = [savedWatch('/b', { unread: 1, isMuted: true }), savedWatch('/a', { unread: 2 })];
    expect(await announced(watches, [watchedChange(7), watchedChange(8), watchedChange(9, '/b')])).toEqual([
      'values 8',
    ]);
  });

  test('name a changed value among locks, also when their own pace is used up', async () => {
    const locks = (from: number) => Array.from({ length: 50 }, (_, index) => lock(from + index));
    const earlier = Array.from({ length: 8 }, (_, index) => locks(100 * index + 2));
    const shown = await announced([savedWatch('/a', { unread: 100 })], ...earlier, [
      watchedChange(900),
      ...locks(901),
    ]);
    expect([shown.length, shown.at(-1)]).toEqual([promptMax + 1, 'values 900']);
  });
});

test('a busy watch notifies less and less often, and does not silence other watches', () => {
  const pace = new NoticePace();
  const hourMs = 3_600_000;
  const shown = [];
  for (let now = 0; now < hourMs; now += 1_000) if (pace.admits('/busy', now)) shown.push(now);
  expect(shown.filter((at) => at < quietMs)).toHaveLength(promptMax);
  expect(shown.length).toBeLessThan(16);
  expect(pace.admits('/other', hourMs)).toBe(true);
  expect(pace.admits('/busy', hourMs + quietMs)).toBe(true);
});
