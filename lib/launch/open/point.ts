import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import type { SourceRequest } from '@/lib/snapshot/messages';
import { StartupError } from '../startup-error';

const isoTime = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:[.,]\d{1,9})?)?) ?(Z|UTC|[+-]\d\d:?\d\d)?$/i;

/** `Date.parse` turns 31 February into a day in March. */
function timeOf(text: string): number {
  const [, day, clock = '', zone = ''] = isoTime.exec(text) ?? [];
  const midnight = Date.parse(`${day}T00:00Z`);
  if (Number.isNaN(midnight) || !new Date(midnight).toISOString().startsWith(day!)) return NaN;
  return Date.parse(`${day}T${clock.replace(',', '.')}${/^[zu]/i.test(zone) ? 'Z' : zone}`);
}

/** Reads `--at`. A time without a zone is local. A number of 13 digits is in milliseconds, as in a Stat. */
export function parsePoint(given: string): NonNullable<SourceRequest['at']> {
  const text = given.trim();
  const timeMs = /^1\d{12}$/.test(text) ? Number(text) : timeOf(text);
  if (!Number.isNaN(timeMs)) return { timeMs };
  const zxid = parseZxid(/^\d{1,19}$/.test(text) ? `0x${BigInt(text).toString(16)}` : text);
  if (zxid !== null && zxid >= 0n) return { zxid: formatZxid(zxid) };
  throw new StartupError(
    `--at must be a zxid such as 0x100000007, or a time such as 2026-01-31T14:02:00Z, not "${text.slice(0, 100)}".`,
  );
}
