import { expect, onTestFinished, test, vi } from 'vitest';
import { backupTimesText, cronLineOf, parseBackupTimes, type BackupTimes } from '@/lib/api/backup-times';
import { BackupCalendar, systemTimeZone } from '@/lib/config/backup-calendar';
import { Random } from '../../sim/random';

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

test('parses natural-language schedules and formats each one canonically', () => {
  const forms: Readonly<Record<string, string>> = {
    hourly: 'every hour',
    'Every 6 hours': 'every 6 hours',
    'every 6h': 'every 6 hours',
    'every 24 hours': 'daily at 00:00',
    daily: 'daily at 00:00',
    'every day  at 2:30': 'daily at 02:30',
    weekly: 'weekly on sunday at 00:00',
    'weekly on Mon at 03:00': 'weekly on monday at 03:00',
    'Fridays at 23:59': 'weekly on friday at 23:59',
    '30 2 * * MON-FRI': '30 2 * * mon-fri',
  };
  for (const [given, usual] of Object.entries(forms)) {
    const times = parseBackupTimes(given) as BackupTimes;
    expect([given, typeof times === 'string' ? times : backupTimesText(times)]).toEqual([given, usual]);
    expect(parseBackupTimes(usual)).toEqual(times);
  }
  expect(cronLineOf(parseBackupTimes('fridays at 23:59') as BackupTimes)).toBe('59 23 * * 5');
});

test('rejects an invalid schedule with a message that explains the error', () => {
  const faultOf = (when: string, zone = 'UTC') => BackupCalendar.of(when, zone);
  expect(faultOf('every 5 hours')).toBe(
    'every 5 hours does not divide a day; use 1, 2, 3, 4, 6, 8, 12 or 24 hours',
  );
  expect(faultOf('daily at 25:00')).toBe('25:00 is not a valid time of day; write it as 02:30');
  expect(faultOf('weekly on someday')).toBe('someday is not a day of the week');
  expect(faultOf('often')).toContain('must be a schedule, such as "every 6 hours"');
  expect(faultOf('61 * * * *')).toContain('61 * * * * is not a valid cron line: ');
  expect(faultOf('0 0 30 2 *')).toBe('0 0 30 2 * never occurs');
  expect(faultOf('daily', 'Mars/Base')).toBe(
    'Mars/Base is not a valid time zone; write it as Europe/Berlin or UTC',
  );
});

test('a daily backup runs once per local day, despite DST changes and late starts', () => {
  const random = new Random(16);
  const zones = ['Europe/Berlin', 'America/New_York', 'Australia/Lord_Howe', 'America/Santiago'];
  for (const timeZone of zones) {
    const local = new Intl.DateTimeFormat('sv', { timeZone });
    for (const when of ['00:00', '01:30', '02:30']) {
      const calendar = BackupCalendar.of(`daily at ${when}`, timeZone) as BackupCalendar;
      let at = calendar.after(Date.UTC(2026, 0, 1))!;
      for (let day = 0; day < 366; day += 1) {
        // The run began up to 90 minutes late, and the next one is counted from there.
        const next = calendar.after(at + random.int(0, 1.5 * hourMs))!;
        const tomorrow = new Date(Date.parse(local.format(at)) + dayMs).toISOString().slice(0, 10);
        if (local.format(next) !== tomorrow)
          expect.fail(
            `${timeZone} ${when}: ${new Date(next).toISOString()} follows ${new Date(at).toISOString()}`,
          );
        at = next;
      }
    }
  }
});

test('each local time of a cron line occurs once across a DST change', () => {
  const timesFrom = (line: string, timeZone: string, from: string, count: number): string[] => {
    const calendar = BackupCalendar.of(line, timeZone) as BackupCalendar;
    const times: string[] = [];
    for (let at = Date.parse(from); times.length < count;) {
      at = calendar.after(at)!;
      times.push(new Date(at).toISOString().slice(5, 16));
    }
    return times;
  };
  const spring = '2026-03-28T20:00Z';
  const autumn = '2026-10-24T20:00Z';
  expect(timesFrom('30 2,14 * * *', 'Europe/Berlin', spring, 3)).toEqual([
    '03-29T01:00',
    '03-29T12:30',
    '03-30T00:30',
  ]);
  expect(timesFrom('30 2,14 * * *', 'Europe/Berlin', autumn, 3)).toEqual([
    '10-25T00:30',
    '10-25T13:30',
    '10-26T01:30',
  ]);
  expect(timesFrom('0 1-4 * * *', 'Europe/Berlin', spring, 4)).toEqual([
    '03-29T00:00',
    '03-29T01:00',
    '03-29T02:00',
    '03-29T23:00',
  ]);
  expect(timesFrom('every hour', 'Europe/Berlin', '2026-10-25T00:10Z', 2)).toEqual([
    '10-25T01:00',
    '10-25T02:00',
  ]);
  // DST shifts the clock by 30 minutes in this zone.
  expect(timesFrom('15 2 * * *', 'Australia/Lord_Howe', '2026-10-03T10:00Z', 2)).toEqual([
    '10-03T15:30',
    '10-04T15:15',
  ]);
});

test.each(['Asia/Shanghai', 'CTT', '+08:00'])('a schedule runs in the zone %s', (zone) => {
  const calendar = BackupCalendar.of('30 2 * * *', zone) as BackupCalendar;
  expect(calendar.after(Date.parse('2026-06-01T00:00Z'))).toBe(Date.parse('2026-06-01T18:30Z'));
});

test.each(['AST4', 'AST4ADT', 'EST5', 'EST5EDT', 'CST6CDT', 'MST7MDT', 'PST8PDT', 'YST9YDT', 'HST10'])(
  'a stored schedule in the zone SystemV/%s keeps its time in winter and summer',
  (name) => {
    const timeZone = `SystemV/${name}`;
    const calendar = BackupCalendar.of('30 2 * * *', timeZone) as BackupCalendar;
    const format = new Intl.DateTimeFormat('en-GB', { timeZone, timeStyle: 'short' });
    for (const day of ['2026-01-15', '2026-07-15'])
      expect(format.format(calendar.after(Date.parse(day))!)).toBe('02:30');
  },
);

test('a system zone without a name is given by its offset', () => {
  vi.stubEnv('TZ', 'CST-8');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(systemTimeZone()).toBe('+08:00');
});
