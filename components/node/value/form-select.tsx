'use client';

import dynamic from 'next/dynamic';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Select } from '@/components/ui/select';
import { encodings, type Form } from '@/lib/data/values/reading';
import type { Draft } from './draft';

const ProtobufDialog = dynamic(() => import('./protobuf/protobuf-dialog'), { ssr: false });

export interface FormSelectProps {
  readonly cluster: string;
  readonly draft: Draft;
  /** Null where the form is guessed. */
  readonly chosenForm: Form | null;
  /** Unsaved edits, which another form would drop. */
  readonly dirty: boolean;
  readonly onForm: (form: Form | null) => void;
}

/** What the bytes are read as: the guess, any encoding, the binary forms that fit, or a message that users add. */
export function FormSelect({ cluster, draft, chosenForm: chosen, dirty, onForm }: FormSelectProps) {
  const { open, path } = draft;
  const t = useTranslations('node.value');
  const protobuf = useTranslations('protobuf');
  const [asking, setAsking] = useState(false);
  // A message is known by its own name, without those of its packages.
  const message = open.protobuf?.hint.message.split('.').at(-1);
  const nameOf = (form: Form): string =>
    form === 'schema' && message !== undefined ? message : t(`forms.${form}`);
  const guess = chosen === null && open.form !== null ? nameOf(open.form) : null;
  const forms = [...new Set([...open.otherForms, ...(chosen === null ? [] : [chosen]), ...encodings])];
  return (
    <>
      <Select<Form | 'guess' | 'ask'>
        label={t('form')}
        value={chosen ?? 'guess'}
        disabled={dirty}
        onChange={(form) => (form === 'ask' ? setAsking(true) : onForm(form === 'guess' ? null : form))}
        options={[
          { value: 'guess', label: guess ?? t('guess'), detail: guess === null ? undefined : t('detected') },
          { value: 'ask', label: protobuf('open') },
          ...forms.map((form) => ({ value: form, label: nameOf(form) })),
        ]}
        className="w-32"
      />
      {asking && (
        <ProtobufDialog
          cluster={cluster}
          path={path}
          bytes={open.inner}
          onClose={() => setAsking(false)}
          onSaved={() => onForm(null)}
        />
      )}
    </>
  );
}
