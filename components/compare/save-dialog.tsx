'use client';

import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { Field, Input } from '@/components/ui/input';
import { ErrorNote } from '@/components/ui/states';
import { Switch } from '@/components/ui/switch';
import { useToast } from '@/components/ui/toast';
import type { ComparisonBody } from '@/lib/api/comparisons';
import { comparisonNameMax } from '@/lib/api/limits';
import { scheduleZoneOf } from '@/lib/api/backup-times';
import { useSavedComparisons, useSavedStep } from '@/lib/queries/comparisons';

export interface SaveDialogProps {
  readonly cluster: string;
  readonly comparison: ComparisonBody;
  readonly onClose: () => void;
}

/** Saves a comparison and its rules, optionally with a daily run. Replaces a saved comparison of the same name. */
export function SaveDialog({ cluster, comparison, onClose }: SaveDialogProps) {
  const t = useTranslations('compare.saved');
  const common = useTranslations('common');
  const toast = useToast();
  const step = useSavedStep(cluster);
  const { data } = useSavedComparisons(cluster);
  const [name, setName] = useState('');
  const [isDaily, setDaily] = useState(true);
  const [time, setTime] = useState('06:00');
  const first = useRef<HTMLInputElement>(null);
  const timeZone = scheduleZoneOf(useDisplay().zone);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const id = data?.comparisons.find((one) => one.name === name.trim())?.id ?? null;
    const when = isDaily ? `daily at ${time}` : null;
    step.mutate(
      { step: 'save', id, settings: { ...comparison, name: name.trim(), when, timeZone } },
      {
        onSuccess: () => {
          toast({ tone: 'good', title: t('done', { name: name.trim() }) });
          onClose();
        },
      },
    );
  };
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={t('saveTitle')}
      description={t('saveHelp')}
      initialFocus={first}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button
            type="submit"
            form="save-comparison"
            tone="primary"
            disabled={name.trim() === ''}
            busy={step.isPending}
          >
            {t('confirm')}
          </Button>
        </>
      }
    >
      <form id="save-comparison" onSubmit={submit} className="flex flex-col gap-4">
        {step.error !== null && <ErrorNote error={step.error} />}
        <Field label={t('name')}>
          <Input
            ref={first}
            value={name}
            maxLength={comparisonNameMax}
            onChange={(event) => setName(event.target.value)}
          />
        </Field>
        <Switch checked={isDaily} onChange={setDaily}>
          {t('daily')}
        </Switch>
        {isDaily && (
          <Field label={t('time', { zone: timeZone })}>
            <Input
              type="time"
              required
              className="!w-32"
              value={time}
              onChange={(event) => setTime(event.target.value)}
            />
          </Field>
        )}
      </form>
    </Dialog>
  );
}
