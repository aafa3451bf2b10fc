'use client';

import { useRef, useState, type FormEvent, type KeyboardEvent } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Field, Input } from '@/components/ui/input';
import { useNow } from '@/components/ui/now';
import { ErrorNote } from '@/components/ui/states';
import { useHydrated } from '@/components/ui/use-hydrated';
import type { Me } from '@/lib/api/login';
import { useLogIn } from './use-log-in';

export interface LoginFormProps {
  readonly name?: string;
  readonly onDone: (me: Me) => void;
}

/** Password managers recognize the form by its field names, and by the navigation that follows it. */
export function LoginForm({ name, onDone }: LoginFormProps) {
  const t = useTranslations('account.login');
  const { state, submit } = useLogIn(onDone);
  const password = useRef<HTMLInputElement>(null);
  const [capsLock, setCapsLock] = useState(false);
  // Before hydration, the browser would submit the form natively.
  const isReady = useHydrated();
  const onSubmit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    if (await submit(String(fields.get('username')), String(fields.get('password')))) return;
    password.current?.select();
  };
  const onKey = (event: KeyboardEvent) => setCapsLock(event.getModifierState('CapsLock'));
  return (
    <form method="post" onSubmit={(event) => void onSubmit(event)} className="flex flex-col gap-3">
      <LoginErrorNote error={state.error} waitsUntil={state.waitsUntil} />
      <Field label={t('name')}>
        <Input
          name="username"
          autoComplete="username"
          autoCapitalize="none"
          autoFocus={name === undefined}
          defaultValue={name}
          maxLength={300}
          required
          className="!h-9"
        />
      </Field>
      <Field label={t('password')} help={capsLock ? t('capsLock') : undefined}>
        <Input
          ref={password}
          name="password"
          type="password"
          autoComplete="current-password"
          autoFocus={name !== undefined}
          maxLength={1_000}
          required
          onKeyUp={onKey}
          className="!h-9"
        />
      </Field>
      <Button type="submit" tone="primary" busy={state.busy} disabled={!isReady} className="mt-1 !h-9">
        {t('submit')}
      </Button>
    </form>
  );
}

function LoginErrorNote({
  error,
  waitsUntil,
}: {
  readonly error: unknown;
  readonly waitsUntil: number | null;
}) {
  const t = useTranslations('account.login');
  if (waitsUntil !== null) return <Wait until={waitsUntil} />;
  if (error === null) return null;
  if (error instanceof Error && error.name === 'CookieLostError')
    return <LoginAlert title={t('cookieLost')} next={t('cookieLostNext')} />;
  return <ErrorNote error={error} />;
}

function Wait({ until }: { readonly until: number }) {
  const t = useTranslations('account.login');
  const seconds = Math.ceil((until - useNow()) / 1_000);
  if (seconds <= 0) return null;
  return (
    <p role="alert" className="rounded-base bg-warn-soft px-3 py-2 text-sm text-warn-text">
      {t('wait', { seconds: String(seconds) })}
    </p>
  );
}

export function LoginAlert({ title, next }: { readonly title: string; readonly next: string }) {
  return (
    <div role="alert" className="rounded-base bg-danger-soft px-3 py-2 text-sm">
      <p className="font-medium text-danger-text">{title}</p>
      <p className="text-ink-2">{next}</p>
    </div>
  );
}
