'use client';

import { useRef, useState, type FormEvent, type RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Dialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { Field, Input } from '@/components/ui/input';
import { Select } from '@/components/ui/select';
import { ErrorNote } from '@/components/ui/states';
import type { Check, CheckView } from '@/lib/api/checks';
import { checkNameMax } from '@/lib/api/check-grammar';
import { useCheckChange, useCheckPreview } from '@/lib/queries/checks';
import { useCluster } from '@/lib/queries/clusters';
import {
  type CheckForm,
  checkOf,
  invalidCheckFieldsOf,
  checkFormOf,
  type CheckTextField,
} from './check-form';
import { CheckResultSummary } from './result';

interface CheckDialogProps {
  readonly cluster: string;
  /** Null when creating a check. */
  readonly edited: CheckView | null;
  /** The fields that a new check begins with. */
  readonly initial: Partial<CheckForm>;
  readonly onClose: () => void;
}

/** Creates or edits a check, and previews its current result. */
export function CheckDialog({ cluster, edited, initial, onClose }: CheckDialogProps) {
  const t = useTranslations('checks.form');
  const common = useTranslations('common');
  const view = useCluster(cluster);
  const label = view?.label ?? cluster;
  const change = useCheckChange(cluster);
  const first = useRef<HTMLInputElement>(null);
  const [form, setForm] = useState(() =>
    edited === null ? { ...checkFormOf(null), ...initial } : checkFormOf(edited.check),
  );
  const check = checkOf(form, edited?.check ?? null);
  const faults = invalidCheckFieldsOf(check);
  const canRun = faults.length === 0 && check.path !== '';
  const ready = canRun && check.name !== '';
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (ready) change.mutate({ id: edited?.id, check }, { onSuccess: onClose });
  };
  return (
    <Dialog
      open
      size="large"
      cluster={view}
      onOpenChange={(open) => !open && onClose()}
      title={t(edited === null ? 'newTitle' : 'editTitle', { cluster: label })}
      description={t('description')}
      initialFocus={first}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form="check" tone="primary" disabled={!ready} busy={change.isPending}>
            {t('save')}
          </Button>
        </>
      }
    >
      <form id="check" onSubmit={submit} className="flex flex-col gap-3">
        {change.error !== null && <ErrorNote error={change.error} />}
        <Fields
          form={form}
          faults={faults}
          first={first}
          onForm={(part) => setForm((now) => ({ ...now, ...part }))}
        />
        <Preview cluster={cluster} check={canRun ? check : null} />
      </form>
    </Dialog>
  );
}

interface FieldsProps {
  readonly form: CheckForm;
  readonly faults: readonly CheckTextField[];
  readonly first: RefObject<HTMLInputElement | null>;
  readonly onForm: (part: Partial<CheckForm>) => void;
}

const examples: Partial<Record<CheckTextField, string>> = {
  path: '/app/*/leader',
  children: '3, >=3, 2..5',
  ageBelow: '90s, 5m, 2h',
  json: '$.state',
  sameAs: 'staging:/app',
};

function Fields({ form, faults, first, onForm }: FieldsProps) {
  const t = useTranslations('checks');
  const text = (field: CheckTextField, className?: string) => {
    const example = examples[field];
    const help = example && t('form.example', { example });
    return (
      <Field
        label={t(`fields.${field}`)}
        help={help}
        error={faults.includes(field) ? help : undefined}
        className={className}
      >
        <Input
          {...(field === 'name' ? { ref: first, maxLength: checkNameMax } : { mono: true })}
          value={form[field]}
          onChange={(event) => onForm({ [field]: event.target.value })}
        />
      </Field>
    );
  };
  return (
    <div className="grid grid-cols-2 gap-3 sm:grid-cols-4">
      {text('name', 'sm:col-span-3')}
      <Field label={t('fields.severity')}>
        <Select
          value={form.severity}
          onChange={(severity) => onForm({ severity })}
          options={(['note', 'warn', 'danger'] as const).map((value) => ({
            value,
            label: t(`severities.${value}`),
          }))}
        />
      </Field>
      {text('path', 'col-span-2 sm:col-span-3')}
      <Field label={t('fields.exists')} className="max-sm:col-span-2">
        <Select
          value={form.exists ? 'exists' : 'absent'}
          onChange={(value) => onForm({ exists: value === 'exists' })}
          options={(['exists', 'absent'] as const).map((value) => ({ value, label: t(value) }))}
        />
      </Field>
      {form.exists && (
        <>
          {text('children')}
          {text('ageBelow')}
          {text('sameAs', 'col-span-2')}
          {text('json')}
          {text('is')}
          {text('isNot')}
          {text('contains')}
          <Field label={t('fields.everyoneCan')} className="col-span-2">
            <Select
              value={form.everyoneCan}
              onChange={(everyoneCan) => onForm({ everyoneCan })}
              options={(['any', 'read', 'nothing'] as const).map((value) => ({
                value,
                label: t(`everyoneCan.${value}`),
              }))}
            />
          </Field>
        </>
      )}
    </div>
  );
}

const backgrounds = { passing: 'bg-good-soft', failing: 'bg-danger-soft', unread: 'bg-warn-soft' } as const;

function Preview({ cluster, check }: { readonly cluster: string; readonly check: Check | null }) {
  const t = useTranslations('checks.form');
  const { data, error } = useCheckPreview(cluster, check, useDisplay().locale);
  if (error !== null) return <ErrorNote error={error} />;
  return (
    <div
      role="status"
      className={cx('min-h-24 rounded-base px-3 py-2', data ? backgrounds[data.state] : 'bg-sunken')}
    >
      <p className="text-xs font-medium text-ink-2">
        {t('preview')}
        {data && ` · ${t('reads', { count: data.reads })}`}
      </p>
      {data ? (
        <CheckResultSummary isPreview cluster={cluster} result={data} />
      ) : (
        <p className="text-ink-2">{t(check === null ? 'incomplete' : 'reading')}</p>
      )}
    </div>
  );
}
