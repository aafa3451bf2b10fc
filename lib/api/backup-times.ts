/**
 * Parses backup schedules: `every 6 hours`, `daily at 02:30`, `weekly on sunday at 03:00`, a five-field cron line, or
 * `manually`. lib/config/backup-calendar.ts computes the actual times.
 */

export const weekdays = [
  'sunday',
  'monday',
  'tuesday',
  'wednesday',
  'thursday',
  'friday',
  'saturday',
] as const;
export type Weekday = (typeof weekdays)[number];

/** Intervals that divide a day evenly. */
export const hourSteps = [1, 2, 3, 4, 6, 8, 12] as const;
export type HourStep = (typeof hourSteps)[number];

export type BackupTimes =
  | { readonly kind: 'hours'; readonly every: HourStep }
  /** `at` is `HH:MM`. */
  | { readonly kind: 'daily'; readonly at: string }
  | { readonly kind: 'weekly'; readonly day: Weekday; readonly at: string }
  | { readonly kind: 'cron'; readonly line: string }
  /** Runs once, and then only on request. */
  | { readonly kind: 'manual' };

const examples =
  'such as "every 6 hours", "daily at 02:30", "weekly on sunday at 03:00" or a cron line "30 2 * * 1-5"';
const cronFields = 5;

/** Returns `HH:MM`, or null for an invalid time of day. */
function clockTime(text: string | undefined): string | null {
  if (text === undefined) return '00:00';
  const [, hours = '', minutes = ''] = /^(\d{1,2}):(\d{2})$/.exec(text) ?? [];
  if (hours === '' || Number(hours) > 23 || Number(minutes) > 59) return null;
  return `${hours.padStart(2, '0')}:${minutes}`;
}

const notATime = (text: string): string => `${text} is not a valid time of day; write it as 02:30`;

function everyHours(text: string): BackupTimes | string {
  const every = hourSteps.find((step) => String(step) === text);
  if (every !== undefined) return { kind: 'hours', every };
  if (text === '24') return { kind: 'daily', at: '00:00' };
  return `every ${text} hours does not divide a day; use ${hourSteps.join(', ')} or 24 hours`;
}

/** Returns the schedule, or an error message. */
export function parseBackupTimes(text: string): BackupTimes | string {
  const words = text.trim().toLowerCase().replace(/\s+/g, ' ');
  if (words === 'manually') return { kind: 'manual' };
  if (words === 'hourly' || words === 'every hour') return { kind: 'hours', every: 1 };
  const hours = /^every (\d{1,3}) ?(?:hours?|h)$/.exec(words);
  if (hours !== null) return everyHours(hours[1]!);
  const daily = /^(?:daily|every day)(?: at (\S+))?$/.exec(words);
  if (daily !== null) {
    const at = clockTime(daily[1]);
    return at === null ? notATime(daily[1]!) : { kind: 'daily', at };
  }
  const weekly = /^(?:(?:weekly|every week)(?: on ([a-z]+))?|(?:every )?([a-z]+day)s?)(?: at (\S+))?$/.exec(
    words,
  );
  if (weekly !== null) {
    const named = weekly[1] ?? weekly[2] ?? 'sunday';
    const day = weekdays.find((one) => one === named || one.slice(0, 3) === named);
    if (day === undefined) return `${named} is not a day of the week`;
    const at = clockTime(weekly[3]);
    return at === null ? notATime(weekly[3]!) : { kind: 'weekly', day, at };
  }
  if (words.split(' ').length === cronFields) return { kind: 'cron', line: words };
  return `must be a schedule, ${examples}`;
}

/** Returns the canonical text, which `parseBackupTimes` accepts. */
export function backupTimesText(times: BackupTimes): string {
  switch (times.kind) {
    case 'hours':
      return times.every === 1 ? 'every hour' : `every ${times.every} hours`;
    case 'daily':
      return `daily at ${times.at}`;
    case 'weekly':
      return `weekly on ${times.day} at ${times.at}`;
    case 'cron':
      return times.line;
    case 'manual':
      return 'manually';
  }
}

/** Returns the IANA name of the zone in which a user reads times, which is the default for their schedules. */
export function scheduleZoneOf(zone: string): string {
  if (zone === 'local') return Intl.DateTimeFormat().resolvedOptions().timeZone;
  return zone === 'utc' ? 'UTC' : zone;
}

/** Returns null for a manual schedule. */
export function cronLineOf(times: BackupTimes): string | null {
  if (times.kind === 'manual') return null;
  if (times.kind === 'cron') return times.line;
  if (times.kind === 'hours') return times.every === 1 ? '0 * * * *' : `0 */${times.every} * * *`;
  const [hour, minute] = times.at.split(':').map(Number);
  return `${minute} ${hour} * * ${times.kind === 'daily' ? '*' : weekdays.indexOf(times.day)}`;
}
