import { fireEvent } from '@testing-library/react';
import { all, textsOf } from './read-page';

/** The last chart with this title, which is the enlarged one if there is one. It is 100 pixels wide and high. */
export const chartOf = (title: string): HTMLElement => all(`svg[aria-label^="${title} chart."]`).at(-1)!;

/** The time and the lines of the tooltip that a chart shows now. */
export const tooltipOf = (chart: HTMLElement): string[] =>
  textsOf('[role=status] p', chart.closest('.recharts-wrapper')!.parentElement!);

/** Presses these keys in a chart, and returns its tooltip. */
export function tooltipAfter(title: string, ...keys: string[]): string[] {
  const chart = chartOf(title);
  for (const key of keys) fireEvent.keyDown(chart, { key });
  const lines = tooltipOf(chart);
  fireEvent.keyDown(chart, { key: 'Escape' });
  return lines;
}

/** Moves the crosshair back from the last point until it is at this time, and returns the tooltip's values. */
export function tooltipAt(title: string, time: string): string[] {
  const chart = chartOf(title);
  let lines: string[] = [];
  for (let step = 0; step < 10 && lines[0] !== time; step += 1) {
    fireEvent.keyDown(chart, { key: step === 0 ? 'End' : 'ArrowLeft' });
    lines = tooltipOf(chart);
  }
  fireEvent.keyDown(chart, { key: 'Escape' });
  return lines[0] === time ? lines.slice(1) : [`no point at ${time}`];
}

export interface DrawnLine {
  readonly color: string;
  /** The pixels from the left of each point. */
  readonly xs: readonly number[];
  /** The values of each unbroken part, rounded. */
  readonly parts: readonly (readonly number[])[];
}

/** The labels of the value axis, from the bottom. */
export const axisOf = (title: string): string[] => textsOf('text[text-anchor=end]', chartOf(title));

/** Reads the lines against the axis, as a user does. `top` is the value of its last label. */
export function linesOf(title: string, top: number): DrawnLine[] {
  const chart = chartOf(title);
  const grid = all('line[shape-rendering]', chart).map((line) => Number(line.getAttribute('y1')));
  const valueOf = (y: number) => Math.round((top * (grid[0]! - y)) / (grid[0]! - grid.at(-1)!));
  return all('path.recharts-line-curve', chart).map((path) => {
    const parts = path.getAttribute('d')!.split('M').slice(1);
    const points = parts.map((part) => part.split('L').map((pair) => pair.split(',').map(Number.parseFloat)));
    return {
      color: path.getAttribute('stroke')!,
      xs: points.flat().map(([x]) => x!),
      parts: points.map((part) => part.map(([, y]) => valueOf(y!))),
    };
  });
}
