'use client';

import { Search } from 'lucide-react';
import { parseAsBoolean, parseAsString, useQueryState, useQueryStates } from 'nuqs';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { Page, PageHeader, Panel } from '@/components/ui/panel';
import { ProgressBar } from '@/components/ui/progress-bar';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import { TreeOriginNote } from '@/components/ui/tree-origin';
import { isApiError } from '@/lib/api/errors';
import type { SearchView } from '@/lib/api/searches';
import { useRun } from '@/lib/queries/run';
import { SearchForm, type SearchChoice } from './search-form';
import { CsvButton, SearchResults } from './search-results';

/** Searches by name, path or value. The URL holds the search and its run, so Back and reload keep the results. */
export function SearchPage({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('search');
  const [choice, setChoice] = useQueryStates({
    path: parseAsString.withDefault('/'),
    text: parseAsString.withDefault(''),
    name: parseAsBoolean.withDefault(true),
    whole: parseAsBoolean.withDefault(false),
    value: parseAsBoolean.withDefault(false),
    case: parseAsBoolean.withDefault(false),
  });
  const [run, setRun] = useQueryState('run', parseAsString);
  const { query, start, stop } = useRun('clusters/[cluster]/searches', cluster, run);
  const view = start.isPending ? undefined : query.data;
  // The console keeps only the latest searches.
  const isExpired = isApiError(query.error, 'UNKNOWN_JOB');
  const search = (next: SearchChoice): void => {
    void setChoice(next);
    if (run !== null && view?.state === 'running') stop.mutate(run);
    const places = [
      ...(next.name ? (['name'] as const) : []),
      ...(next.whole ? (['path'] as const) : []),
      ...(next.value ? (['value'] as const) : []),
    ];
    void setRun(null);
    start.mutate(
      { path: next.path, text: next.text, places, matchCase: next.case },
      { onSuccess: (begun) => void setRun(begun.id) },
    );
  };
  return (
    <Page>
      <PageHeader title={t('title')} note={t('note')} />
      <Panel>
        <SearchForm key={JSON.stringify(choice)} choice={choice} busy={start.isPending} onSearch={search} />
      </Panel>
      {start.error !== null && <ErrorNote error={start.error} className="mt-3" />}
      {query.error !== null && !isExpired && <ErrorNote error={query.error} className="mt-3" />}
      {view === undefined ? (
        <EmptyState icon={Search} title={isExpired ? t('forgotten') : t('idle')}>
          {t('idleNext')}
        </EmptyState>
      ) : (
        <Panel flush className="mt-3">
          <StatusLine view={view} onStop={() => stop.mutate(view.id)} />
          <SearchResults cluster={cluster} view={view} text={choice.text} matchCase={choice.case} />
        </Panel>
      )}
    </Page>
  );
}

function StatusLine({ view, onStop }: { readonly view: SearchView; readonly onStop: () => void }) {
  const t = useTranslations('search');
  const { locale } = useDisplay();
  const counts = { found: formatNumber(view.results.length, locale), read: view.read };
  const total =
    view.state === 'running' && view.expected !== null ? Math.max(view.expected, view.read) : null;
  return (
    <div className="relative flex min-h-9.25 flex-wrap items-center gap-x-3 border-b border-line px-3 py-1">
      <p role="status" className="tnum text-sm font-medium">
        {view.full
          ? t('full', counts)
          : total === null
            ? t(`states.${view.state}`, counts)
            : t('runningOf', { ...counts, total })}
      </p>
      <TreeOriginNote origin={view} />
      {view.unreadable > 0 && (
        <p className="text-sm text-warn-text">{t('unreadable', { count: view.unreadable })}</p>
      )}
      {view.error !== null && <p className="text-sm text-danger-text">{view.error.message}</p>}
      {view.state !== 'running' && view.results.length > 0 && <CsvButton view={view} />}
      {view.state === 'running' && (
        <Button className="ml-auto" onClick={onStop}>
          {t('stop')}
        </Button>
      )}
      {total !== null && (
        <div className="absolute inset-x-0 -bottom-px flex h-0.75 items-center overflow-hidden">
          <ProgressBar label={t('progress')} value={view.read} max={total} />
        </div>
      )}
    </div>
  );
}
