'use client';

import { History } from 'lucide-react';
import { useMemo, useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { madeItem } from '@/components/change-row/change-item';
import { lazyComponent } from '@/components/ui/lazy';
import { EmptyState, ErrorState } from '@/components/ui/states';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { useChanges } from '@/lib/queries/changes';
import { useRecorder } from '@/lib/queries/recorder';
import { ChangeGrid } from './change-grid';
import { ListFooter } from './list-footer';
import { RowsSkeleton } from './recent-changes';
import { useEmptyListTexts } from './use-empty-list-texts';

const ChangeDialog = lazyComponent(() => import('./change-dialog').then((module) => module.ChangeDialog));

const pollMs = 5_000;

export interface JournalTabProps {
  readonly cluster: string;
  readonly path: string;
  readonly onGo: (path: string) => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

/** Lists the changes of one znode. */
export function JournalTab({ cluster, path, onGo, valueChange }: JournalTabProps) {
  const t = useTranslations('journal');
  const [shown, setShown] = useState<number | null>(null);
  const [isScrolled, setScrolled] = useState(false);
  const query = useChanges(cluster, { by: 'all', path }, !isScrolled && pollMs);
  const since = useRecorder(cluster).data?.kept?.since ?? null;
  const pages = query.data?.pages;
  const items = useMemo(() => pages?.flatMap(({ changes }) => changes.map(madeItem)) ?? [], [pages]);
  const empty = useEmptyListTexts()(pages?.at(-1));
  if (pages === undefined) {
    if (query.error === null) return <RowsSkeleton count={3} />;
    return <ErrorState error={query.error} onRetry={() => void query.refetch()} />;
  }
  return (
    <div className="flex h-full flex-col">
      <div className="min-h-24 grow basis-0">
        {items.length === 0 ? (
          <EmptyState icon={History} title={empty.title}>
            {empty.note}
          </EmptyState>
        ) : (
          <ChangeGrid
            key={path}
            cluster={cluster}
            label={t('title')}
            items={items}
            hasOlder={query.hasNextPage}
            hasAllAuthors
            isOnePath
            openId={shown}
            onChange={setShown}
            onPath={onGo}
            onScrolled={setScrolled}
          />
        )}
      </div>
      <ListFooter items={items} query={query} since={since} isHeld={isScrolled}>
        {items.length > 0 && pages[0]?.certainty === undefined && <span>{t('onlyOwn')}</span>}
      </ListFooter>
      {shown !== null && (
        <ChangeDialog
          key={shown}
          cluster={cluster}
          id={shown}
          valueChange={valueChange}
          onClose={() => setShown(null)}
          onGo={(at) => {
            setShown(null);
            onGo(at);
          }}
          onOpen={setShown}
        />
      )}
    </div>
  );
}
