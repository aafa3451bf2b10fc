import { dayMs, hourMs, minuteMs, secondMs } from './duration';

/**
 * Formats numbers and times for display. The functions are pure: the locale and the time are arguments. Bytes use
 * binary prefixes (KiB = 1024), like ZooKeeper's limits.
 */

const binaryUnits = ['B', 'KiB', 'MiB', 'GiB', 'TiB'] as const;

/** 1536 → `1.5 KiB`. At most one decimal, none above 100. */
export function formatBytes(bytes: number, locale: string): string {
  let value = bytes;
  let unit = 0;
  while (Math.abs(value) >= 1024 && unit < binaryUnits.length - 1) {
    value /= 1024;
    unit += 1;
  }
  const digits = unit === 0 || Math.abs(value) >= 100 ? 0 : 1;
  return `${formatNumber(value, locale, digits)} ${binaryUnits[unit]}`;
}

const formatters = new Map<string, unknown>();

/** Creating a formatter costs about as much as a hundred uses of it. */
function cached<Formatter>(key: string, create: () => Formatter): Formatter {
  if (!formatters.has(key)) formatters.set(key, create());
  return formatters.get(key) as Formatter;
}

/** Grouped digits, at most `digits` decimals. */
export function formatNumber(value: number | bigint, locale: string, digits = 0): string {
  const create = () => new Intl.NumberFormat(locale, { maximumFractionDigits: digits });
  return cached(`number ${locale} ${digits}`, create).format(value);
}

/** Chooses the number of decimals by magnitude: 0.42, 4.2, 42, 4,200. */
export function formatMeasure(value: number, locale: string): string {
  const size = Math.abs(value);
  return formatNumber(value, locale, size >= 10 ? 0 : size >= 1 ? 1 : 2);
}

/** For axes: 1200 → `1.2K`, never more than three digits and a letter. */
export function formatCompact(value: number, locale: string): string {
  const create = () => new Intl.NumberFormat(locale, { notation: 'compact', maximumFractionDigits: 1 });
  return cached(`compact ${locale}`, create).format(value);
}

export function formatList(words: readonly string[], locale: string): string {
  return words.join(locale.startsWith('zh') ? '、' : ', ');
}

export type DurationPart = { readonly unit: 'day' | 'hour' | 'minute' | 'second'; readonly value: number };

/** Returns the largest nonzero unit of a duration and the next one: 93,784,000 ms → 1 day, 2 hours. */
export function durationParts(ms: number): DurationPart[] {
  const whole = Math.max(0, Math.floor(ms));
  const parts: DurationPart[] = [
    { unit: 'day', value: Math.floor(whole / dayMs) },
    { unit: 'hour', value: Math.floor((whole % dayMs) / hourMs) },
    { unit: 'minute', value: Math.floor((whole % hourMs) / minuteMs) },
    { unit: 'second', value: Math.floor((whole % minuteMs) / secondMs) },
  ];
  const first = parts.findIndex((part) => part.value > 0);
  if (first === -1) return [{ unit: 'second', value: 0 }];
  return parts.slice(first, first + 2).filter((part) => part.value > 0);
}

/**
 * Unit names for both durations and relative times. Intl's names differ between the two (`3m`, `3 min. ago`), and from
 * those in the catalogues.
 */
const unitNames = {
  en: { day: 'd', hour: 'h', minute: 'min', second: 's' },
  zh: { day: '天', hour: '小时', minute: '分钟', second: '秒' },
} as const;

function inUnit(value: number, unit: DurationPart['unit'], locale: string): string {
  const names = unitNames[locale.startsWith('zh') ? 'zh' : 'en'];
  return `${formatNumber(value, locale)} ${names[unit]}`;
}

/** `1 d 2 h`, `3 min 20 s`. */
export function formatDuration(ms: number, locale: string, units: 1 | 2 = 2): string {
  const parts = durationParts(ms).slice(0, units);
  const text = parts.map(({ unit, value }) => inUnit(value, unit, locale)).join(' ');
  // Chinese shortens the minutes before seconds: 1 分 7 秒.
  return text.replace('分钟 ', '分 ');
}

/** Like `formatDuration`, but with fractions for short times: `0.35 s`, `2.3 s`, `12 s`, `3 min 20 s`. */
export function formatSpan(ms: number, locale: string): string {
  if (ms >= 10 * secondMs) return formatDuration(ms, locale);
  const name = unitNames[locale.startsWith('zh') ? 'zh' : 'en'].second;
  return `${formatNumber(ms / secondMs, locale, ms < secondMs ? 2 : 1)} ${name}`;
}

/** Uses one whole unit: `3 min ago`, `in 5 s`, `now`, `yesterday`. */
export function formatRelative(at: number, now: number, locale: string): string {
  const delta = at - now;
  const size = Math.abs(delta);
  if (size < minuteMs) return relative(Math.round(delta / secondMs), 'second', locale);
  if (size < hourMs) return relative(Math.trunc(delta / minuteMs), 'minute', locale);
  if (size < dayMs) return relative(Math.trunc(delta / hourMs), 'hour', locale);
  return relative(Math.trunc(delta / dayMs), 'day', locale);
}

function relative(value: number, unit: DurationPart['unit'], locale: string): string {
  const isChinese = locale.startsWith('zh');
  // Intl's 现在 would turn "refreshed now" into the command "refresh now" (现在刷新).
  if (isChinese && value === 0) return '刚刚';
  const create = () => new Intl.RelativeTimeFormat(locale, { numeric: 'auto' });
  const named = cached(`relative ${locale}`, create).formatToParts(value, unit);
  // The locale has a single word for it: now, yesterday, tomorrow. 前天 would often name the wrong day for 48 to 72 hours.
  if (Math.abs(value) <= 1 && named.every(({ type }) => type === 'literal'))
    return named.map((part) => part.value).join('');
  const size = inUnit(Math.abs(value), unit, locale);
  if (isChinese) return `${size}${value < 0 ? '前' : '后'}`;
  return value < 0 ? `${size} ago` : `in ${size}`;
}

const aheadMs = 5_000;

/** Whether a past event has a timestamp in the future, which means that one of the two clocks is wrong. */
export function isAhead(at: number, now: number): boolean {
  return at - now > aheadMs;
}

/** Formats a past event as `3 min ago`. If its clock is ahead, returns `in 59 min` rather than a false `now`. */
export function formatAge(at: number, now: number, locale: string): string {
  return formatRelative(isAhead(at, now) ? at : Math.min(at, now), now, locale);
}

/** `local` (the browser's zone), `utc`, or an IANA name such as `Europe/Berlin`. */
export type Zone = string;

export function isZone(name: string): boolean {
  if (name === 'local' || name === 'utc') return true;
  if (!name.includes('/')) return false;
  try {
    new Intl.DateTimeFormat('en', { timeZone: name });
    return true;
  } catch {
    return false;
  }
}

function timeZoneOf(zone: Zone): string | undefined {
  if (zone === 'local') return undefined;
  return zone === 'utc' ? 'UTC' : zone;
}

/** Milliseconds by which a zone's clock is ahead of UTC at that time. */
export function zoneOffsetMs(at: number, zone: Zone): number {
  if (zone === 'utc') return 0;
  if (zone === 'local') return -new Date(at).getTimezoneOffset() * minuteMs;
  const part = clockParts(at, 'en', zone);
  const [year, month, day, hour, minute, second] = (
    ['year', 'month', 'day', 'hour', 'minute', 'second'] as const
  ).map((type) => Number(part(type)));
  return Date.UTC(year!, month! - 1, day, hour, minute, second) - Math.floor(at / secondMs) * secondMs;
}

/** Formats as `2026-11-22 12:00:00.007 UTC`. The year comes first in every language, because 11/12 is ambiguous. */
export function formatAbsolute(at: number, locale: string, zone: Zone): string {
  const part = clockParts(at, locale, zone);
  const date = `${part('year')}-${part('month')}-${part('day')}`;
  const time = `${part('hour')}:${part('minute')}:${part('second')}.${part('fractionalSecond')}`;
  return `${date} ${time} ${part('timeZoneName')}`;
}

function clockParts(at: number, locale: string, zone: Zone): (type: Intl.DateTimeFormatPartTypes) => string {
  const create = () =>
    new Intl.DateTimeFormat(locale, {
      timeZone: timeZoneOf(zone),
      year: 'numeric',
      month: '2-digit',
      day: '2-digit',
      hour: '2-digit',
      minute: '2-digit',
      second: '2-digit',
      fractionalSecondDigits: 3,
      hourCycle: 'h23',
      timeZoneName: 'short',
    });
  const parts = cached(`parts ${locale} ${zone}`, create).formatToParts(at);
  return (type) => parts.find((part) => part.type === type)?.value ?? '';
}

const clocks = new Map<Zone, (at: number) => string>();

/** Returns a cached formatter for `2026-11-22 12:00:00` in a zone. */
export function clockOf(zone: Zone): (at: number) => string {
  const known = clocks.get(zone);
  if (known !== undefined) return known;
  // The Swedish locale uses this format.
  const format = new Intl.DateTimeFormat('sv-SE', {
    timeZone: timeZoneOf(zone),
    dateStyle: 'short',
    timeStyle: 'medium',
  });
  const clock = (at: number): string => format.format(at);
  clocks.set(zone, clock);
  return clock;
}

/** Formats the time of day. `days` adds the month and day. */
export function formatClock(
  at: number,
  locale: string,
  zone: Zone,
  parts: 'minutes' | 'seconds' | 'days',
): string {
  const part = clockParts(at, locale, zone);
  const minutes = `${part('hour')}:${part('minute')}`;
  if (parts === 'seconds') return `${minutes}:${part('second')}`;
  return parts === 'days' ? `${part('month')}-${part('day')} ${minutes}` : minutes;
}

/** Formats a time for a page: `20:04:21` today, and `2026-11-22 20:04:21` on any other day of that zone. */
export function formatTime(at: number, now: number, zone: Zone, precise = false): string {
  const clock = clockOf(zone);
  const [date, time] = clock(at).split(' ');
  const fraction = precise ? `.${String(((at % secondMs) + secondMs) % secondMs).padStart(3, '0')}` : '';
  return `${clock(now).startsWith(`${date} `) ? '' : `${date} `}${time}${fraction}`;
}
