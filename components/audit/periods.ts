import { hourMs } from '@/lib/base/duration';

export const auditPeriods = ['all', 'hour', 'day', 'week', 'month'] as const;
export type AuditPeriod = (typeof auditPeriods)[number];

const lengths = { hour: hourMs, day: 24 * hourMs, week: 7 * 24 * hourMs, month: 30 * 24 * hourMs } as const;
/** Start times are rounded to the minute, so that the query does not change every second. */
const stepMs = 60_000;

export function periodStartOf(period: AuditPeriod, now: number): string | undefined {
  if (period === 'all') return undefined;
  return String(Math.floor((now - lengths[period]) / stepMs) * stepMs);
}
