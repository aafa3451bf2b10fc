'use client';

import { BellOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { LinkTab, LinkTabs } from '@/components/ui/link-tabs';
import { Page, PageHeader } from '@/components/ui/panel';
import type { AlertsResponse } from '@/lib/api/alerts';
import { useAlerts } from '@/lib/queries/alerts';
import { pagePaths } from '@/lib/queries/paths';

const tabs = ['problems', 'checks', 'silences', 'targets'] as const;
type Tab = (typeof tabs)[number];

function hrefOf(cluster: string, tab: Tab): string {
  if (tab === 'checks') return pagePaths.checks(cluster);
  return tab === 'problems' ? pagePaths.alerts(cluster) : `${pagePaths.alerts(cluster)}?tab=${tab}`;
}

function countOf(data: AlertsResponse | undefined, tab: Tab): number {
  if (tab === 'checks') return new Set(data?.problems.flatMap(({ check }) => check ?? [])).size;
  if (tab === 'targets') return data?.targets?.filter(({ failing }) => failing !== null).length ?? 0;
  return data?.[tab]?.length ?? 0;
}

export interface AlertsFrameProps {
  readonly cluster: string;
  readonly tab: Tab;
  /** The controls in the header. */
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

/** The header and the tabs of the Alerts page. */
export function AlertsFrame({ cluster, tab, actions, children }: AlertsFrameProps) {
  const t = useTranslations('alerts');
  const { data } = useAlerts(cluster);
  const lacksTarget = data?.targets?.some(({ coversCluster }) => coversCluster) === false;
  return (
    <Page>
      <PageHeader title={t('title')}>{actions}</PageHeader>
      <LinkTabs label={t('tabs.label')}>
        {tabs.map((one) => (
          <LinkTab
            key={one}
            href={hrefOf(cluster, one)}
            isCurrent={one === tab}
            count={countOf(data, one)}
            isCalm={one === 'silences'}
            isCritical={one === 'problems' && data?.problems.some(({ tone }) => tone === 'danger')}
          >
            {t(`tabs.${one}`)}
          </LinkTab>
        ))}
      </LinkTabs>
      <div className="flex flex-col gap-3">
        {children}
        {lacksTarget && tab !== 'targets' && (
          <p role="note" className="flex items-start gap-2 text-sm text-ink-2">
            <BellOff aria-hidden size={14} className="mt-[3px] shrink-0 text-ink-3" />
            <span>
              {t('noTarget')}{' '}
              <Link href={hrefOf(cluster, 'targets')} className="link">
                {t('setUp')}
              </Link>
            </span>
          </p>
        )}
      </div>
    </Page>
  );
}
