import { folderSeries, type FolderSeries } from '@/lib/api/measures';
import { pointCountOf, pointOf, type Points } from './series';
import { readingGapMs, type FolderRow } from '../folders/folder-store';

/**
 * Converts one member's rows to chart series. A reading holds until the next one is due, so that a range shorter than
 * their interval has a line too. A point has the largest size within its step. Pure.
 */
export function folderSeriesOf(
  rows: readonly FolderRow[],
  points: Points,
  isGap: (point: number) => boolean,
): Partial<Record<FolderSeries, (number | null)[]>> {
  if (rows.length === 0) return {};
  const count = pointCountOf(points);
  const seriesOf = (name: FolderSeries) => {
    const values = Array.from({ length: count }, (): number | null => null);
    rows.forEach((row, index) => {
      const until = Math.min(row.seen + readingGapMs, rows[index + 1]?.at ?? Infinity);
      const last = Math.min(count - 1, pointOf(points, until - 1));
      for (let point = Math.max(0, pointOf(points, row.at)); point <= last; point += 1)
        if (!isGap(point)) values[point] = Math.max(values[point] ?? 0, row[name]);
    });
    return values;
  };
  return Object.fromEntries(folderSeries.map((name) => [name, seriesOf(name)]));
}
