import { Cron } from 'croner';
import { LRUCache } from 'lru-cache';
import { cronLineOf, parseBackupTimes } from '@/lib/api/backup-times';
import { entriesUpTo } from '@/lib/base/lru-limit';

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
    private readonly zone: string | null,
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
      const calendar = new BackupCalendar(cron, isHourly ? null : zoneIdOf(timeZone));
      return calendar.after(Date.now()) === null ? `${when} never occurs` : calendar;
    } catch (error) {
      return `${when} is not a valid cron line: ${(error as Error).message.replace(/^CronPattern: /, '')}`;
    }
  }

  after(at: number): number | null {
    const { cron, zone } = this;
    if (cron === null) return null;
    if (zone === null) return cron.nextRun(new Date(at))?.getTime() ?? null;
    // The time of a file has a fraction, which Temporal refuses.
    const { offsetNanoseconds } = Temporal.Instant.fromEpochMilliseconds(Math.floor(at)).toZonedDateTimeISO(
      zone,
    );
    for (let clock = new Date(at + offsetNanoseconds / 1e6); ;) {
      const next = cron.nextRun(clock);
      if (next === null) return null;
      const instant = firstInstantAt(next, zone);
      // After the clocks go back, this wall-clock time may already have run.
      if (instant > at) return instant;
      clock = next;
    }
  }
}

/** Returns the first instant at which the zone's clocks are at or past a wall-clock time, which is given as UTC. */
function firstInstantAt(clock: Date, zone: string): number {
  const wanted = clock.toTemporalInstant().toZonedDateTimeISO('UTC').toPlainDateTime();
  const earlier = wanted.toZonedDateTime(zone, { disambiguation: 'earlier' });
  const isSkipped = !earlier.toPlainDateTime().equals(wanted);
  return (isSkipped ? earlier.getTimeZoneTransition('next')! : earlier).epochMilliseconds;
}

/** The zones with summer time, from four to nine hours behind UTC. */
const americanZones = ['Halifax', 'New_York', 'Chicago', 'Denver', 'Los_Angeles', 'Anchorage'];

/** Stored schedules may have Java's names, such as `CTT` or `SystemV/EST5`, which Temporal rejects. Throws for an unknown name. */
function zoneIdOf(name: string): string {
  const { timeZone } = new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions();
  const [, hours, summer] = /^SystemV\/\D+(\d+)(\D*)$/.exec(timeZone) ?? [];
  if (hours === undefined) return Temporal.Now.zonedDateTimeISO(timeZone).timeZoneId;
  return summer === '' ? `Etc/GMT+${hours}` : `America/${americanZones[Number(hours) - 4]}`;
}

export function isTimeZone(name: string): boolean {
  try {
    zoneIdOf(name);
    return true;
  } catch {
    return false;
  }
}

/** Returns the zone's name, or its offset if it has none, as with `TZ=CST-8`. */
export function systemTimeZone(): string {
  const format = new Intl.DateTimeFormat('en', { timeZoneName: 'longOffset' });
  const { timeZone } = format.resolvedOptions() as { timeZone?: string };
  return timeZone ?? /[+-]\d\d:\d\d/.exec(format.format())?.[0] ?? 'UTC';
}
