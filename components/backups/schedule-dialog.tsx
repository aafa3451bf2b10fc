'use client';

import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Field, Input, Textarea } from '@/components/ui/input';
import { Select } from '@/components/ui/select';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import { excludeMax } from '@/lib/api/backup-exclusions';
import type { BackupSchedule, BackupsResponse } from '@/lib/api/backups';
import { backupKeepMax, backupNameMax, backupPathsMax } from '@/lib/api/limits';
import { useBackupStep } from '@/lib/queries/backups';
import { scheduleFormErrorsOf, pathsOf, settingsOf, suggestedName, type ScheduleForm } from './schedule-form';
import { TimesFields } from './times-fields';

type Locations = Pick<BackupsResponse, 'folders' | 'destinations'>;

export interface ScheduleDialogProps {
  readonly cluster: string;
  /** Null when creating a schedule. */
  readonly schedule: BackupSchedule | null;
  /** The form's first values. */
  readonly initial: ScheduleForm;
  readonly locations: Locations;
  readonly onClose: () => void;
}

export function ScheduleDialog({ cluster, schedule, initial, locations, onClose }: ScheduleDialogProps) {
  const t = useTranslations('backups.form');
  const common = useTranslations('common');
  const toast = useToast();
  const step = useBackupStep(cluster);
  const wholeTree = useTranslations('backups')('wholeTree');
  const [form, setForm] = useState(initial);
  const change = (fields: Partial<ScheduleForm>): void =>
    setForm((now) => {
      const isSuggested = schedule === null && now.name === suggestedName(now.paths, wholeTree);
      const name = isSuggested ? suggestedName(fields.paths ?? now.paths, wholeTree) : now.name;
      return { ...now, name, ...fields };
    });
  const first = useRef<HTMLInputElement>(null);
  const errors = scheduleFormErrorsOf(form);
  const ready =
    errors.path === null &&
    !errors.tooManyPaths &&
    errors.exclude === null &&
    !errors.keep &&
    pathsOf(form).length > 0 &&
    !errors.timeZone &&
    form.name.trim() !== '';
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!ready) return;
    const settings = settingsOf(form);
    step.mutate(
      schedule === null ? { step: 'add', settings } : { step: 'change', id: schedule.id, settings },
      {
        onSuccess: () => {
          toast({ tone: 'good', title: t('saved', { name: settings.name }) });
          onClose();
        },
      },
    );
  };
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={schedule === null ? t('newTitle') : t('editTitle', { name: schedule.name })}
      description={schedule === null ? t('description') : undefined}
      initialFocus={first}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form="backup-schedule" tone="primary" disabled={!ready} busy={step.isPending}>
            {schedule === null ? t('create') : common('save')}
          </Button>
        </>
      }
    >
      <form id="backup-schedule" onSubmit={submit} className="flex flex-col gap-4">
        {step.error !== null && <ErrorNote error={step.error} />}
        <ScheduleFields
          form={form}
          onForm={change}
          isNew={schedule === null}
          locations={locations}
          first={first}
        />
      </form>
    </Dialog>
  );
}

interface ScheduleFieldsProps {
  readonly form: ScheduleForm;
  readonly onForm: (change: Partial<ScheduleForm>) => void;
  readonly isNew: boolean;
  readonly locations: Locations;
  readonly first: React.RefObject<HTMLInputElement | null>;
}

function ScheduleFields({ form, onForm, isNew, locations, first }: ScheduleFieldsProps) {
  const t = useTranslations('backups.form');
  const errors = scheduleFormErrorsOf(form);
  const pathsError =
    errors.path !== null
      ? t('pathsWrong', { path: errors.path })
      : errors.tooManyPaths
        ? t('pathsMany', { max: String(backupPathsMax) })
        : undefined;
  return (
    <>
      {isNew && (
        <Field label={t('name')}>
          <Input
            ref={first}
            value={form.name}
            maxLength={backupNameMax}
            onChange={(event) => onForm({ name: event.target.value })}
          />
        </Field>
      )}
      <Field label={t('paths')} help={t('pathsHelp')} error={pathsError}>
        <Textarea
          mono
          rows={Math.min(6, Math.max(2, form.paths.split('\n').length))}
          value={form.paths}
          onChange={(event) => onForm({ paths: event.target.value })}
        />
      </Field>
      <Field
        label={t('exclude')}
        help={t('excludeHelp')}
        error={
          errors.exclude === null
            ? undefined
            : t(`excludeWrong.${errors.exclude.kind}`, {
                pattern: errors.exclude.pattern,
                max: String(excludeMax),
              })
        }
      >
        <Textarea
          mono
          rows={Math.min(6, form.exclude.split('\n').length)}
          value={form.exclude}
          onChange={(event) => onForm({ exclude: event.target.value })}
        />
      </Field>
      <TimesFields form={form} onForm={onForm} />
      {form.kind !== 'manual' && (
        <Field label={t('zone')} error={errors.timeZone ? t('zoneWrong') : undefined}>
          <Input value={form.timeZone} onChange={(event) => onForm({ timeZone: event.target.value })} />
        </Field>
      )}
      <LocationField form={form} onForm={onForm} locations={locations} />
      <Field
        label={t('keep')}
        error={errors.keep ? t('keepWrong', { max: String(backupKeepMax) }) : undefined}
      >
        <Input
          type="number"
          min={1}
          max={backupKeepMax}
          className="!w-28"
          value={form.keep}
          onChange={(event) => onForm({ keep: event.target.value })}
        />
      </Field>
    </>
  );
}

/** No absolute path starts with this. */
const destinationMark = 'destination:';

function LocationField({
  form,
  onForm,
  locations,
}: Pick<ScheduleFieldsProps, 'form' | 'onForm' | 'locations'>) {
  const t = useTranslations('backups.form');
  const { folders, destinations } = locations;
  const choose = (value: string): void =>
    onForm(
      value.startsWith(destinationMark)
        ? { destination: value.slice(destinationMark.length) }
        : { folder: value, destination: undefined },
    );
  return (
    <Field label={t('folder')} help={t('folderHelp')}>
      <Select
        mono
        value={form.destination === undefined ? form.folder : `${destinationMark}${form.destination}`}
        onChange={choose}
        options={[
          ...folders.map((folder) => ({ value: folder, label: folder })),
          ...destinations.map(({ name, folder }) => ({
            value: `${destinationMark}${name}`,
            label: `${name} (${folder})`,
          })),
        ]}
      />
    </Field>
  );
}
