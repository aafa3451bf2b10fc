import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { StatView } from '@/lib/api/common';
import { listedValueBytesMax } from '@/lib/api/limits';
import type { ListedValue, NodeResponse } from '@/lib/api/znodes';
import { RowStats } from '@/lib/queries/row-stats';
import { RowValues } from '@/lib/queries/row-values';
import { Random } from '../../sim/random';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const paths = Array.from({ length: 12 }, (_, at) => `/app/n${at}`);
const statOf = (zxid: number, dataLength = 1) =>
  ({ mzxid: `0x${zxid.toString(16)}`, aversion: 0, dataLength }) as StatView;

test.each([1, 2, 3, 4, 5])(
  'shows the latest values despite slow, failed and outdated replies (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    const rows = new RowStats('c', () => undefined);
    const versions = new Map(paths.map((path) => [path, [statOf(1)]]));
    let zxid = 1;
    let inFlight = 0;
    let isCalm = false;
    let shown: string[] = [];
    const problems: string[] = [];
    const values = new RowValues(rows, async (asked) => {
      if ((inFlight += 1) > 1) problems.push('two requests at once');
      for (const path of asked)
        if (!shown.includes(path) || rows.get(path)!.stat!.dataLength > listedValueBytesMax)
          problems.push(`read ${path}`);
      const fate = isCalm ? 'current' : ['current', 'current', 'behind', 'failed'][random.int(0, 3)];
      const reply = asked.map((path): ListedValue => {
        const stat = versions.get(path)!.at(fate === 'behind' ? 0 : -1)!;
        return { path, node: { acl: null, stat, data: stat.mzxid } as NodeResponse, fault: null };
      });
      await new Promise((resolve) => setTimeout(resolve, random.int(1, 300)));
      inFlight -= 1;
      if (fate === 'failed') throw new Error('disconnected');
      return reply;
    });
    for (const path of paths) rows.put(path, statOf(1));
    for (let step = 0; step < 60; step += 1) {
      const at = random.int(0, paths.length - 1);
      if (step % 6 === 0) shown = paths.slice(at, at + 5);
      const stat = statOf((zxid += 1), random.int(0, 5) === 0 ? listedValueBytesMax + 1 : 1);
      versions.get(paths[at]!)!.push(stat);
      rows.put(paths[at]!, stat);
      values.show(shown);
      await vi.advanceTimersByTimeAsync(random.int(0, 200));
    }
    isCalm = true;
    await vi.runAllTimersAsync();
    const short = shown.filter((path) => rows.get(path)!.stat!.dataLength === 1);
    expect(short.map((path) => values.get(path)?.node?.data)).toEqual(
      short.map((path) => versions.get(path)!.at(-1)!.mzxid),
    );
    expect([problems, values.error]).toEqual([[], null]);
  },
);

test('reads an unchanged value again only after a refresh', async () => {
  const rows = new RowStats('c', () => undefined);
  rows.put('/a', statOf(1));
  let requests = 0;
  const values = new RowValues(rows, () => {
    requests += 1;
    return Promise.resolve([
      { path: '/a', node: { acl: null, stat: statOf(1) } as NodeResponse, fault: null },
    ]);
  });
  const show = async (): Promise<number> => {
    values.show(['/a']);
    await vi.runAllTimersAsync();
    return requests;
  };
  expect([await show(), await show()]).toEqual([1, 1]);
  rows.expire();
  expect(await show()).toBe(2);
});
