'use client';

import { Plus, Server } from 'lucide-react';
import { parseAsString, useQueryState } from 'nuqs';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { SearchInput } from '@/components/ui/input';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { EmptyState } from '@/components/ui/states';
import type { ManagedCluster, ManagedClustersResponse } from '@/lib/api/managed-clusters';
import { pagePaths } from '@/lib/queries/paths';
import { useManagedClusters } from '@/lib/queries/settings';
import { SettingsPage } from '../settings-page';
import { BundledCard } from '../connect/bundled-card';
import { ArchivePanel } from './archive-panel';
import { StoragePanel } from '../storage/storage-summary';
import { ClusterTable } from './cluster-table';
import { ConfigurationPanel } from './configuration-panel';
import { IdentityQuestions } from './identity-questions';
import { SnapshotPanel } from './snapshot-panel';

const filterThreshold = 8;
const pageSize = 100;

export function ClustersPage() {
  const t = useTranslations('settings.clusters');
  const query = useManagedClusters();
  const add = (
    <Link href={pagePaths.addCluster()} className={buttonClass('primary')}>
      <Plus aria-hidden size={14} />
      {t('add')}
    </Link>
  );
  return (
    <SettingsPage title={t('title')} query={query} actions={query.isError ? undefined : add}>
      {(data) => (
        <>
          <IdentityQuestions {...data} />
          <ClusterList {...data} />
          {/* A panel with a problem moves above the list, which can be long. */}
          <ConfigurationPanel />
          <ArchivePanel />
          <BundledCard />
          <StoragePanel />
          <SnapshotPanel {...data} />
        </>
      )}
    </SettingsPage>
  );
}

function matches({ id, label, connect, labels }: ManagedCluster, words: readonly string[]): boolean {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}=${value}`);
  const text = [id, label, connect, ...pairs].join(' ').toLowerCase();
  return words.every((word) => text.includes(word));
}

function ClusterList({ clusters, block }: ManagedClustersResponse) {
  const t = useTranslations('settings.clusters');
  const [filter, setFilter] = useQueryState('q', parseAsString.withDefault(''));
  const [limit, setLimit] = useState(pageSize);
  const words = filter.toLowerCase().split(/\s+/);
  // The clusters that can be edited come first.
  const found = clusters
    .filter((cluster) => matches(cluster, words))
    .sort((left, right) => Number(right.source === 'form') - Number(left.source === 'form'));
  const shown = found.slice(0, limit);
  return (
    <>
      {(clusters.length >= filterThreshold || filter !== '') && (
        <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
          <SearchInput
            label={t('filter')}
            value={filter}
            onChange={(event) => void setFilter(event.target.value)}
            className="w-80 max-w-full"
          />
          <p role="status" className="tnum text-xs text-ink-3">
            {t(shown.length === clusters.length ? 'shownAll' : 'shown', {
              shown: shown.length,
              count: clusters.length,
            })}
          </p>
        </div>
      )}
      <Panel flush>
        {clusters.some(({ source }) => source === 'file') && (
          <p className="border-b border-line px-3 py-2 text-xs text-ink-3">{t('fileNote')}</p>
        )}
        {block !== null && (
          <p className="border-b border-line px-3 py-2 text-xs text-ink-3">
            {t.rich('offNote', {
              link: (text) => (
                <Link href={pagePaths.addCluster()} className="link">
                  {text}
                </Link>
              ),
            })}
          </p>
        )}
        {shown.length === 0 ? (
          <EmptyState icon={Server} title={t(clusters.length === 0 ? 'none' : 'noMatch')} />
        ) : (
          <ClusterTable clusters={shown} isEditable={block === null} />
        )}
        {found.length > limit && (
          <div className="border-t border-line px-3 py-2">
            <Button onClick={() => setLimit(limit + pageSize)}>{t('more')}</Button>
          </div>
        )}
      </Panel>
    </>
  );
}
