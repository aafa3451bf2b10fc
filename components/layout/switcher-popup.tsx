'use client';

import { useQuery } from '@tanstack/react-query';
import { LayoutList, Plus } from 'lucide-react';
import { usePathname, useRouter } from 'next/navigation';
import { useMemo, type ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { clusterKeywords } from '@/components/ui/cluster-options';
import { clusterStateOf, ColorBar, isGreen, StateIcon, stateTextClass } from '@/components/ui/cluster-state';
import { cx } from '@/components/ui/cx';
import { FilterList } from '@/components/ui/filter-list';
import { FilterPopover } from '@/components/ui/filter-popover';
import { Link } from '@/components/ui/link';
import { Skeleton } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import type { ClusterView } from '@/lib/api/clusters';
import { clustersPollMs, clustersQuery } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { clusterCookie, setCookie } from './cookies';
import { useAddressFinder } from './page-memory';
import { samePageIn } from './same-page';

export interface SwitcherPopupProps {
  readonly cluster: string;
  readonly trigger: ReactElement<Record<string, unknown>>;
}

export function SwitcherPopup({ cluster, trigger }: SwitcherPopupProps) {
  const t = useTranslations('fleet');
  return (
    <FilterPopover trigger={trigger} label={t('switch')}>
      {(close) => <Choices cluster={cluster} close={close} />}
    </FilterPopover>
  );
}

/** Mounted only while the popup is open, so a closed switcher requests nothing. */
function Choices({ cluster, close }: { readonly cluster: string; readonly close: () => void }) {
  const t = useTranslations('fleet');
  const router = useRouter();
  const path = usePathname();
  const findAddress = useAddressFinder();
  const { mayChangeSettings } = useVisitor();
  const { data, error, isError } = useQuery({ ...clustersQuery, refetchInterval: clustersPollMs });
  const options = useMemo(
    () =>
      data?.clusters.map((view) => ({
        value: view.id,
        label: <Choice cluster={view} isOutdated={isError} />,
        keywords: clusterKeywords(view),
      })),
    [data, isError],
  );
  const choose = (id: string): void => {
    close();
    const target = data?.clusters.find((view) => view.id === id);
    if (target === undefined || id === cluster) return;
    const href = samePageIn(target, cluster, { path, search: location.search }, findAddress);
    if (href !== null) return router.push(href);
    setCookie(clusterCookie, id);
    router.refresh();
  };
  return (
    <>
      <FilterList
        label={t('clusters')}
        filterLabel={t('filter')}
        options={options ?? []}
        value={cluster}
        onChoose={choose}
      />
      {options === undefined &&
        (isError ? <ErrorNote error={error} className="m-1.5" /> : <Skeleton className="m-1.5 mt-0 h-14" />)}
      <div className="flex flex-wrap justify-between gap-1 border-t border-line p-1">
        <Link href={pagePaths.fleet()} onClick={close} className={buttonClass('quiet')}>
          <LayoutList aria-hidden size={14} />
          {t('title')}
        </Link>
        {mayChangeSettings && (
          <Link href={pagePaths.addCluster()} onClick={close} className={buttonClass('quiet')}>
            <Plus aria-hidden size={14} />
            {t('add')}
          </Link>
        )}
      </div>
    </>
  );
}

function Choice({ cluster, isOutdated }: { readonly cluster: ClusterView; readonly isOutdated: boolean }) {
  const t = useTranslations();
  const state = clusterStateOf(cluster, isOutdated);
  const count = cluster.health?.otherProblemCount ?? 0;
  return (
    <>
      <ColorBar color={cluster.color} />
      <span title={cluster.label} className="truncate">
        {cluster.label}
      </span>{' '}
      {cluster.production && <Badge>{t('frame.cluster.production')}</Badge>}{' '}
      {isGreen(state) && count > 0 && (
        <span className="ml-auto shrink-0 text-xs text-warn-text">{t('fleet.problems', { count })}</span>
      )}
      {!isGreen(state) && (
        <span className={cx('ml-auto flex items-center gap-1 text-xs font-medium', stateTextClass[state])}>
          <StateIcon state={state} />
          <span className="max-sm:sr-only">{t(`fleet.states.${state}`)}</span>
        </span>
      )}
    </>
  );
}
