import { Cron } from 'croner';
import { LRUCache } from 'lru-cache';
import { cronLineOf, parseBackupTimes } from '@/lib/base/backup-times';
import { entriesUpTo } from '@/lib/base/lru-limit';
import { ZoneTime } from '@/lib/base/zone-time';

/** Building a calendar takes a millisecond, and every round of the scheduler needs those of all clusters. */
const calendars = new LRUCache<string, BackupCalendar | string>(entriesUpTo(1_000));

/**
 * Computes the run times of a schedule in a time zone. A time that daylight saving skips runs right after the gap, and
 * a repeated time runs once. Hourly schedules run in every real hour.
 */
export class BackupCalendar {
  private constructor(
    /** Null for a manual schedule. */
    private readonly cron: Cron | null,
    /** Null for hourly schedules, which follow real time instead of the wall clock. */
    private readonly zone: ZoneTime | null,
  ) {}

  /** Returns the calendar, or an error message. */
  static of(when: string, timeZone: string): BackupCalendar | string {
    const key = JSON.stringify([when, timeZone]);
    const calendar = calendars.get(key) ?? BackupCalendar.build(when, timeZone);
    calendars.set(key, calendar);
    return calendar;
  }

  private static build(when: string, timeZone: string): BackupCalendar | string {
    const times = parseBackupTimes(when);
    if (typeof times === 'string') return times;
    if (!isTimeZone(timeZone))
      return `${timeZone} is not a valid time zone; write it as Europe/Berlin or UTC`;
    const line = cronLineOf(times);
    if (line === null) return new BackupCalendar(null, null);
    try {
      const isHourly = line.split(' ')[1] === '*';
      // croner skips or repeats listed hours when the clocks change, so it is given wall-clock times as UTC.
      const cron = new Cron(line, { timezone: isHourly ? timeZone : 'UTC', paused: true, mode: '5-part' });
      const calendar = new BackupCalendar(cron, isHourly ? null : new ZoneTime(timeZone));
      return calendar.after(Date.now()) === null ? `${when} never occurs` : calendar;
    } catch (error) {
      return `${when} is not a valid cron line: ${(error as Error).message.replace(/^CronPattern: /, '')}`;
    }
  }

  after(at: number): number | null {
    const { cron, zone } = this;
    if (cron === null) return null;
    if (zone === null) return cron.nextRun(new Date(at))?.getTime() ?? null;
    for (let clock = new Date(zone.clockAt(at)); ;) {
      const next = cron.nextRun(clock);
      if (next === null) return null;
      const instant = zone.instantOf(next.getTime());
      // After the clocks go back, this wall-clock time may already have run.
      if (instant > at) return instant;
      clock = next;
    }
  }
}

export function isTimeZone(name: string): boolean {
  try {
    new Intl.DateTimeFormat('en', { timeZone: name });
    return name !== '';
  } catch {
    return false;
  }
}

export const systemTimeZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone;
