'use client';

import { Check, Plus, X } from 'lucide-react';
import { useId } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { Input } from '@/components/ui/input';
import { Segmented } from '@/components/ui/segmented';
import { Switch } from '@/components/ui/switch';
import type { ManagedCluster } from '@/lib/api/managed-clusters';
import { memberUrls, tuningFields } from './draft';
import { Section, TextField, twoColumns, useFieldError, type FieldsProps } from './fields';

const colors: readonly ManagedCluster['color'][] = [
  'blue',
  'teal',
  'violet',
  'pink',
  'orange',
  'red',
  'grey',
];
const flags = ['production', 'readOnly', 'requireReason'] as const;
const tuning = ['sessionTimeoutMs', 'juteMaxBuffer', 'adminServer', 'metricsProvider'] as const;
const examples = { sessionTimeoutMs: '30000', juteMaxBuffer: '1048575', ...memberUrls };
const legendClass = 'mb-1 text-xs font-medium text-ink-2';

/** The settings that a new cluster can do without. */
export function DetailFields({ form }: FieldsProps) {
  const t = useTranslations('settings.form');
  const { draft, errors, isNew, change } = form;
  return (
    <>
      <Section title={t('details')} startsOpen={!isNew} hasError={'labels' in errors}>
        <ColorField form={form} />
        <LabelsField form={form} />
        <div className="flex flex-col">
          {flags.map((flag) => (
            <div key={flag} className="flex flex-wrap items-center gap-x-3">
              <Switch checked={draft[flag]} onChange={(isOn) => change({ [flag]: isOn })}>
                {t(`flags.${flag}`)}
              </Switch>
              <span className="text-xs text-ink-3">{t(`flags.${flag}Help`)}</span>
            </div>
          ))}
        </div>
      </Section>
      <ProbeFields form={form} />
      <TuningFields form={form} />
      <Section
        title={t('advanced.title')}
        startsOpen={tuning.some((name) => draft[name] !== '')}
        hasError={['id', ...tuning].some((name) => name in errors)}
      >
        <TextField
          form={form}
          mono
          name="id"
          label={t('advanced.id')}
          help={t(isNew ? 'advanced.idHelp' : 'advanced.idFixed')}
          disabled={!isNew}
        />
        <div className={twoColumns}>
          {tuning.map((name) => (
            <TextField
              key={name}
              form={form}
              mono
              name={name}
              label={t(`advanced.${name}`)}
              placeholder={examples[name]}
            />
          ))}
        </div>
      </Section>
    </>
  );
}

function ProbeFields({ form: { draft, isNew, change } }: FieldsProps) {
  const t = useTranslations('settings.form.probes');
  const readsHelp = useId();
  const writesHelp = useId();
  const refusal = draft.readOnly ? 'readOnly' : draft.latencyProbe ? null : 'needsLatencyProbe';
  const helpClass = 'pl-9 text-xs text-ink-3';
  return (
    <Section title={t('title')} startsOpen={!isNew} hasError={false}>
      <div>
        <Switch
          checked={draft.latencyProbe}
          describedBy={readsHelp}
          onChange={(latencyProbe) => change({ latencyProbe })}
        >
          {t('latencyProbe')}
        </Switch>
        <p id={readsHelp} className={helpClass}>
          {t('latencyProbeHelp')}
        </p>
      </div>
      <div>
        <Switch
          checked={draft.writeProbe && refusal === null}
          disabled={refusal !== null}
          describedBy={writesHelp}
          onChange={(writeProbe) => change({ writeProbe })}
        >
          {t('writeProbe')}
        </Switch>
        <p id={writesHelp} className={helpClass}>
          {t(refusal ?? 'writeProbeHelp')}
        </p>
      </div>
    </Section>
  );
}

const tuningDefaults = {
  days: '30',
  bytes: '2048',
  restoreHours: '24',
  restoreBytes: '1024',
  memberCriticalAfterSeconds: '300',
};

function TuningFields({ form }: FieldsProps) {
  const t = useTranslations('settings.form.tuning');
  const { draft, errors, change } = form;
  return (
    <Section
      title={t('title')}
      startsOpen={draft.recorder !== 'page' || tuningFields.some(([name]) => draft[name] !== '')}
      hasError={tuningFields.some(([name]) => name in errors)}
    >
      <div className="flex flex-col items-start gap-1">
        <span className="text-xs font-medium text-ink-2">{t('recorder')}</span>
        <Segmented
          label={t('recorder')}
          value={draft.recorder}
          options={(['page', 'on', 'off'] as const).map((value) => ({ value, label: t(value) }))}
          onChange={(recorder) => change({ recorder })}
        />
        {draft.recorder === 'off' && <p className="text-xs text-ink-3">{t('offHelp')}</p>}
      </div>
      <div className={twoColumns}>
        {tuningFields.map(([name, key]) => (
          <TextField
            key={name}
            form={form}
            mono
            name={name}
            label={t(key)}
            placeholder={tuningDefaults[key]}
          />
        ))}
      </div>
    </Section>
  );
}

function ColorField({ form }: FieldsProps) {
  const t = useTranslations('settings.form');
  const name = useId();
  return (
    <fieldset>
      <legend className={legendClass}>{t('color')}</legend>
      <div className="flex gap-2">
        {colors.map((color) => (
          <span key={color} className="relative flex">
            <input
              type="radio"
              name={name}
              aria-label={t(`colors.${color}`)}
              title={t(`colors.${color}`)}
              data-cluster-color={color}
              checked={form.draft.color === color}
              onChange={() => form.change({ color })}
              className="size-6 cursor-pointer appearance-none !rounded-full bg-cluster"
            />
            {form.draft.color === color && (
              <Check
                aria-hidden
                size={14}
                className="pointer-events-none absolute inset-0 m-auto text-surface"
              />
            )}
          </span>
        ))}
      </div>
    </fieldset>
  );
}

function LabelsField({ form }: FieldsProps) {
  const t = useTranslations('settings.form.labels');
  const errorText = useFieldError();
  const errorId = useId();
  const { labels } = form.draft;
  const error = form.errors['labels'];
  const set = (index: number, label: readonly [string, string]): void =>
    form.change({ labels: labels.map((one, at) => (at === index ? label : one)) });
  return (
    <fieldset className="min-w-0">
      <legend className={legendClass}>{t('title')}</legend>
      <div className="flex flex-col items-start gap-1.5">
        {labels.map(([name, value], index) => (
          <div key={index} className="flex w-full items-center gap-1.5">
            <Input
              aria-label={t('name', { row: index + 1 })}
              aria-invalid={error !== undefined || undefined}
              aria-describedby={error && errorId}
              autoCapitalize="none"
              autoFocus={name === '' && value === ''}
              placeholder="env"
              value={name}
              onChange={(event) => set(index, [event.target.value, value])}
            />
            <span aria-hidden>=</span>
            <Input
              aria-label={t('value', { row: index + 1 })}
              autoCapitalize="none"
              placeholder="staging"
              value={value}
              onChange={(event) => set(index, [name, event.target.value])}
            />
            <IconButton
              icon={X}
              label={t('remove', { row: index + 1 })}
              onClick={() => form.change({ labels: labels.filter((_, at) => at !== index) })}
            />
          </div>
        ))}
        {error !== undefined && (
          <p id={errorId} className="text-xs text-danger-text">
            {errorText(error)}
          </p>
        )}
        <Button icon={Plus} onClick={() => form.change({ labels: [...labels, ['', '']] })}>
          {t('add')}
        </Button>
      </div>
    </fieldset>
  );
}
