'use client';

import { KeyRound } from 'lucide-react';
import { useState, type FormEvent } from 'react';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { Button } from '@/components/ui/button';
import { Field, Input } from '@/components/ui/input';
import { Page, PageHeader, Panel } from '@/components/ui/panel';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import { isApiError } from '@/lib/api/errors';
import { hasPasswordLength, passwordLengthMax, passwordLengthMin } from '@/lib/api/account-rules';
import { usePasswordChange } from '@/lib/queries/users';

export function PasswordPage() {
  const t = useTranslations('settings.password');
  const { person } = useVisitor();
  if (person?.way !== 'password')
    return (
      <EmptyState heading="h1" icon={KeyRound} title={t('notLocal')}>
        {t('notLocalNext')}
      </EmptyState>
    );
  return (
    <Page>
      <PageHeader title={t('title')} />
      <Panel className="max-w-110">
        <PasswordForm name={person.name} />
      </Panel>
    </Page>
  );
}

const empty = { current: '', next: '', repeated: '' };

function PasswordForm({ name }: { readonly name: string }) {
  const t = useTranslations('settings.password');
  const change = usePasswordChange();
  const [values, setValues] = useState(empty);
  const [isChecked, setChecked] = useState(false);
  const rule = useTranslations('settings.users')('passwordRule', { min: passwordLengthMin });
  const errors = {
    current: values.current === '' ? t('currentMissing') : undefined,
    next: hasPasswordLength(values.next) ? undefined : rule,
    repeated: values.repeated === values.next ? undefined : t('differs'),
  };
  const waitMs = isApiError(change.error, 'TOO_MANY') ? change.error.details['waitMs'] : null;
  const refusal = isApiError(change.error, 'LOGIN_REFUSED')
    ? t('wrong')
    : typeof waitMs === 'number'
      ? t('wait', { seconds: Math.ceil(waitMs / 1_000) })
      : undefined;
  const clear = (): void => {
    setValues(empty);
    setChecked(false);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    setChecked(true);
    if (Object.values(errors).every((error) => error === undefined))
      change.mutate({ currentPassword: values.current, password: values.next }, { onSuccess: clear });
  };
  const field = (key: keyof typeof empty, help?: string) => (
    <Field
      label={t(key)}
      help={help}
      error={
        (isChecked ? errors[key] : undefined) ??
        (key === 'current' && refusal !== undefined ? <span role="alert">{refusal}</span> : undefined)
      }
    >
      <Input
        type="password"
        autoComplete={key === 'current' ? 'current-password' : 'new-password'}
        autoFocus={key === 'current'}
        maxLength={passwordLengthMax}
        value={values[key]}
        onChange={(event) => setValues({ ...values, [key]: event.target.value })}
      />
    </Field>
  );
  return (
    <form method="post" onSubmit={submit} className="flex flex-col gap-3">
      <p className="text-ink-2">{t('about')}</p>
      {/* Password managers need the name to update the right entry. */}
      <input hidden readOnly autoComplete="username" value={name} />
      {field('current')}
      {field('next', rule)}
      {field('repeated')}
      {change.error !== null && refusal === undefined && <ErrorNote error={change.error} />}
      {change.isSuccess && (
        <p role="status" className="rounded-base bg-good-soft px-3 py-2 text-good-text">
          {t('changed')}
        </p>
      )}
      <Button type="submit" tone="primary" busy={change.isPending} className="self-start">
        {t('title')}
      </Button>
    </form>
  );
}
