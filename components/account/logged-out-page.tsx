'use client';

import { LogOut } from 'lucide-react';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { EmptyState } from '@/components/ui/states';
import { basePath, pagePaths } from '@/lib/queries/paths';
import { forgetActivity } from '@/lib/queries/storage-cleanup';
import { useVisitor } from './visitor';

export function LoggedOutPage({ isRevoked }: { readonly isRevoked: boolean }) {
  const t = useTranslations('account.loggedOut');
  const { needsLogin, person } = useVisitor();
  const isAfterLogout = needsLogin && person === null && !isRevoked;
  useEffect(() => {
    // Another tab may have written again before it learned of the logout.
    if (isAfterLogout) forgetActivity();
  }, [isAfterLogout]);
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
        {t(isRevoked ? 'revoked' : 'next')}
      </EmptyState>
    </main>
  );
}
