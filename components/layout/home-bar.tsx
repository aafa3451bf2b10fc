'use client';

import { Settings } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { OpenNotice } from '@/components/account/open-notice';
import { UserMenu } from '@/components/account/user-menu';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { Logo } from '@/components/ui/logo';
import { pagePaths } from '@/lib/queries/paths';
import { DisplayMenu, LanguageSwitch } from './display-menu';

/** The top bar of pages that do not belong to a cluster. */
export function HomeBar({
  hasSettings = false,
  children,
}: {
  readonly hasSettings?: boolean;
  readonly children?: ReactNode;
}) {
  const t = useTranslations('frame');
  return (
    <header className="border-b border-line bg-surface">
      <OpenNotice />
      <div className="flex h-11 items-center gap-2 px-3">
        <Link href={pagePaths.fleet()} className="flex items-center gap-2 text-md font-semibold">
          <Logo />
          {t('product')}
        </Link>
        <span className="ml-auto flex items-center gap-0.5">
          {children}
          {hasSettings && (
            <Link href={pagePaths.clusterSettings()} className={buttonClass('quiet')}>
              <Settings aria-hidden size={14} />
              <span className="max-sm:sr-only">{t('settings')}</span>
            </Link>
          )}
          <LanguageSwitch />
          <DisplayMenu />
          <UserMenu />
        </span>
      </div>
    </header>
  );
}
