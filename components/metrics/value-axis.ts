import { formatBytes, formatCompact, formatNumber } from '@/lib/base/format';
import type { Unit } from './chart-data';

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

/** Returns an axis whose ticks are on the grid lines of `first`. */
export function secondAxis(values: readonly number[], unit: Unit, first: ValueAxis): ValueAxis {
  const axis = valueAxis(values, unit, Math.max(2, first.ticks.length - 1));
  const [low = 0, next = 1] = axis.ticks;
  const length = Math.max(axis.ticks.length, first.ticks.length);
  return { ...axis, ticks: Array.from({ length }, (_, index) => low + index * (next - low)) };
}

/** Every label but zero has its unit. An axis that reaches a second counts in seconds. */
export function axisLabel(value: number, { unit, scale, ticks }: ValueAxis, locale: string): string {
  if (value === 0) return '0';
  if (unit === 'bytes')
    return `${formatNumber(value / scale, locale, 2)} ${formatBytes(scale, locale).split(' ')[1]}`;
  if (unit === 'ms')
    return ticks.at(-1)! < 1_000
      ? `${formatNumber(value, locale, 6)} ms`
      : `${formatNumber(value / 1_000, locale, 3)} s`;
  const number = Math.abs(value) < 1_000 ? formatNumber(value, locale, 6) : formatCompact(value, locale);
  return unit === 'perSecond' ? `${number}/s` : number;
}
