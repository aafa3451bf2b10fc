'use client';

import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { Field, Input } from '@/components/ui/input';
import { ErrorNote } from '@/components/ui/states';
import { restoreLimits } from '@/lib/api/limits';
import type { RecoverySpan } from '@/lib/api/recovery-span';
import { formatBytes } from '@/lib/base/format';
import { useSetRetention } from '@/lib/queries/recovery-span';

const mebibyte = 1_048_576;
/** More is usually a size in bytes, typed by mistake. The configuration file allows it. */
const bytesMax = mebibyte * mebibyte;
/** The recorder keeps about this many snapshots for the whole time. */
const snapshotsKept = 6;

export interface RetentionDialogProps {
  readonly cluster: string;
  readonly view: RecoverySpan;
  readonly onClose: () => void;
}

const isWithin = (value: number, min: number, max: number): boolean =>
  Number.isInteger(value) && value >= min && value <= max;

export function RetentionDialog({ cluster, view: { retention, disk }, onClose }: RetentionDialogProps) {
  const t = useTranslations('restore.retention');
  const common = useTranslations('common');
  const { locale } = useDisplay();
  const save = useSetRetention(cluster);
  const [form, setForm] = useState({
    hours: String(retention.hours),
    size: String(Math.round(retention.bytes / mebibyte)),
  });
  const hours = Number(form.hours);
  const bytes = Number(form.size) * mebibyte;
  const { hoursMax, bytesMin } = restoreLimits;
  const errors = {
    hours: isWithin(hours, 1, hoursMax) ? undefined : t('hoursWrong', { max: hoursMax }),
    size:
      retention.isConfigured || isWithin(bytes, bytesMin, bytesMax)
        ? undefined
        : t('sizeWrong', { min: bytesMin / mebibyte, max: bytesMax / mebibyte }),
  };
  const isValid = errors.hours === undefined && errors.size === undefined;
  const needed =
    disk.logBytesPerHour === null ? null : disk.logBytesPerHour * hours + disk.snapshotBytes * snapshotsKept;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (isValid && !retention.isConfigured) save.mutate({ hours, bytes }, { onSuccess: onClose });
  };
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={t('title')}
      description={t('description')}
      footer={
        <>
          <Button onClick={onClose}>{common(retention.isConfigured ? 'close' : 'cancel')}</Button>
          {!retention.isConfigured && (
            <Button
              type="submit"
              form="recorder-retention"
              tone="primary"
              disabled={!isValid}
              busy={save.isPending}
            >
              {common('save')}
            </Button>
          )}
        </>
      }
    >
      <form id="recorder-retention" onSubmit={submit} noValidate className="flex flex-col gap-3">
        {save.error !== null && <ErrorNote error={save.error} />}
        <div className="grid grid-cols-2 gap-3">
          {(['hours', 'size'] as const).map((name) => (
            <Field key={name} label={t(name)} error={errors[name]}>
              <Input
                type="number"
                readOnly={retention.isConfigured}
                value={form[name]}
                onChange={({ target }) => setForm({ ...form, [name]: target.value })}
              />
            </Field>
          ))}
        </div>
        <p role="status" className="tnum">
          {t('used', {
            bytes: formatBytes(disk.bytes, locale),
            snapshot: formatBytes(disk.snapshotBytes, locale),
          })}{' '}
          {isValid && needed !== null && t('estimate', { hours, bytes: formatBytes(needed, locale) })}{' '}
          {isValid && needed !== null && needed > bytes && (
            <span className="text-warn-text">{t('tooSmall')}</span>
          )}
        </p>
        {isValid && (hours < retention.hours || bytes < disk.bytes) && !retention.isConfigured && (
          <p className="text-warn-text">{t('shortens')}</p>
        )}
        <p className="text-ink-2">
          {t(retention.isConfigured ? 'configured' : 'always')} {t('diskFull')}
        </p>
      </form>
    </Dialog>
  );
}
