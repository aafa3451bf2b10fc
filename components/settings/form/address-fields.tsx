'use client';

import type { ClipboardEvent } from 'react';
import { useTranslations } from 'use-intl';
import { formatConnectionString, parseConnectionString } from '@/lib/base/connection-string';
import { labelLengthMax } from './draft';
import { TextField, type FieldsProps } from './fields';
import type { FieldsState } from './use-cluster-form';

/** The field would join the lines of a pasted list, and then it could not be parsed. */
export function pasteLines(form: FieldsState, event: ClipboardEvent): void {
  const text = event.clipboardData.getData('text').trim();
  const connection = parseConnectionString(text, { isPasted: true });
  if (!text.includes('\n') || typeof connection === 'string') return;
  event.preventDefault();
  form.change({ connect: formatConnectionString(connection) });
}

export function AllowedHosts({ hosts }: { readonly hosts: readonly string[] }) {
  const t = useTranslations('settings.form');
  return <span className="line-clamp-3 wrap-anywhere">{t('allowedHosts', { hosts: hosts.join(', ') })}</span>;
}

export function NameField({ form }: FieldsProps) {
  const t = useTranslations('settings.form');
  return (
    <TextField
      form={form}
      name="label"
      label={t('name')}
      maxLength={labelLengthMax}
      placeholder={form.defaultLabel ?? t('optional')}
    />
  );
}
