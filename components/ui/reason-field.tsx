'use client';

import { useTranslations } from 'use-intl';
import { reasonLengthMax } from '@/lib/api/reason';
import { Field, Input } from './input';

export interface ReasonFieldProps {
  /** Whether the cluster requires a reason. */
  readonly required: boolean;
  readonly value: string;
  readonly onChange: (reason: string) => void;
}

export function ReasonField({ required, value, onChange }: ReasonFieldProps) {
  const t = useTranslations('common');
  return (
    <Field label={t(required ? 'reason' : 'reasonOptional')} help={required ? t('reasonHelp') : undefined}>
      <Input
        data-reason
        required={required}
        maxLength={reasonLengthMax}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
    </Field>
  );
}

export function reasonMissing(required: boolean, reason: string): boolean {
  return required && reason.trim() === '';
}
