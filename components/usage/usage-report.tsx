'use client';

import { Grid3x3 } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { Segmented } from '@/components/ui/segmented';
import { EmptyState } from '@/components/ui/states';

import { ChildrenTable } from './children-table';
import { CleanupButton, PathLinks } from './path-links';
import { Rankings, type RankingsProps } from './rankings';
import { Totals } from './totals';
import { Treemap } from './treemap';
import { usageTree } from './usage-tree';
import { measures } from './use-usage-url-state';

export function UsageReport(props: RankingsProps) {
  const { cluster, url, view, result } = props;
  const { path, snapshotAt } = view;
  const t = useTranslations('usage');
  const root = useMemo(() => usageTree(path, result), [path, result]);
  const hasChildren = root.children > 0;
  const isClosed = !hasChildren && result.total.unreadable > 0;
  const emptyKey = isClosed ? 'map.unreadable' : (`map.empty.${hasChildren ? url.by : 'znodes'}` as const);
  return (
    <>
      <Totals {...{ url, root, result }} isSnapshot={snapshotAt !== null} />
      <section className="flex h-96 flex-col rounded-base border border-line bg-surface p-2 sm:h-120">
        <header className="flex items-center gap-2 px-px pb-2">
          <h2 className="sr-only">{t('map.label')}</h2>
          <Segmented
            label={t('map.by')}
            value={url.by}
            onChange={(by) => void url.set({ by, sort: null })}
            options={measures.map((value) => ({ value, label: t(`measures.${value}`) }))}
          />
          <span className="ml-auto">
            <PathLinks {...{ cluster, path, hasChildren }} />
          </span>
        </header>
        <Treemap
          root={root}
          by={url.by}
          onOpen={url.open}
          empty={
            hasChildren && root[url.by] > 0 ? (
              <EmptyState
                icon={Grid3x3}
                className="h-full justify-center"
                title={t('map.tooSmall', { count: root.children })}
                actions={<CleanupButton {...{ cluster, path }} />}
              />
            ) : (
              <EmptyState className="h-full justify-center" title={t(emptyKey)} />
            )
          }
        />
      </section>
      {hasChildren && <ChildrenTable key={path} {...{ cluster, url, root, result, snapshotAt }} />}
      <Rankings {...props} />
    </>
  );
}
