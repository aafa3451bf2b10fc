'use client';

import { parseAsString, useQueryState } from 'nuqs';
import { useEffect, useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { useClock } from '@/components/change-row/use-clock';
import { SearchInput } from '@/components/ui/input';
import { Segmented } from '@/components/ui/segmented';
import { pathHas } from '@/lib/base/readable-names';
import { Differences } from './differences';
import { MarkAsRead } from './mark-as-read';
import { StoredRows, useStoredEntries } from './stored-rows';
import { readAt } from './unread';
import { useWatchView } from './use-watch-view';
import { WatchNotes, type WatchedScope } from './watch-notes';

export interface EveryChangeProps {
  readonly cluster: string;
  /** The path of a watch, or `all`. */
  readonly watch: string;
}

export interface ChangesPaneProps {
  /** The list component of the Changes page. */
  readonly everyChange: ComponentType<EveryChangeProps>;
  readonly scope: WatchedScope;
  /** The newest change that the page knows of. */
  readonly position: number;
}

/** The search is debounced, because each one reads the history again. */
const typingMs = 300;

function useSettled(text: string): string {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), typingMs);
    return () => clearTimeout(timer);
  }, [text]);
  return text === '' ? text : settled;
}

/** Shows what is different in the selected watch or in all, or else every change. */
export function ChangesPane({ scope, position, everyChange: EveryChange }: ChangesPaneProps) {
  const t = useTranslations('watches');
  const clock = useClock();
  const { cluster, watches, selected } = scope;
  const [{ view }, setView] = useWatchView();
  const [typed, setTyped] = useQueryState('q', parseAsString.withDefault(''));
  const search = useSettled(typed.trim());
  const stored = useStoredEntries(scope).filter(({ path }) => pathHas(path, search.toLowerCase()));
  const since =
    watches.length === 1
      ? t('differences.since', { time: clock(readAt(watches[0]!)) })
      : t('differences.sinceRead');
  return (
    <>
      <div className="flex shrink-0 flex-wrap items-center gap-2 border-b border-line px-3 py-2">
        <Segmented
          label={t('view')}
          value={view ?? 'since'}
          onChange={(next) => setView({ view: next === 'every' ? next : null })}
          options={[
            { value: 'since', label: since },
            { value: 'every', label: t('every') },
          ]}
          className="mr-auto"
        />
        {view === null && (
          <div className="flex min-w-0 items-center gap-2 max-phone:w-full">
            <div className="w-60 min-w-0 grow">
              <SearchInput
                label={t('search')}
                maxLength={1_000}
                value={typed}
                onChange={({ target }) => void setTyped(target.value)}
              />
            </div>
            <MarkAsRead {...{ cluster, position }} watch={selected} isSearching={typed !== ''} />
          </div>
        )}
      </div>
      <WatchNotes {...scope} />
      {view === null ? (
        <div className="relative min-h-0 grow overflow-x-hidden overflow-y-auto">
          <Differences {...{ cluster, watches, search }} onView={setView} />
          <StoredRows cluster={cluster} entries={stored} />
        </div>
      ) : (
        <EveryChange cluster={cluster} watch={selected ?? 'all'} />
      )}
    </>
  );
}
