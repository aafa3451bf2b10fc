import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import { pointsBefore } from '@/components/changes/points-before';
import type { ChangeRow } from '@/lib/api/changes';
import { HistoryWriter } from '@/lib/data/history/writer';
import { recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { callRoute, cluster } from '../../../../support/console-host';
import { imageWith, writeHistory, type Reported } from '../../../../support/recorded-history';
import { serviceScene } from '../../../../support/service-scene';

/** If a row represents several changes, "before" the row means before the first of them. */

serviceScene('group-start', (port) => [cluster('main', [port])]);
const startMs = Date.now() - 3_600_000;
const image = imageWith('1');
const history: Reported[] = [];
let atMs = startMs;

/** Returns the point in time before the new change. */
function add(kind: Reported['kind'], znode: string, more: Partial<Reported> = {}) {
  const zxid = BigInt(history.length + 100);
  atMs += 10;
  history.push({
    kind,
    path: znode,
    atMs,
    zxid,
    before: image,
    after: kind === 'set' ? image : null,
    ...more,
  });
  return { at: atMs, zxid: `0x${(zxid - 1n).toString(16)}` };
}

add('set', '/count');
const gap = add('gap', '/', { sinceMs: atMs, session: 0n, before: null });
add('delete', '/orders/long-ago');
atMs += 120_000;
add('delete', '/orders/by-another', { session: 8n });
const subtree = add('delete', '/orders/first');
// More than a page of the list, and more than a block of the history.
for (let index = 0; index < 1_500; index += 1) add('delete', `/orders/o${index}`);
const counts = [1, 2, 3].map(() => add('set', '/count'));
add('delete', '/orders');
const items = [1, 2, 3].map((index) => add('delete', `/queue/item-000000000${index}`));
const alone = add('delete', '/queue/other');
// A watch knows only a time range for each deletion.
const watchedSince = atMs;
add('delete', '/watched/child', { sinceMs: watchedSince });
add('delete', '/watched', { sinceMs: atMs });

beforeAll(() => {
  writeHistory('main', startMs, history);
  const folder = path.join(recorderFolder(cluster('main', [])), 'changes');
  const writer = new HistoryWriter(folder, { days: 30, bytes: 1e9 }, Date.now);
  writer.note({ kind: 'replaced', key: String(gap.at), fromMs: gap.at - 10, toMs: gap.at, detail: null });
  writer.flush(writer.position!);
  writer.close();
});

const list = async (znode: string): Promise<ChangeRow[]> =>
  (await callRoute(changes.GET, 'GET', 'main', { query: { by: 'all', path: znode } })).body.changes;

test.each([
  ['/orders', [{ of: 'subtree', ...subtree }]],
  [
    '/count',
    [
      { of: 'repeats', ...counts[0] },
      { of: 'single', ...counts[2] },
    ],
  ],
  [
    '/queue/item-0000000003',
    [
      { of: 'repeats', ...items[0] },
      { of: 'single', ...items[2] },
    ],
  ],
  ['/watched', [{ of: 'subtree', at: watchedSince, zxid: null }]],
  ['/queue/other', [{ of: 'change', ...alone }]],
])('returns the points in time before the row of %s', async (znode, expected) => {
  const [row] = await list(znode);
  const { body } = await callRoute(change.GET, 'GET', 'main', {
    params: { id: String(row!.id) },
    query: { group: '1' },
  });
  expect(pointsBefore(body.change, body.group)).toEqual(expected);
});

test('offers only the point before a single change if the start of the group is unknown', async () => {
  const [row] = await list('/orders');
  for (const group of [undefined, { kind: 'subtree', first: null } as const])
    expect(pointsBefore(row!, group)).toMatchObject([{ of: 'single' }]);
});

test('a gap reports that the tree was replaced', async () => {
  const gaps = (await list('/count')).filter(({ kind }) => kind === 'gap');
  expect(gaps).toMatchObject([{ recorded: { replaced: true } }]);
});
