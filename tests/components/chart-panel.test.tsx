import { expect, test } from 'vitest';
import { ChartPanel } from '@/components/metrics/chart-panel';
import type { ChartView } from '@/components/metrics/chart-view';
import { renderedText } from '../support/dom/render';

const view = { held: null, state: { chart: null }, range: { from: 0, to: 1 } } as ChartView;

function headingOf(values: readonly number[], isSummed: boolean): string {
  const lines = values.map((value) => ({ label: `zk${value}`, color: 'red', values: [value] }));
  const chart = { id: 'connections', title: 'Connections', notes: [], times: [0], empty: '' };
  return renderedText(<ChartPanel {...chart} {...{ view, lines, isSummed }} unit="count" />).trim();
}

test('a figure that is on none of the lines is labelled as their total', () => {
  expect(headingOf([3, 4], true)).toBe('Connections Total 7');
  expect(headingOf([3], true)).toBe('Connections 3');
  expect(headingOf([3, 4], false)).toBe('Connections 4');
});
