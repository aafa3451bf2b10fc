'use client';

import { useTranslations } from 'use-intl';
import { reasonLengthMax } from '@/lib/api/reason';
import { Field, Input } from './input';

export interface ReasonFieldProps {
  /** Whether the cluster requires a reason. If not, the field is hidden. */
  readonly required: boolean;
  readonly value: string;
  readonly onChange: (reason: string) => void;
}

export function ReasonField({ required, value, onChange }: ReasonFieldProps) {
  const t = useTranslations('common');
  if (!required) return null;
  return (
    <Field label={t('reason')} help={t('reasonHelp')}>
      <Input
        required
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
