import { expect, test } from 'vitest';
import { ChartPanel } from '@/components/metrics/chart-panel';
import type { ChartView } from '@/components/metrics/chart-view';
import { presentKeyFigure } from '@/components/metrics/key-figure';
import { StatisticsTable } from '@/components/metrics/statistics-table';
import { axisOf } from '@/components/metrics/value-axis';
import { renderedText } from '../support/dom/render';

function headingOf(values: readonly number[], value: number | null, isSummed: boolean): string {
  const view = { held: null, state: { chart: null, to: null }, range: { from: 0, to: 1 } } as ChartView;
  const lines = values.map((one) => ({ label: `zk${one}`, color: 'red', values: [one] }));
  const figure = { value, reporting: value === null ? 0 : lines.length };
  const chart = { id: 'connections', title: 'Connections', notes: [], times: [0], empty: '' };
  return renderedText(<ChartPanel {...chart} {...{ view, lines, figure, isSummed }} unit="count" />).trim();
}

test('a figure that is on none of the lines is labelled as their total', () => {
  expect(headingOf([3, 4], 7, true)).toBe('Connections Total 7');
  expect(headingOf([3], 3, true)).toBe('Connections 3');
  expect(headingOf([3, 4], 4, false)).toBe('Connections 4');
  expect(headingOf([3, 4], null, true)).toBe('Connections');
});

test('a key has no figure once the members have stopped reporting it', () => {
  const members = [{ name: 'zk1', values: [4, 9], rates: [null, 0.5] }];
  const key = { name: 'zk_a', kind: 'counter' as const, since: 0, times: [0, 10_000], members };
  const figureAt = (to: number, mode: 'value' | 'rate') =>
    presentKeyFigure({ key, to, sampleEveryMs: 10_000 }, ['zk1'], mode).value;
  expect([figureAt(20_000, 'value'), figureAt(20_000, 'rate'), figureAt(600_000, 'value')]).toEqual([
    9,
    0.5,
    null,
  ]);
});

test('the statistics of a line leave out its gaps', () => {
  const lines = [
    { label: 'zk1', color: 'red', values: [40, null, 10, 10] },
    { label: 'zk2', color: 'blue', values: [null, null, null, null] },
  ];
  expect(renderedText(<StatisticsTable lines={lines} axis={axisOf(lines, 'count')} />)).toContain(
    'zk1 Min 10 Mean 20 Max 40 zk2 Min – Mean – Max –',
  );
});
