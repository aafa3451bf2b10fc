'use client';

import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import type { Me } from '@/lib/api/login';
import { apiUrl } from '@/lib/queries/api';
import { loginGate } from '@/lib/queries/login-gate';
import { readMe } from '@/lib/queries/login';
import { broadcastLoginNews } from './login-channel';
import { LoginForm } from './login-form';
import { useTopmost } from './use-topmost';
import { useVisitor } from './visitor';

/** The `LoginBoundary` of each tab then resumes or reloads its page, also in this one. */
function reportLogin({ person }: Me): void {
  if (person !== null) broadcastLoginNews({ kind: 'login', name: person.name, stamp: person.stamp });
}

export function LoginDialog({ open }: { readonly open: boolean }) {
  const t = useTranslations('account.ended');
  const login = useTranslations('account.login');
  const { person, ways } = useVisitor();
  const name = person?.name;
  const remountKey = useTopmost(open, '[data-login]');
  useEffect(() => {
    if (!open) return;
    // The user may have logged in at the proxy.
    const checkLogin = (): void => void readMe().then(reportLogin, () => undefined);
    window.addEventListener('focus', checkLogin);
    return () => window.removeEventListener('focus', checkLogin);
  }, [open]);
  return (
    <Dialog
      key={remountKey}
      open={open}
      onOpenChange={(on) => !on && loginGate.dismiss()}
      size="small"
      title={t('title')}
      description={t('note')}
      footer={<Button onClick={loginGate.dismiss}>{t('later')}</Button>}
    >
      <div data-login="" className="flex flex-col gap-3">
        {ways.password && <LoginForm name={name} onDone={reportLogin} />}
        {ways.providers.map(({ id, label }) => (
          <Button
            key={id}
            tone={ways.password ? 'default' : 'primary'}
            className="!h-9"
            onClick={() =>
              window.open(
                apiUrl(`GET login/${id}`, { query: { next: '/logged-in' } }),
                '_blank',
                'width=520,height=680',
              )
            }
          >
            {login('by', { provider: label })}
          </Button>
        ))}
        {ways.providers.length > 0 && <p className="text-xs text-ink-3">{t('popup')}</p>}
        {!ways.password && ways.providers.length === 0 && (
          <Button tone="primary" onClick={() => window.location.reload()}>
            {login('submit')}
          </Button>
        )}
      </div>
    </Dialog>
  );
}
