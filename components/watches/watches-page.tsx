'use client';

import { Eye, Plus, Users } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useStorageOwner, useVisitor } from '@/components/account/visitor';
import { Button, IconButton } from '@/components/ui/button';
import { lazyComponent } from '@/components/ui/lazy';
import { PageHeader, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { SavedWatchesResponse } from '@/lib/api/saved-watches';
import { useMayWatch, useSavedWatches } from '@/lib/queries/saved-watches';
import { AddWatchDialog } from './add-watch';
import { ChangesPane, type ChangesPaneProps } from './changes-pane';
import { NotificationsMenu } from './notifications-menu';
import { StoredRows, useStoredEntries } from './stored-rows';
import { useBrowserWatches } from './browser-watches';
import { useLinkedWatches } from './use-linked-watches';
import { useWatchView } from './use-watch-view';
import { WatchList } from './watch-list';
import { BrowserWatchNotes } from './watch-notes';

export interface WatchesPageProps extends Pick<ChangesPaneProps, 'everyChange'> {
  readonly cluster: string;
}

const AllWatchesDialog = lazyComponent(() =>
  import('./all-watches').then((module) => module.AllWatchesDialog),
);

const box = 'min-w-0 rounded-base border border-line bg-surface';
const panes = 'flex min-h-0 grow flex-col gap-3 lg:flex-row';
const listPane = 'shrink-0 max-lg:max-h-44 lg:w-72';

/** Lists the user's watches and their changes. */
export function WatchesPage({ cluster, everyChange }: WatchesPageProps) {
  const t = useTranslations('watches');
  const mayWatch = useMayWatch(cluster);
  const { data: list, error, refetch } = useSavedWatches(cluster);
  const [{ selected }, setView] = useWatchView();
  const [isAdding, setAdding] = useState(false);
  const isLinking = useLinkedWatches(cluster);
  const isUploading = useBrowserWatches(useStorageOwner(cluster)).some(
    ({ failure }) => failure === undefined,
  );
  const retry = (): void => void refetch();
  const onSelect = (path: string | null): void => setView({ selected: path, znode: null });
  return (
    <div className="flex h-full min-h-[560px] flex-col px-3 py-4 sm:px-5">
      <PageHeader title={t('title')}>
        {mayWatch === true && <OfAllUsers cluster={cluster} />}
        <NotificationsMenu cluster={cluster} />
        <Button tone="primary" icon={Plus} disabled={mayWatch === false} onClick={() => setAdding(true)}>
          {t('add')}
        </Button>
      </PageHeader>
      <BrowserWatchNotes cluster={cluster} />
      {list !== undefined && error !== null && <ErrorNote error={error} onRetry={retry} className="mb-3" />}
      {mayWatch === false ? (
        <EmptyState icon={Eye} title={t('unavailable')} className={box}>
          {t('unavailableNext')}
        </EmptyState>
      ) : list === undefined && error !== null ? (
        <ErrorState error={error} onRetry={retry} className={box} />
      ) : list !== undefined && list.watches.length > 0 ? (
        <Panes {...{ cluster, list, selected, onSelect, everyChange }} />
      ) : list === undefined || isLinking || isUploading ? (
        <div aria-busy className={panes}>
          <Skeleton className={`${listPane} max-lg:h-24`} />
          <Skeleton className="grow" />
        </div>
      ) : (
        <NoWatches cluster={cluster} />
      )}
      {isAdding && (
        <AddWatchDialog
          cluster={cluster}
          onClose={() => setAdding(false)}
          onAdded={() => {
            setAdding(false);
            if (selected !== null) onSelect(null);
          }}
        />
      )}
    </div>
  );
}

function OfAllUsers({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('allWatches');
  const [isOpen, setOpen] = useState(false);
  if (!useVisitor().mayChangeSettings) return null;
  return (
    <>
      <IconButton icon={Users} label={t('title')} onClick={() => setOpen(true)} />
      {isOpen && <AllWatchesDialog cluster={cluster} open onOpenChange={setOpen} />}
    </>
  );
}

function NoWatches({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('watches');
  return (
    <div className={`${box} overflow-y-auto`}>
      <EmptyState icon={Eye} title={t('empty')}>
        {t('emptyNext')} {t('emptyTerminal')}
      </EmptyState>
      <StoredRows cluster={cluster} entries={useStoredEntries({ cluster, watches: [] })} />
    </div>
  );
}

interface PanesProps extends WatchesPageProps {
  readonly list: SavedWatchesResponse;
  readonly selected: string | null;
  readonly onSelect: (path: string | null) => void;
}

function Panes({ cluster, list, selected: wanted, onSelect, everyChange }: PanesProps) {
  const t = useTranslations('watches');
  // The URL may name a watch that was removed, or another user's.
  const selected = list.watches.find(({ path }) => path === wanted)?.path;
  const watches = list.watches.filter(({ path }) => (selected ?? path) === path);
  return (
    <div className={panes}>
      <div className={`${box} ${listPane} flex flex-col justify-between overflow-y-auto`}>
        <WatchList {...{ cluster, list, selected, onSelect }} />
        {list.values === 'memory' && <p className="px-3 py-2 text-xs text-ink-3">{t('inMemory')}</p>}
      </div>
      <div className={`${box} flex min-h-0 grow basis-0 flex-col overflow-hidden`}>
        <ChangesPane
          key={selected}
          scope={{ cluster, watches, selected }}
          everyChange={everyChange}
          position={list.position}
        />
      </div>
    </div>
  );
}
