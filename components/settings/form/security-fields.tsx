'use client';

import { useTranslations } from 'use-intl';
import { Option, secretInput, TextField, twoColumns, type FieldsProps } from './fields';

const certificateStart = '-----BEGIN CERTIFICATE-----';

/** SASL and the transport. */
export function SecurityFields({ form }: FieldsProps) {
  const t = useTranslations('settings.form');
  const { draft, change } = form;
  return (
    <>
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
