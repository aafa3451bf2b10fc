import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { StatView } from '@/lib/api/common';
import type { ChildRow, NodeResponse } from '@/lib/api/znodes';
import { knownNode } from '@/lib/queries/known-node';
import { RowStats, withPaths } from '@/lib/queries/row-stats';
import { Random } from '../../sim/random';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const statOf = (zxid: number) =>
  ({ czxid: '0x1', pzxid: '0x1', mzxid: `0x${zxid.toString(16)}`, aversion: 0, dataLength: 1 }) as StatView;

function rowOf(name: string, zxid: number, details = true): ChildRow {
  const stat = statOf(zxid);
  const address = `host:${zxid}`;
  const node = { stat, data: btoa(address), dataOmitted: null } as NodeResponse;
  const instance = { kind: 'discovery', address, since: null, fields: {} } as const;
  return { name, stat, fault: null, system: false, ...(details && { node, instance, label: address }) };
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'rows and labels end up current, in whatever order answers, watches and events arrive (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    const zxids = new Map(['a', 'b', 'c', 'd'].map((name) => [name, 1]));
    const names = [...zxids.keys()];
    const paths = names.map((name) => `/s/${name}`);
    const rows = new RowStats('c', () => undefined);
    const later = (work: () => void) => void setTimeout(work, random.int(0, 300));
    const read = (some: string[], details: boolean) =>
      some.map((name) => rowOf(name, zxids.get(name)!, details));
    vi.stubGlobal('fetch', (_url: string, { body }: { body: string }) => {
      const asked = JSON.parse(body) as { names: string[]; details?: boolean };
      const text = JSON.stringify({ children: read(asked.names, asked.details === true) });
      return new Promise((resolve) =>
        later(() => resolve({ ok: true, headers: new Headers(), text: () => text })),
      );
    });
    const answer = (details: boolean, onRead = (): void => undefined): void => {
      const mark = rows.mark();
      later(() => {
        onRead();
        const found = withPaths('/s', read(names, details));
        later(() => rows.accept(found, mark));
      });
    };
    let isWatched = false;
    answer(true);
    answer(false, () => (isWatched = true));
    rows.subscribe(() => later(() => void rows.load(paths, 'details')));
    for (let zxid = 2; zxid < 14; zxid += 1) {
      const name = names[random.int(0, names.length - 1)]!;
      zxids.set(name, zxid);
      if (isWatched) rows.put(`/s/${name}`, statOf(zxid));
      await vi.advanceTimersByTimeAsync(random.int(0, 60));
    }
    await vi.runAllTimersAsync();
    expect(paths.map((path) => [rows.get(path)!.stat, rows.details.labels()[path]])).toEqual(
      [...zxids.values()].map((zxid) => [statOf(zxid), `host:${zxid}`]),
    );
  },
);

test('a row’s value is shown for its znode only while it is likely to be current', () => {
  const rows = new RowStats('c', () => undefined);
  rows.accept(withPaths('/', [rowOf('a', 1), rowOf('b', 1)]), rows.mark());
  const known = (path: string, isWatched: boolean) => knownNode(rows, path, isWatched)?.data;
  expect(known('/a', false)).toBe(btoa('host:1'));
  vi.advanceTimersByTime(60_000);
  rows.put('/b', statOf(2));
  expect([known('/a', false), known('/a', true), known('/b', true)]).toEqual([
    undefined,
    btoa('host:1'),
    undefined,
  ]);
  rows.expire();
  expect(known('/a', true)).toBeUndefined();
});
