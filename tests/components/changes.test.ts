import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { changeRate, watchAllRateMax } from '@/components/changes/change-rate';
import { exactFilterOf } from '@/components/changes/exact-filter';
import { mergeChanges, type ItemFilter } from '@/components/changes/merge';
import type { ChangeRow } from '@/lib/api/changes';
import type { OverviewResponse } from '@/lib/api/overview';
import type { FeedRow } from '@/lib/queries/live-feed';

const change = (id: number, at: number, path = '/a', more: Partial<ChangeRow> = {}): ChangeRow => ({
  id,
  at,
  path,
  kind: 'set',
  address: '10.0.0.1',
  name: null,
  reason: null,
  outcome: 'done',
  code: null,
  message: null,
  job: null,
  copy: null,
  items: null,
  undoes: null,
  undoneBy: null,
  ...more,
});
const seen = (key: number, at: number, path = '/b', own = false): FeedRow => ({
  kind: 'event',
  key,
  before: null,
  event: { kind: 'dataChanged', path, at, zxid: null, stat: null, folded: 0, own },
});
const gap = (key: number, at: number): FeedRow => ({
  kind: 'gap',
  key,
  at,
  gap: { count: null, reason: 'slow' },
});
const all: ItemFilter = {
  path: null,
  below: true,
  text: '',
  by: 'all',
  kinds: null,
  hide: [],
  ephemerals: true,
};

describe('the list of changes', () => {
  test('merges the history with watch events, newest first', () => {
    const items = mergeChanges(
      { changes: [change(2, 30), change(1, 10)], hasOlder: false, feed: [seen(2, 40), seen(1, 20)] },
      all,
    );
    expect(items.map(({ key }) => key)).toEqual(['seen 2', 'made 2', 'seen 1', 'made 1']);
  });

  test('shows this console’s change once, even if a watch also reports it', () => {
    const feed = [seen(2, 31, '/a', true), seen(1, 20)];
    const items = mergeChanges({ changes: [change(1, 30)], hasOlder: false, feed }, all);
    expect(items.map(({ key }) => key)).toEqual(['made 1', 'seen 1']);
  });

  test('shows a change once that a user’s watch has recorded', () => {
    const recorded = { sessionEnded: false, thinned: 0, since: null, user: null };
    const changes = [
      change(2, 50_000, '/busy', { recorded: { ...recorded, thinned: 3, since: 49_000 } }),
      change(1, 10, '/a', { recorded, zxid: '0x5' }),
    ];
    const withZxid = (row: FeedRow, zxid: string) =>
      row.kind === 'event' ? { ...row, event: { ...row.event, zxid } } : row;
    const feed = [
      seen(4, 60_000, '/busy'),
      seen(3, 49_500, '/busy'),
      withZxid(seen(2, 20, '/a'), '0x6'),
      withZxid(seen(1, 11, '/a'), '0x5'),
    ];
    const items = mergeChanges({ changes, hasOlder: false, feed }, all);
    expect(items.map(({ key }) => key)).toEqual(['seen 4', 'made 2', 'seen 2', 'made 1']);
  });

  test('ends where the loaded part of the history ends', () => {
    const sources = { changes: [change(9, 30)], hasOlder: true, feed: [seen(2, 40), seen(1, 20)] };
    expect(mergeChanges(sources, all).map(({ key }) => key)).toEqual(['seen 2', 'made 9']);
  });

  test('filters watch events by path, text, author and kind, and keeps the gap markers', () => {
    const sources = {
      changes: [change(1, 50, '/app')],
      hasOlder: false,
      feed: [seen(4, 40, '/app/db'), seen(3, 30, '/apps'), gap(2, 20), seen(1, 10, '/')],
    };
    const keys = (filter: Partial<ItemFilter>) =>
      mergeChanges(sources, { ...all, ...filter }).map(({ key }) => key);
    expect(keys({ path: '/app' })).toEqual(['made 1', 'seen 4', 'seen 2']);
    expect(keys({ path: '/app/db', below: false })).toEqual(['made 1', 'seen 4', 'seen 2']);
    expect(keys({ path: '/' })).toHaveLength(5);
    expect(keys({ text: 'APPS' })).toEqual(['made 1', 'seen 3', 'seen 2']);
    expect(keys({ text: 'ticket' })).toEqual(['made 1', 'seen 2']);
    expect(keys({ by: 'console' })).toEqual(['made 1']);
    expect(keys({ kinds: 'set', path: '/app' })).toEqual(['made 1', 'seen 4', 'seen 2']);
    expect(keys({ kinds: 'delete', path: '/app' })).toEqual(['made 1', 'seen 2']);
  });

  test('keeps time order and loses no item for any input', async () => {
    const times = fc.array(fc.integer({ min: 0, max: 50 }), { maxLength: 30 });
    await fc.assert(
      fc.property(times, times, (made, watched) => {
        const newest = (values: number[]) => [...values].sort((one, other) => other - one);
        const changes = newest(made).map((at, index) => change(100 - index, at));
        const feed = newest(watched).map((at, index) => seen(100 - index, at));
        const items = mergeChanges({ changes, hasOlder: false, feed }, all);
        expect(items.map(({ at }) => at)).toEqual(newest([...made, ...watched]));
        expect(new Set(items.map(({ key }) => key)).size).toBe(items.length);
      }),
      { seed: 19 },
    );
  });
});

test.each([
  ['/config/prod ', { key: 'path', value: '/config/prod ' }],
  [' 0x10000A3B2C40001', { key: 'session', value: '0x10000a3b2c40001' }],
  ['0x300000064', { key: 'zxid', value: '0x300000064' }],
  ['10.0.0.7:51234', { key: 'client', value: '10.0.0.7:51234' }],
  ['[fe80::1]:2181', { key: 'client', value: '[fe80::1]:2181' }],
  ['/config/', null],
  ['ticket 41', null],
  ['12:30:05', null],
  ['', null],
])('a search for %j offers the filter %j', (searched, offered) => {
  expect(exactFilterOf(searched)).toEqual(offered);
});

describe('the change rate of a cluster', () => {
  const overview = (zxid: string, probedAt: number, from: number | null) =>
    ({
      members: [{ up: true, zxid, probedAt, uptimeMs: 1_000 }],
      terms: from === null ? [] : [{ from, to: null }],
    }) as unknown as OverviewResponse;

  test('is the average over the leader’s term if that average is low', () => {
    expect(changeRate(overview('0x300000064', 100_000, 0), null)).toBe(1);
  });

  test('is measured between two readings if the average is implausibly high', () => {
    const first = { zxid: 0x300010000n, at: 100_000 };
    const later = overview('0x300010064', 110_000, 99_000);
    expect(changeRate(later, null)).toBeNull();
    expect(changeRate(later, first)).toBe(10);
    const busy = overview('0x300020000', 110_000, 99_000);
    expect(changeRate(busy, first)).toBeGreaterThan(watchAllRateMax);
  });

  test('is unknown across an election, or if no member reports a zxid', () => {
    const first = { zxid: 0x300010000n, at: 100_000 };
    expect(changeRate(overview('0x400001000', 110_000, 109_999), first)).toBeNull();
    expect(changeRate({ members: [], terms: [] }, first)).toBeNull();
  });
});
