'use client';

import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Logo } from '@/components/ui/logo';
import { apiUrl } from '@/lib/queries/api';
import { basePath } from '@/lib/queries/paths';
import { LoginAlert, LoginForm } from './login-form';
import { useVisitor } from './visitor';

export interface LoginPageProps {
  /** The page to open after the login: a path in this console, without the base path. */
  readonly next: string;
  /** Why the login at an identity provider failed. */
  readonly fault: string | null;
}

export function LoginPage({ next, fault }: LoginPageProps) {
  const t = useTranslations('account.login');
  const { ways } = useVisitor();
  const isProxyOnly = !ways.password && ways.providers.length === 0;
  return (
    <main className="mx-auto flex w-full max-w-90 flex-col gap-4 px-4 pt-[12vh] pb-8">
      <div className="mb-2 flex flex-col items-center gap-4">
        <Logo size={48} />
        <h1 className="text-xl">{t('to')}</h1>
      </div>
      {fault !== null && <LoginAlert title={t('failed')} next={fault} />}
      {isProxyOnly && <LoginAlert title={t('noWay')} next={t('noWayNext')} />}
      {ways.password && (
        // A full page load clears all previous state, and makes browsers offer to save the password.
        <LoginForm onDone={() => window.location.replace(`${basePath}${next}`)} />
      )}
      {ways.password && ways.providers.length > 0 && (
        <p className="flex items-center gap-3 text-xs text-ink-3 before:h-px before:grow before:bg-line after:h-px after:grow after:bg-line">
          {t('or')}
        </p>
      )}
      {ways.providers.map(({ id, label }) => (
        <a
          key={id}
          href={apiUrl(`GET login/${id}`, { query: { next } })}
          className={buttonClass(ways.password ? 'default' : 'primary', '!h-9')}
        >
          {t('by', { provider: label })}
        </a>
      ))}
    </main>
  );
}
