'use client';

import { CircleCheck } from 'lucide-react';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { EmptyState } from '@/components/ui/states';

/** The last page of a login in a popup window. It closes after its `LoginBoundary` has notified the other tabs. */
export function LoggedInPage() {
  const t = useTranslations('account.loggedIn');
  useEffect(() => {
    // The effects of the components around this one run later.
    const timer = setTimeout(() => window.close());
    return () => clearTimeout(timer);
  }, []);
  return (
    <main className="pt-[8vh]">
      <EmptyState heading="h1" icon={CircleCheck} title={t('title')}>
        {t('next')}
      </EmptyState>
    </main>
  );
}
