'use client';

import { usePathname } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { usePermissions } from '@/lib/queries/permissions';
import { accountPages, pageAt, settingsPages, type SettingsTab } from './pages';

/** Links the pages of Settings to each other. Renders nothing on other pages. */
export function SettingsTabs({ cluster }: { readonly cluster: string }) {
  const may = usePermissions(cluster);
  return (
    <Tabs
      cluster={cluster}
      tabs={settingsPages.filter(({ permission }) => permission === undefined || may.has(permission))}
    />
  );
}

/** For a user who may see no cluster. */
export function AccountTabs() {
  const { mayChangeSettings } = useVisitor();
  return (
    <Tabs
      cluster=""
      tabs={accountPages.filter(({ permission }) => permission === undefined || mayChangeSettings)}
    />
  );
}

function Tabs({ cluster, tabs }: { readonly cluster: string; readonly tabs: readonly SettingsTab[] }) {
  const t = useTranslations('frame');
  const { needsLogin } = useVisitor();
  const shown = tabs.filter(({ login = needsLogin }) => login === needsLogin);
  const current = pageAt(cluster, usePathname());
  if (current === undefined || !settingsPages.includes(current)) return null;
  return (
    <nav
      aria-label={t('settings')}
      className="flex flex-wrap gap-x-1 border-b border-line bg-surface px-1 sm:px-3"
    >
      {shown.map((page) => (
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
