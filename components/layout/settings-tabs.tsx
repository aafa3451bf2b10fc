'use client';

import { usePathname } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { usePermissions } from '@/lib/queries/permissions';
import { pageAt, settingsPages } from './pages';

/** Links the pages of Settings to each other. Renders nothing on other pages. */
export function SettingsTabs({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('frame');
  const may = usePermissions(cluster);
  const current = pageAt(cluster, usePathname());
  if (current === undefined || !settingsPages.includes(current)) return null;
  return (
    <nav
      aria-label={t('settings')}
      className="flex gap-1 overflow-x-auto border-b border-line bg-surface px-1 sm:px-3"
    >
      {settingsPages
        .filter(({ right }) => right === undefined || may.has(right))
        .map((page) => (
          <Link
            key={page.name}
            href={page.href(cluster)}
            aria-current={page === current ? 'page' : undefined}
            className={cx(
              'flex h-9 shrink-0 items-center border-b-2 px-2 text-sm focus-visible:-outline-offset-2',
              page === current
                ? 'border-accent-text font-medium'
                : 'border-transparent text-ink-2 hover:text-ink',
            )}
          >
            {t(`pages.${page.name}`)}
          </Link>
        ))}
    </nav>
  );
}
