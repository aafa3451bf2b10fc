'use client';

import type { RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatBytes } from '@/lib/base/format';
import { Field, Input } from '@/components/ui/input';
import { isCount, isInvalidLimit, limitNames, type LimitName, type QuotaForm } from './quota-form';

export interface LimitFieldsProps {
  readonly first: RefObject<HTMLInputElement | null>;
  readonly form: QuotaForm;
  readonly locked: boolean;
  readonly onChange: (name: LimitName, text: string) => void;
}

export function LimitFields({ first, form, locked, onChange }: LimitFieldsProps) {
  const t = useTranslations('quota');
  return (
    <div className="grid grid-cols-2 gap-x-4 gap-y-3">
      {limitNames.map((name) => (
        <Field
          key={name}
          label={t(`limits.${name}`)}
          help={<LimitHelp name={name} text={form[name]} />}
          error={isInvalidLimit(name, form[name]) ? t('faulty') : undefined}
        >
          <Input
            ref={name === 'count' ? first : undefined}
            inputMode="numeric"
            placeholder={t('none')}
            disabled={locked}
            value={form[name]}
            onChange={(event) => onChange(name, event.target.value)}
          />
        </Field>
      ))}
    </div>
  );
}

/** Shows large byte limits in a readable unit. */
function LimitHelp({ name, text }: { readonly name: LimitName; readonly text: string }) {
  const t = useTranslations('quota');
  const { locale } = useDisplay();
  const bytes = Number(text);
  if (isCount(name) || text.trim() === '' || bytes < 1024) return t(name.endsWith('Hard') ? 'hard' : 'soft');
  return formatBytes(bytes, locale);
}
