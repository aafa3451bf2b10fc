import { formatBytes, formatCompact, formatMeasure, formatNumber } from '@/lib/base/format';
import type { PlotLine, Unit } from './chart-data';

/** An axis that includes zero, with ticks at 1, 2 or 5 times a power of ten. Bytes count in one binary unit. */
export interface ValueAxis {
  readonly unit: Unit;
  /** 1, or the number of bytes in the unit of the labels. */
  readonly scale: number;
  readonly ticks: readonly number[];
}

/** Returns the finest axis with at most `intervalsMax` intervals, which must be two or more. */
export function valueAxis(values: readonly number[], unit: Unit, intervalsMax: number): ValueAxis {
  const low = values.reduce((least, value) => Math.min(least, value), 0);
  const high = values.reduce((most, value) => Math.max(most, value), 0) || (low < 0 ? 0 : 1);
  const power = Math.min(4, Math.floor(Math.log2(Math.max(high, -low, 1)) / 10));
  const scale = unit === 'bytes' ? 1024 ** power : 1;
  const isWhole = unit === 'count' || (unit === 'bytes' && scale === 1);
  const finest = Math.floor(Math.log10((high / scale - low / scale) / intervalsMax));
  for (let exponent = Math.max(finest, isWhole ? 0 : -6); ; exponent += 1) {
    for (const digit of [1, 2, 5]) {
      // Parsing avoids the error of multiplying decimals: 3 * 0.1 is not 0.3.
      const tickOf = (index: number) => Number(`${index * digit}e${exponent}`) * scale;
      const first = Math.floor(low / tickOf(1));
      const intervals = Math.ceil(high / tickOf(1)) - first;
      if (intervals <= intervalsMax)
        return { unit, scale, ticks: Array.from({ length: intervals + 1 }, (_, at) => tickOf(first + at)) };
    }
  }
}

export function axisOf(lines: readonly PlotLine[], unit: Unit, intervalsMax = 2): ValueAxis {
  const all = lines.flatMap(({ values, band }) => [values, ...(band ?? [])].flat());
  return valueAxis(
    all.filter((value) => value !== null),
    unit,
    intervalsMax,
  );
}

/** Times are always in milliseconds, as on the other pages. */
const suffixes: Partial<Record<Unit, string>> = { ms: ' ms', perSecond: '/s', msPerSecond: ' ms/s' };

/** Formats a value in the unit of its axis, and a gap as a dash. Without a `scale`, bytes choose their own unit. */
export function valueText(
  value: number | null,
  { unit, scale }: { readonly unit: Unit; readonly scale?: number },
  locale: string,
): string {
  if (value === null) return '–';
  if (unit === 'bytes')
    return scale === undefined
      ? formatBytes(value, locale)
      : `${formatNumber(value / scale, locale, value < scale ? 3 : 1)} ${formatBytes(scale, locale).split(' ')[1]}`;
  // Members measure in whole milliseconds, so 0 means less than 1 ms.
  if (unit === 'ms' && value < 0.005) return '< 1 ms';
  return formatMeasure(value, locale) + (suffixes[unit] ?? '');
}

/** Every label but zero has its unit. */
export function axisLabel(value: number, axis: ValueAxis, locale: string): string {
  const { unit } = axis;
  if (value === 0) return '0';
  if (unit === 'bytes') return valueText(value, axis, locale);
  const isCompact = unit !== 'ms' && Math.abs(value) >= 1_000;
  return (isCompact ? formatCompact(value, locale) : formatNumber(value, locale, 6)) + (suffixes[unit] ?? '');
}
