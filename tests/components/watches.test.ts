import { describe, expect, test } from 'vitest';
import { NoticePace, promptMax, quietMs } from '@/components/watches/notice-pace';
import {
  fullList,
  parseLinkedWatches,
  parseStoredList,
  withLinked,
} from '@/components/watches/watch-address';
import { parseWatches, watchesMax, withWatch, type Watch } from '@/components/watches/watch-list';
import {
  emptyLog,
  entriesMax,
  parseLog,
  unseenCount,
  withChange,
  withinWatches,
  type WatchChange,
  type WatchLog,
} from '@/components/watches/watch-log';
import { truncateForUrl } from '@/lib/base/url-limit';

describe('the list of watches', () => {
  test('has one watch for each path, up to a limit', () => {
    const muted: Watch = { path: '/a', mode: 'value', isMuted: true };
    expect(withWatch([muted], { path: '/a', mode: 'subtree' })).toEqual([{ ...muted, mode: 'subtree' }]);
    const full = Array.from({ length: watchesMax }, (_, index): Watch => ({
      path: `/${index}`,
      mode: 'value',
    }));
    expect(withWatch(full, muted)).toBeNull();
    expect(withWatch(full, { path: '/0', mode: 'children' })).toHaveLength(watchesMax);
  });

  test.each([null, '', 'null', '7', '{}', '[null,{"path":"/a","mode":"other"}]', '{"entries":[null]}'])(
    'damaged storage (%s) counts as empty',
    (text) => {
      expect(parseWatches(text)).toEqual([]);
      expect(parseLog(text)).toEqual(emptyLog);
    },
  );
});

describe('watches in a link', () => {
  test('skip invalid paths, and never narrow an existing watch', () => {
    const linked = parseLinkedWatches(['node:/a', 'node:/b', 'none', '/c', 'node:/c', '/d/']);
    const existing: Watch[] = [
      { path: '/a', mode: 'subtree' },
      { path: '/b', mode: 'value', isMuted: true },
    ];
    expect(withLinked(existing, linked)).toEqual([
      { path: '/a', mode: 'subtree' },
      { path: '/b', mode: 'node', isMuted: true },
      { path: '/c', mode: 'subtree' },
    ]);
  });

  test('are completed from the list stored by earlier releases', () => {
    const inUrl = ['/a', 'more'];
    expect(fullList(inUrl, parseStoredList('["/a","node:/b"]'))).toEqual(['/a', 'node:/b']);
    for (const stored of [null, 'nonsense', '["/other"]'])
      expect(fullList(inUrl, parseStoredList(stored))).toEqual(['/a']);
    expect(fullList(['/a'], ['/a', '/b'])).toEqual(['/a']);
  });
});

test('truncates a list in a URL to a length that proxies accept', () => {
  const texts = Array.from({ length: 16 }, (_, index) => `/dubbo/${index}/${'%3A'.repeat(100)}`);
  const first = truncateForUrl(texts);
  expect(encodeURIComponent(first.join()).length).toBeLessThan(2_000);
  expect(texts.slice(0, first.length)).toEqual(first);
  expect(truncateForUrl(['/a', '/b'])).toEqual(['/a', '/b']);
});

describe('the log', () => {
  const change = (kind: WatchChange['kind'], path: string, at = 0): WatchChange => ({
    kind,
    path,
    at,
    repeats: 1,
    by: null,
  });
  const logOf = (changes: readonly WatchChange[], from = emptyLog, seen = 0): WatchLog =>
    changes.reduce((log, one) => withChange(log, one, seen, false), from);
  const rows = ({ entries }: WatchLog): string[] =>
    entries.map(({ kind, path, repeats, group }) => `${kind} ${path} ${repeats} ${group ?? ''}`.trim());

  test('groups repeats, but not across a deletion or a long pause', () => {
    const kinds = ['set', 'set', 'delete', 'create', 'set'] as const;
    const log = logOf([...kinds.map((kind) => change(kind, '/a')), change('set', '/a', 600_000)]);
    expect(rows(log)).toEqual(['set /a 1', 'set /a 1', 'create /a 1', 'delete /a 1', 'set /a 2']);
  });

  test('groups the children of a lock, and long runs of other siblings', () => {
    const locks = [1, 2, 3].flatMap((n) =>
      (['create', 'delete'] as const).map((kind) => change(kind, `/l/lock-000000000${n}`)),
    );
    expect(rows(logOf(locks))).toEqual([
      'delete /l/lock-0000000003 3 siblings',
      'create /l/lock-0000000003 3 siblings',
    ]);
    const many = Array.from({ length: 500 }, (_, index) => change('create', `/p/${index}`));
    expect(logOf(many).entries.map(({ repeats }) => repeats)).toEqual([496, 1, 1, 1, 1]);
  });

  test('counts only the repeats since the log was last viewed as unseen', () => {
    const first = logOf([change('set', '/a'), change('set', '/a')]);
    expect(unseenCount(first.entries, 0)).toBe(2);
    expect(unseenCount(first.entries, first.seq)).toBe(0);
    const second = logOf([change('set', '/a')], first, first.seq);
    expect([second.entries[0]!.repeats, unseenCount(second.entries, first.seq)]).toEqual([3, 1]);
  });

  test('is bounded, and forgets the changes of a removed watch', () => {
    const log = logOf(Array.from({ length: 300 }, (_, index) => change('set', `/t/${index}`)));
    expect(log.entries).toHaveLength(entriesMax);
    expect(rows(withinWatches(log, [{ path: '/t/299', mode: 'value' }]))).toEqual(['set /t/299 1']);
    expect(rows(withinWatches(log, [{ path: '/t/2', mode: 'subtree' }]))).toEqual([]);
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
