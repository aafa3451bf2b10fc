import { expect, test } from 'vitest';
import { memberLineStyles, type Unit } from '@/components/metrics/chart-data';
import { ChartLegend } from '@/components/metrics/chart-legend';
import type { ChartView } from '@/components/metrics/chart-view';
import { CursorStore } from '@/components/metrics/cursor';
import type { MetricsState } from '@/components/metrics/use-metrics-state';
import { renderComponent } from '../support/dom/render';

const styles = memberLineStyles(['zk1']);
const style = styles[0]!;
const view: ChartView = {
  cluster: 'main',
  // Only a click uses it.
  state: {} as MetricsState,
  cursor: new CursorStore(),
  range: { from: 0, to: 10_000 },
  marks: [],
  held: null,
  leaderAt: () => null,
  styles,
  shown: ['zk1'],
};

test.each<{ unit: Unit; latest: number[]; text: string }>([
  { unit: 'ms', latest: [11], text: '11 ms' },
  { unit: 'ms', latest: [11, 2_900], text: '11 ms / 2,900 ms' },
  { unit: 'perSecond', latest: [40], text: '40/s' },
  { unit: 'bytes', latest: [2_048], text: '2 KiB' },
  { unit: 'count', latest: [7], text: '7' },
])('a legend shows $text, whichever unit the axis has', ({ unit, latest, text }) => {
  const lines = latest.map((value) => ({ color: style.color, unit, values: [3_000, value] }));
  const { container } = renderComponent(
    <ChartLegend view={view} times={[0, 10_000]} members={[{ style, lines }]} />,
  );
  expect(container.textContent).toBe(`zk1${text}`);
});
