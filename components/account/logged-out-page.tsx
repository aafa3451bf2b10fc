'use client';

import { LogOut } from 'lucide-react';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { EmptyState } from '@/components/ui/states';
import { forgetWatchLogs } from '@/lib/queries/login';
import { basePath, pagePaths } from '@/lib/queries/paths';

export function LoggedOutPage() {
  const t = useTranslations('account.loggedOut');
  // A busy watch may have written again between the logout and this page.
  useEffect(() => forgetWatchLogs(), []);
  return (
    <main className="pt-[8vh]">
      <EmptyState
        heading="h1"
        icon={LogOut}
        title={t('title')}
        actions={
          // A full page load instead of the router, so that no state from this page survives.
          <a href={`${basePath}${pagePaths.logIn()}`} className={buttonClass('primary')}>
            {t('again')}
          </a>
        }
      >
        {t('next')}
      </EmptyState>
    </main>
  );
}
