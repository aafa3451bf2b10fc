'use client';

import { useTranslations } from 'use-intl';
import { Field, Input } from '@/components/ui/input';
import { Select } from '@/components/ui/select';
import { hourSteps, weekdays } from '@/lib/api/backup-times';
import type { ScheduleForm } from './schedule-form';
import { useWeekdayNames } from './use-schedule-text';

const kinds = ['hours', 'daily', 'weekly', 'cron', 'manual'] as const;

export interface TimesFieldsProps {
  readonly form: ScheduleForm;
  readonly onForm: (change: Partial<ScheduleForm>) => void;
}

export function TimesFields({ form, onForm }: TimesFieldsProps) {
  const t = useTranslations('backups.form');
  const dayName = useWeekdayNames();
  const { kind } = form;
  return (
    <div className="flex flex-wrap gap-3">
      <Field label={t('every')} className="min-w-40">
        <Select
          value={kind}
          onChange={(next) => onForm({ kind: next })}
          options={kinds.map((value) => ({ value, label: t(`kinds.${value}`) }))}
        />
      </Field>
      {kind === 'hours' && (
        <Field label={t('step')}>
          <Select
            value={String(form.every)}
            onChange={(next) =>
              onForm({ every: hourSteps.find((step) => String(step) === next) ?? form.every })
            }
            options={hourSteps.map((step) => ({ value: String(step), label: String(step) }))}
          />
        </Field>
      )}
      {kind === 'weekly' && (
        <Field label={t('day')} className="min-w-32">
          <Select
            value={form.day}
            onChange={(day) => onForm({ day })}
            options={weekdays.map((value) => ({ value, label: dayName(value) }))}
          />
        </Field>
      )}
      {(kind === 'daily' || kind === 'weekly') && (
        <Field label={t('at')}>
          <Input
            type="time"
            required
            value={form.at}
            onChange={(event) => onForm({ at: event.target.value })}
          />
        </Field>
      )}
      {kind === 'cron' && (
        <Field label={t('line')} help={t('lineHelp')} className="grow">
          <Input mono required value={form.line} onChange={(event) => onForm({ line: event.target.value })} />
        </Field>
      )}
    </div>
  );
}
