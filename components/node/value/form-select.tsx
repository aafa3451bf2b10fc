'use client';

import dynamic from 'next/dynamic';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Select } from '@/components/ui/select';
import { encodings, type ValueForm } from '@/lib/data/values/decoded-value';
import type { Draft } from './draft';

const ProtobufDialog = dynamic(() => import('./protobuf/protobuf-dialog'), { ssr: false });

export interface FormSelectProps {
  readonly cluster: string;
  readonly draft: Draft;
  /** Null if the form is detected automatically. */
  readonly chosenForm: ValueForm | null;
  /** Whether there are unsaved edits, which changing the form would discard. */
  readonly dirty: boolean;
  readonly onForm: (form: ValueForm | null) => void;
}

/** Selects how to decode the bytes: automatically, with an encoding, as a binary form, or as a protobuf message. */
export function FormSelect({ cluster, draft, chosenForm: chosen, dirty, onForm }: FormSelectProps) {
  const { open, path } = draft;
  const t = useTranslations('node.value');
  const protobuf = useTranslations('protobuf');
  const [dialogOpen, setDialogOpen] = useState(false);
  // Shows the message name without its package.
  const message = open.protobuf?.hint.message.split('.').at(-1);
  const nameOf = (form: ValueForm): string =>
    form === 'schema' && message !== undefined ? message : t(`forms.${form}`);
  const guess = chosen === null && open.form !== null ? nameOf(open.form) : null;
  const forms = [...new Set([...open.otherForms, ...(chosen === null ? [] : [chosen]), ...encodings])];
  return (
    <>
      <Select<ValueForm | 'guess' | 'ask'>
        label={t('form')}
        value={chosen ?? 'guess'}
        disabled={dirty}
        onChange={(form) => (form === 'ask' ? setDialogOpen(true) : onForm(form === 'guess' ? null : form))}
        options={[
          { value: 'guess', label: guess ?? t('guess'), detail: guess === null ? undefined : t('detected') },
          { value: 'ask', label: protobuf('open') },
          ...forms.map((form) => ({ value: form, label: nameOf(form) })),
        ]}
        className="w-32"
      />
      {dialogOpen && (
        <ProtobufDialog
          cluster={cluster}
          path={path}
          bytes={open.inner}
          onClose={() => setDialogOpen(false)}
          onSaved={() => onForm(null)}
        />
      )}
    </>
  );
}
