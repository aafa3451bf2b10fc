import { expect, test } from 'vitest';
import { lastDeparture } from '@/components/node/service/departures';
import type { ChangeRow } from '@/lib/api/changes';
import { anyone } from '@/lib/lenses/dubbo/matching';

const folder = '/dubbo/a.Stock/providers';
const provider = (host: number, version = '1'): string =>
  `${folder}/${encodeURIComponent(`dubbo://10.0.0.${host}:20880/a.Stock?side=provider&version=${version}`)}`;
const row = (kind: string, path: string, at: number, recorded = {}) =>
  ({ kind, path, at, outcome: 'done', recorded }) as ChangeRow;
const last = (...rows: ChangeRow[]) => lastDeparture([[folder, rows]], null);

test('the newest deletion is the last departure, also among instances', () => {
  const rows = [row('delete', provider(2), 20), row('delete', provider(1), 10)];
  expect(last(...rows)).toEqual({ address: '10.0.0.2:20880', at: 20, since: null });
  const instances = [
    row('delete', '/services/stock', 40),
    row('delete', '/services/stock/10.0.0.3:20880', 30),
  ];
  expect(
    lastDeparture(
      [
        [folder, rows],
        ['/services/stock', instances],
      ],
      null,
    )?.address,
  ).toBe('10.0.0.3:20880');
});

test('for a mismatch, only a provider that would match counts', () => {
  const rows = [
    row('create', provider(1, '2'), 30),
    row('delete', provider(2, '2'), 20),
    row('delete', provider(1), 10),
  ];
  expect(lastDeparture([[folder, rows]], [{ ...anyone, version: '1' }])?.at).toBe(10);
  expect(lastDeparture([[folder, rows]], [{ ...anyone, version: '3' }])).toBeNull();
});

test('says nothing if the history may have missed a later departure', () => {
  expect(last(row('gap', '/', 20), row('delete', provider(1), 10))).toBeNull();
  expect(last(row('create', provider(2), 20), row('delete', provider(1), 10))).toBeNull();
  expect(last(row('delete', provider(1), 20), row('gap', '/', 10))?.at).toBe(20);
  const inGap = row('delete', provider(1), 60_000, { since: 5 });
  expect(last(row('gap', '/', 60_000, { compared: true }), inGap)?.since).toBe(5);
  expect(last(row('delete', provider(1), 60_000, { since: 59_000 }))?.since).toBeNull();
});
