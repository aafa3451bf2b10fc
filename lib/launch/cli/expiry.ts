import { dayMs, parseDuration } from '@/lib/base/duration';
import { StartupError } from '../startup-error';

const lifetimeMaxMs = 100 * 365 * dayMs;

/** Parses an expiry time: `12h`, `30d`, `2027-01-31` (the start of that day in UTC), or `never`, which returns null. */
export function parseExpiry(text: string, now: number): number | null {
  if (text === 'never') return null;
  const isDate = /^\d{4}-\d\d-\d\d$/.test(text);
  // Minutes are not accepted, because `6m` could be meant as months.
  const at = isDate ? Date.parse(text) : now + (parseDuration(text, ['h', 'd', 'w', 'y']) ?? Number.NaN);
  if (Number.isNaN(at))
    throw new StartupError(`"${text}" is not a valid expiry time. Use 12h, 30d, 1y, 2027-01-31 or never.`);
  if (at <= now) throw new StartupError(`${text} is not in the future.`);
  if (at > now + lifetimeMaxMs) throw new StartupError(`${text} is more than 100 years away. Use never.`);
  return at;
}
