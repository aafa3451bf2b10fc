'use client';

import { useTranslations } from 'use-intl';
import { Field, Input } from './input';

interface TypedFieldProps {
  /** From `textToType`. Null shows nothing. */
  readonly expected: string | null;
  readonly value: string;
  readonly onChange: (typed: string) => void;
  readonly help?: string | undefined;
}

/** The field in which the user types a short text to confirm a risky plan. */
export function TypedField({ expected, value, onChange, help }: TypedFieldProps) {
  const t = useTranslations('jobs');
  if (expected === null) return null;
  return (
    <Field label={t('confirmLabel', { name: expected })} help={help}>
      <Input data-typed mono value={value} onChange={(event) => onChange(event.target.value)} />
    </Field>
  );
}
