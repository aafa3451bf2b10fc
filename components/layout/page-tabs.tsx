'use client';

import { useTranslations } from 'use-intl';
import { useAddressQuery } from '@/components/ui/address';
import { LinkTab, LinkTabs, type LinkTabProps } from '@/components/ui/link-tabs';
import { useCluster } from '@/lib/queries/clusters';
import { usePermissions } from '@/lib/queries/permissions';
import { needsLiveCluster } from './live-pages';
import { useReturnAddress } from './page-memory';
import { targetOf, type PageTarget } from './page-states';

interface PageTabsProps<Page> {
  readonly cluster: string;
  readonly page: Page;
}

/** A read-only snapshot has no jobs, and so no tabs. */
export function ChangesTabs({ cluster, page }: PageTabsProps<'changes' | 'jobs'>) {
  const t = useTranslations('frame');
  const view = useCluster(cluster);
  if (needsLiveCluster('jobs', view)) return null;
  return (
    <LinkTabs label={t('pages.changes')}>
      <Tab cluster={cluster} target={{ page: 'changes' }} isCurrent={page === 'changes'}>
        {t('history')}
      </Tab>
      <Tab cluster={cluster} target={{ page: 'jobs' }} isCurrent={page === 'jobs'} count={view?.jobs.waiting}>
        {t('pages.jobs')}
      </Tab>
    </LinkTabs>
  );
}

const clientTabs: readonly PageTarget[] = [
  { page: 'sessions' },
  { page: 'sessions', view: 'hosts' },
  { page: 'sessions', view: 'watches' },
  { page: 'locks' },
  { page: 'sessions', view: 'labels' },
];

export function ClientsTabs({ cluster, page }: PageTabsProps<'sessions' | 'locks'>) {
  const t = useTranslations();
  const current = targetOf({ page, query: useAddressQuery().toString() });
  const seesAll = usePermissions(cluster).hasAll('clients');
  return (
    <LinkTabs label={t('frame.pages.clients')}>
      {clientTabs
        .filter(({ view }) => view !== 'labels' || seesAll)
        .map((tab) => (
          <Tab
            key={tab.view ?? tab.page}
            cluster={cluster}
            target={tab}
            isCurrent={tab.page === page && tab.view === current.view}
          >
            {tab.view === undefined ? t(`frame.pages.${tab.page}`) : t(`sessions.views.${tab.view}`)}
          </Tab>
        ))}
    </LinkTabs>
  );
}

interface TabProps extends Omit<LinkTabProps, 'href'> {
  readonly cluster: string;
  readonly target: PageTarget;
}

function Tab({ cluster, target, ...tab }: TabProps) {
  return <LinkTab href={useReturnAddress(cluster, target)} {...tab} />;
}
