'use client';

import { useRef, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Field, Input } from '@/components/ui/input';
import { useReadablePath } from '@/components/ui/readable-path';
import { Segmented } from '@/components/ui/segmented';
import { Select } from '@/components/ui/select';
import type { JobRequest } from '@/lib/api/jobs';
import { cleanupDaysMax } from '@/lib/api/limits';

export interface CleanupDialogProps {
  readonly path: string;
  readonly days?: number;
  readonly onClose: () => void;
  readonly onPlan: (request: JobRequest) => void;
}

/** Selects the children of a znode to delete: the old ones, or all. */
export function CleanupDialog({ path, days = 30, onClose, onPlan }: CleanupDialogProps) {
  const t = useTranslations('jobs.cleanup');
  const readable = useReadablePath();
  const jobs = useTranslations('jobs');
  const common = useTranslations('common');
  const [scope, setScope] = useState<'old' | 'all'>('old');
  const [typed, setTyped] = useState(String(days));
  const [ageOf, setAgeOf] = useState<'subtree' | 'creation'>('subtree');
  const input = useRef<HTMLInputElement>(null);
  const olderThanDays = Number(typed);
  const isInvalid = scope === 'old' && !(olderThanDays > 0 && olderThanDays <= cleanupDaysMax);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!isInvalid)
      onPlan({ kind: 'deleteChildren', path, ...(scope === 'old' && { olderThanDays, ageOf }) });
  };
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={<span className="wrap-anywhere">{t('title', { path: readable(path) })}</span>}
      initialFocus={input}
      footer={
        <>
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form="cleanup" tone="primary" disabled={isInvalid}>
            {jobs('review')}
          </Button>
        </>
      }
    >
      <form id="cleanup" onSubmit={submit} className="flex flex-col gap-4">
        <Segmented
          label={t('scope')}
          value={scope}
          onChange={setScope}
          options={[
            { value: 'old', label: t('old') },
            { value: 'all', label: t('all') },
          ]}
          className="self-start"
        />
        {scope === 'old' && (
          <>
            <Field label={t('days')} error={isInvalid ? t('daysWrong', { max: cleanupDaysMax }) : undefined}>
              <Input
                ref={input}
                inputMode="decimal"
                value={typed}
                onChange={(event) => setTyped(event.target.value)}
              />
            </Field>
            <Field label={t('ageOf')} help={t(`ageHelp.${ageOf}`)}>
              <Select
                value={ageOf}
                onChange={setAgeOf}
                options={(['subtree', 'creation'] as const).map((value) => ({
                  value,
                  label: t(`ages.${value}`),
                }))}
              />
            </Field>
          </>
        )}
        <p className="text-xs text-ink-3">{t(`notes.${scope}`)}</p>
      </form>
    </Dialog>
  );
}
