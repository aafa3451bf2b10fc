'use client';

import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Field, Input } from '@/components/ui/input';
import { emptyCredential, withCredential, type CredentialDraft } from './draft';
import { Option, secretInput, twoColumns, useFieldError, type FieldsProps } from './fields';

/** All credentials of a cluster, behind a switch. */
export function DigestOption({ form }: FieldsProps) {
  const t = useTranslations('settings.form');
  const credentials = useTranslations('settings.credentials');
  const { draft, change } = form;
  return (
    <Option
      title={t('digest.title')}
      isOn={draft.auth.length > 0}
      onChange={(isOn) => change({ auth: isOn ? [emptyCredential] : [] })}
    >
      {draft.auth.map((credential, index) => (
        <CredentialFields
          key={index}
          {...{ form, credential, index }}
          onChange={(changed) =>
            change({ auth: draft.auth.map((one, at) => (at === index ? changed : one)) })
          }
        />
      ))}
      {/* Stored secrets are matched by position, so only the last entry can be removed. */}
      {draft.auth.length > 1 && (
        <Button className="self-start" onClick={() => change({ auth: draft.auth.slice(0, -1) })}>
          {credentials('remove')}
        </Button>
      )}
    </Option>
  );
}

interface NewCredentialProps extends FieldsProps {
  /** Its position, after the cluster's stored credentials. */
  readonly index: number;
  readonly autoFocus?: boolean;
}

/** A user name and a password, which become a digest credential once something is typed. */
export function NewCredential({ form, index, autoFocus }: NewCredentialProps) {
  return (
    <CredentialFields
      {...{ form, index, autoFocus }}
      credential={form.draft.auth[index] ?? emptyCredential}
      onChange={(changed) => form.change(withCredential(form.draft, index, changed))}
    />
  );
}

interface CredentialFieldsProps extends NewCredentialProps {
  readonly credential: CredentialDraft;
  readonly onChange: (credential: CredentialDraft) => void;
}

/** Only the API adds schemes other than `digest`. The form shows them, so that saving does not drop them. */
function CredentialFields({ form, credential, index, autoFocus, onChange }: CredentialFieldsProps) {
  const t = useTranslations('settings.form');
  const errorText = useFieldError();
  const { scheme } = credential;
  const placeholder = form.storedSecrets.includes(`auth.${index}.secret`) ? t('unchanged') : undefined;
  const field = (key: 'user' | 'secret', label: string) => (
    <Field label={label} error={errorText(form.errors[`auth.${index}.${key}`])} className="min-w-0">
      <Input
        {...(key === 'secret' ? secretInput : { autoFocus })}
        autoCapitalize="none"
        placeholder={placeholder}
        value={credential[key]}
        onChange={({ target: { value } }) => onChange({ ...credential, [key]: value })}
      />
    </Field>
  );
  if (scheme !== 'digest') return field('secret', t('digest.otherScheme', { scheme }));
  return (
    <div className={twoColumns}>
      {field('user', t('digest.user'))}
      {field('secret', t('digest.password'))}
    </div>
  );
}
