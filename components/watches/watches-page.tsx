'use client';

import { Eraser, Eye, Pause, Play, SearchX } from 'lucide-react';
import { parseAsString, useQueryState } from 'nuqs';
import { useState, useSyncExternalStore } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { SearchInput } from '@/components/ui/input';
import { Page, PageHeader, Panel } from '@/components/ui/panel';
import { CompactEmptyState, EmptyState } from '@/components/ui/states';
import { clockOf } from '@/lib/base/format';
import { pathHas } from '@/lib/base/readable-names';
import { AddWatch } from './add-watch';
import { DesktopSwitch } from './desktop';
import { useLinkedWatches } from './use-linked-watches';
import { useMarkSeen } from './use-mark-seen';
import { useWatchList } from './use-watch-list';
import { useWatchLog, type ShownLog } from './use-watch-log';
import { entriesMax } from './watch-log';
import { WatchRows } from './watch-rows';
import { WatchTable } from './watch-table';

const subscribeToNothing = () => () => undefined;

/** Lists the user's watches and their changes. The indicator in the top bar runs them. */
export function WatchesPage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('watches');
  const { watches } = useWatchList(cluster);
  const log = useWatchLog(cluster);
  useLinkedWatches(cluster);
  // The server cannot know the watches, and must not claim that there are none.
  const isLoaded = useSyncExternalStore(
    subscribeToNothing,
    () => true,
    () => false,
  );
  return (
    <Page>
      <PageHeader title={t('title')} note={t('note')}>
        <DesktopSwitch cluster={cluster} />
      </PageHeader>
      {isLoaded && (
        <div className="flex flex-col gap-3">
          <Panel flush>
            <AddWatch cluster={cluster} />
            {watches.length > 0 ? (
              <WatchTable cluster={cluster} log={log} />
            ) : (
              <EmptyState icon={Eye} title={t('empty')}>
                {t('emptyNext')}
              </EmptyState>
            )}
          </Panel>
          {watches.length > 0 && <Changes cluster={cluster} log={log} />}
        </div>
      )}
    </Page>
  );
}

function Changes({ cluster, log }: { readonly cluster: string; readonly log: ShownLog }) {
  const t = useTranslations('watches');
  const [filter, setFilter] = useQueryState('q', parseAsString.withDefault(''));
  const [paused, setPaused] = useState<ShownLog | null>(null);
  const { entries } = paused ?? log;
  const seen = useMarkSeen(paused ?? log);
  const clock = clockOf(useDisplay().zone);
  const needle = filter.trim().toLowerCase();
  const shown = entries.filter(({ kind, path }) => kind === 'gap' || pathHas(path, needle, clock));
  const clear = (): void => {
    setPaused(null);
    log.clear();
  };
  const count =
    shown.length < entries.length
      ? t('shownOf', { shown: shown.length, total: entries.length })
      : t(entries.length < entriesMax ? 'rows' : 'newestRows', { count: entries.length });
  return (
    <Panel
      flush
      title={t('changesTitle')}
      note={entries.length > 0 ? count : undefined}
      actions={
        <>
          <SearchInput
            label={t('filter')}
            value={filter}
            onChange={(event) => void setFilter(event.target.value)}
            className="w-36 sm:w-56"
          />
          <Button
            icon={paused === null ? Pause : Play}
            tone={paused === null ? 'quiet' : 'primary'}
            onClick={() => setPaused(paused === null ? log : null)}
          >
            {t(paused === null ? 'pause' : 'resume')}
          </Button>
          <Button icon={Eraser} tone="quiet" disabled={entries.length === 0} onClick={clear}>
            {t('clear')}
          </Button>
        </>
      }
    >
      {shown.length > 0 ? (
        <WatchRows cluster={cluster} entries={shown} seen={seen} />
      ) : entries.length > 0 ? (
        <CompactEmptyState icon={SearchX} title={t('noMatch')} />
      ) : (
        <CompactEmptyState icon={Eye} title={t('noChanges')}>
          {t('noChangesNext')}
        </CompactEmptyState>
      )}
    </Panel>
  );
}
