'use client';

import { Download } from 'lucide-react';
import { useEffect, useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { Field, Input } from '@/components/ui/input';
import { Segmented } from '@/components/ui/segmented';
import { ErrorNote } from '@/components/ui/states';
import { TimeField } from '@/components/ui/time-field';
import { isApiError } from '@/lib/api/errors';
import type { RecoverySpan } from '@/lib/api/recovery-span';
import { formatAbsolute, formatBytes } from '@/lib/base/format';
import { useDownloads } from '@/lib/queries/download';
import { buildFileUrl, useRecoveryBuild } from '@/lib/queries/recovery-span';
import { idsMismatch, idsOf, pointOf, recoveryFormOf, type RecoveryForm } from './recovery-form';
import { BuildFailure, BuildReport } from './recovery-report';

export interface RecoveryDialogProps {
  readonly cluster: string;
  readonly view: RecoverySpan;
  readonly initial: string;
  readonly near: number | null;
  readonly onClose: () => void;
}

/** Builds the members' data folders for a point in time, shows what would be lost, and offers them as a download. */
export function RecoveryDialog({ cluster, view, initial, near, onClose }: RecoveryDialogProps) {
  const t = useTranslations('restore.dialog');
  const common = useTranslations('common');
  const { locale } = useDisplay();
  const [form, setForm] = useState(() => recoveryFormOf(view, initial, near));
  const { build, error, isStarting, start, reset, keep } = useRecoveryBuild(cluster);
  const downloads = useDownloads();
  const point = pointOf(form, view.spans);
  const ids = idsOf(form);
  const isGone = isApiError(error, 'UNKNOWN_JOB');
  const isBuilding = isStarting || (!isGone && (build?.state === 'loading' || build?.state === 'writing'));
  const file = isGone ? null : (build?.file ?? null);
  const body = useRef<HTMLFormElement>(null);
  const download = useRef<HTMLAnchorElement>(null);
  const isReady = file !== null;
  useEffect(() => {
    if (isReady && document.activeElement === body.current) download.current?.focus();
  }, [isReady]);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (typeof point === 'string' || ids === null || isBuilding || file !== null) return;
    // The button and the fields are about to be disabled, which would drop the focus.
    body.current?.focus();
    reset();
    start({ ...point, ids });
  };
  const link = build && file && downloads.linkTo(buildFileUrl(cluster, build.id));
  return (
    <Dialog
      open
      size="large"
      onOpenChange={(open) => !open && onClose()}
      title={t('title')}
      description={t('description')}
      footer={
        <>
          <Button onClick={onClose}>{common(link ? 'close' : 'cancel')}</Button>
          {link ? (
            <a {...link} ref={download} onClickCapture={keep} className={buttonClass('primary')}>
              <Download aria-hidden size={14} />
              {t('download', { size: formatBytes(file.bytes, locale) })}
            </a>
          ) : (
            <Button
              type="submit"
              form="recovery-build"
              tone="primary"
              disabled={typeof point === 'string' || ids === null}
              busy={isBuilding}
            >
              {t('build')}
            </Button>
          )}
        </>
      }
    >
      <form
        id="recovery-build"
        onSubmit={submit}
        noValidate
        ref={body}
        tabIndex={-1}
        className="flex flex-col gap-4 outline-none"
      >
        <fieldset disabled={isStarting} className="flex min-w-0 flex-col gap-3">
          <PointFields
            form={form}
            view={view}
            onForm={(change) => {
              reset();
              setForm({ ...form, ...change });
            }}
          />
        </fieldset>
        {isApiError(error, 'TOO_MANY') || isGone ? (
          <BuildFailure kind={isGone ? 'expired' : 'busy'} />
        ) : (
          (error ?? downloads.error) !== null && <ErrorNote error={error ?? downloads.error} />
        )}
        {build !== null && !isGone && <BuildReport cluster={cluster} build={build} />}
      </form>
    </Dialog>
  );
}

interface PointFieldsProps {
  readonly form: RecoveryForm;
  readonly view: RecoverySpan;
  readonly onForm: (change: Partial<RecoveryForm>) => void;
}

function PointFields({ form, view: { spans, serverIds }, onForm }: PointFieldsProps) {
  const t = useTranslations('restore.dialog');
  const { locale, zone } = useDisplay();
  const point = pointOf(form, spans);
  const ranges = spans
    .slice(-5)
    .map(({ from, to }) =>
      [from, to]
        .map(({ at, zxid }) => (form.by === 'zxid' ? zxid : formatAbsolute(at, locale, zone)))
        .join(' – '),
    );
  return (
    <>
      <Segmented
        label={t('by')}
        value={form.by}
        onChange={(by) => onForm({ by })}
        options={(['time', 'zxid'] as const).map((value) => ({ value, label: t(`bys.${value}`) }))}
        className="self-start"
      />
      <div className="grid gap-3 sm:grid-cols-2">
        {form.by === 'time' ? (
          <TimeField label={t('time')} value={form.time} onChange={(time) => onForm({ time })} />
        ) : (
          <Field label={t('zxid')}>
            <Input
              mono
              value={form.zxid}
              onChange={({ target }) => onForm({ zxid: target.value, near: null })}
            />
          </Field>
        )}
        <Field
          label={t('ids')}
          help={t(serverIds === null ? 'idsUnknown' : 'idsHelp')}
          error={form.ids !== '' && idsOf(form) === null ? t('idsWrong') : undefined}
        >
          <Input mono value={form.ids} onChange={({ target }) => onForm({ ids: target.value })} />
        </Field>
      </div>
      {idsMismatch(idsOf(form), serverIds).map(({ kind, ids }) => (
        <p key={kind} role="status" className="wrap-anywhere text-warn-text">
          {t(kind, { count: ids.length, ids: ids.join(', ') })}
        </p>
      ))}
      {typeof point === 'string' && (
        <div role="alert" className="text-danger-text">
          <p>{t(point === 'invalid' ? `invalid.${form.by}` : point)}</p>
          {point === 'outside' && (
            <ul className="tnum text-xs">
              {ranges.map((range, index) => (
                <li key={index}>{range}</li>
              ))}
            </ul>
          )}
        </div>
      )}
    </>
  );
}
