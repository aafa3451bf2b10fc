'use client';

import { CircleCheck } from 'lucide-react';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { EmptyState } from '@/components/ui/states';
import { broadcastLogin } from './login-channel';

/** The last page of a login in a popup window. It notifies the page that opened it, then closes. */
export function LoggedInPage() {
  const t = useTranslations('account.loggedIn');
  useEffect(() => {
    broadcastLogin();
    window.close();
  }, []);
  return (
    <main className="pt-[8vh]">
      <EmptyState heading="h1" icon={CircleCheck} title={t('title')}>
        {t('next')}
      </EmptyState>
    </main>
  );
}
