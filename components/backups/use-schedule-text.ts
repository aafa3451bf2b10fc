import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { parseBackupTimes, weekdays, type BackupTimes, type Weekday } from '@/lib/api/backup-times';
import { dayMs } from '@/lib/base/duration';

/** 1 February 2026 is a Sunday. */
const sunday = Date.UTC(2026, 1, 1);

export function useWeekdayNames(): (day: Weekday) => string {
  const { locale } = useDisplay();
  const names = new Intl.DateTimeFormat(locale, { weekday: 'long', timeZone: 'UTC' });
  return (day) => names.format(sunday + weekdays.indexOf(day) * dayMs);
}

export function useScheduleText(): (when: string, timeZone: string) => string {
  const t = useTranslations('backups.times');
  const dayName = useWeekdayNames();
  const textOf = (times: Exclude<BackupTimes, { kind: 'manual' }>): string => {
    switch (times.kind) {
      case 'hours':
        return t('hours', { every: times.every });
      case 'daily':
        return t('daily', { at: times.at });
      case 'weekly':
        return t('weekly', { day: dayName(times.day), at: times.at });
      case 'cron':
        return t('cron', { line: times.line });
    }
  };
  return (when, zone) => {
    const times = parseBackupTimes(when);
    if (typeof times === 'string') return when;
    return times.kind === 'manual' ? t('manual') : t('inZone', { times: textOf(times), zone });
  };
}
