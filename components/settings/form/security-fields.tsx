'use client';

import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Field, Input } from '@/components/ui/input';
import { emptyCredential, type CredentialDraft } from './draft';
import { Option, secretInput, TextField, twoColumns, useFieldError, type FieldsProps } from './fields';

const certificateStart = '-----BEGIN CERTIFICATE-----';

/** The credentials and the transport. */
export function SecurityFields({ form }: FieldsProps) {
  const t = useTranslations('settings.form');
  const { draft, change } = form;
  return (
    <>
      <DigestOption form={form} />
      <Option title={t('sasl.title')} isOn={draft.sasl} onChange={(sasl) => change({ sasl })}>
        <div className={twoColumns}>
          <TextField form={form} name="sasl.username" label={t('sasl.user')} />
          <TextField form={form} name="sasl.secret" label={t('sasl.password')} {...secretInput} />
        </div>
      </Option>
      <Option title={t('tls.title')} isOn={draft.tls} onChange={(tls) => change({ tls })}>
        <TextField
          form={form}
          multiline
          name="tls.ca"
          label={t('tls.ca')}
          help={t('tls.caHelp')}
          placeholder={certificateStart}
        />
        <div className={twoColumns}>
          <TextField
            form={form}
            multiline
            name="tls.cert"
            label={t('tls.cert')}
            help={t('tls.certHelp')}
            placeholder={certificateStart}
          />
          <TextField
            form={form}
            multiline
            name="tls.key"
            label={t('tls.key')}
            placeholder="-----BEGIN PRIVATE KEY-----"
          />
        </div>
        <TextField
          form={form}
          mono
          name="tls.servername"
          label={t('tls.servername')}
          help={t('tls.servernameHelp')}
        />
      </Option>
      <Option title={t('ssh.title')} isOn={draft.ssh} onChange={(ssh) => change({ ssh })}>
        <TextField
          form={form}
          mono
          name="ssh.jump"
          label={t('ssh.jump')}
          placeholder="ops@bastion.example.org:22"
        />
        <TextField
          form={form}
          multiline
          name="ssh.key"
          label={t('ssh.key')}
          placeholder="-----BEGIN OPENSSH PRIVATE KEY-----"
        />
        <TextField
          form={form}
          name="ssh.secret"
          label={t('ssh.secret')}
          help={t('ssh.secretHelp')}
          {...secretInput}
        />
        <TextField
          form={form}
          multiline
          name="ssh.hostKey"
          label={t('ssh.hostKey')}
          help={t('ssh.hostKeyHelp')}
          placeholder="ssh-ed25519 AAAA…"
        />
      </Option>
    </>
  );
}

function DigestOption({ form }: FieldsProps) {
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
        <CredentialFields key={index} form={form} credential={credential} index={index} />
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

interface CredentialFieldsProps extends FieldsProps {
  readonly credential: CredentialDraft;
  readonly index: number;
}

/** Only the API adds schemes other than `digest`. The form shows them, so that saving does not drop them. */
function CredentialFields({ form, credential, index }: CredentialFieldsProps) {
  const t = useTranslations('settings.form');
  const errorText = useFieldError();
  const { scheme } = credential;
  const placeholder = form.storedSecrets.includes(`auth.${index}.secret`) ? t('unchanged') : undefined;
  const field = (key: 'user' | 'secret', label: string) => (
    <Field label={label} error={errorText(form.errors[`auth.${index}.${key}`])} className="min-w-0">
      <Input
        {...(key === 'secret' ? secretInput : { 'data-digest-user': true })}
        autoCapitalize="none"
        placeholder={placeholder}
        value={credential[key]}
        onChange={({ target: { value } }) =>
          form.change({
            auth: form.draft.auth.map((one, at) => (at === index ? { ...one, [key]: value } : one)),
          })
        }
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
