'use client';

import { useId, useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Field, Input } from '@/components/ui/input';
import { ErrorNote } from '@/components/ui/states';
import { clientAddressMax, labelLengthMax } from '@/lib/api/member-facts/client-limits';
import { formatIpRange, parseIpRange } from '@/lib/base/ip-range';
import { useClientLabels, useSetClientLabel } from '@/lib/queries/client-details';

/** A draft without a label is a new one, whose range can still be changed. */
export interface LabelDraft {
  readonly range: string;
  readonly label: string | null;
}

interface LabelDialogProps {
  readonly cluster: string;
  readonly draft: LabelDraft;
  readonly onClose: () => void;
}

export function LabelDialog({ cluster, draft, onClose }: LabelDialogProps) {
  const t = useTranslations('clients.labels');
  const common = useTranslations('common');
  const form = useId();
  const [label, setLabel] = useState(draft.label ?? '');
  const [range, setRange] = useState(draft.range);
  const [isSubmitted, setSubmitted] = useState(false);
  const save = useSetClientLabel(cluster);
  const labels = useClientLabels(cluster).data?.labels;
  const isNew = draft.label === null;
  const parsed = parseIpRange(range);
  const canonical = parsed === null ? null : formatIpRange(parsed);
  const replaced = isNew && save.isIdle ? labels?.find((one) => one.range === canonical) : undefined;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setSubmitted(true);
    if (canonical !== null && label.trim() !== '')
      save.mutate({ range: canonical, label }, { onSuccess: onClose });
  };
  return (
    <Dialog
      open
      size="small"
      onOpenChange={(open) => !open && onClose()}
      title={t(isNew ? 'add' : 'edit')}
      description={t('about')}
      footer={
        <>
          {!isNew && (
            <Button
              className="mr-auto"
              disabled={save.isPending}
              onClick={() => save.mutate({ range, label: null }, { onSuccess: onClose })}
            >
              {t('delete')}
            </Button>
          )}
          <Button onClick={onClose}>{common('cancel')}</Button>
          <Button type="submit" form={form} tone="primary" busy={save.isPending}>
            {common('save')}
          </Button>
        </>
      }
    >
      <form id={form} onSubmit={submit} className="flex flex-col gap-3">
        <Field label={t('label')} error={isSubmitted && label.trim() === '' ? t('labelMissing') : null}>
          <Input
            maxLength={labelLengthMax}
            placeholder={t('example')}
            value={label}
            onChange={(event) => setLabel(event.target.value)}
          />
        </Field>
        <Field
          label={t('range')}
          help={replaced === undefined ? t('rangeHelp') : t('replaces', { label: replaced.label })}
          error={isSubmitted && canonical === null ? t('rangeInvalid') : null}
        >
          <Input
            mono
            readOnly={!isNew}
            maxLength={clientAddressMax}
            value={range}
            onChange={(event) => setRange(event.target.value)}
          />
        </Field>
        {save.error !== null && <ErrorNote error={save.error} />}
      </form>
    </Dialog>
  );
}
