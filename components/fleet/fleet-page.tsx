'use client';

import { useQuery } from '@tanstack/react-query';
import { Plus, SearchX, Server } from 'lucide-react';
import { parseAsArrayOf, parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import { useCallback, useDeferredValue, useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { Button, buttonClass } from '@/components/ui/button';
import { clusterStates, isTroubled, StateIcon, stateTextClass } from '@/components/ui/cluster-state';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { PageHeader, Skeleton } from '@/components/ui/panel';
import { useProblemText } from '@/components/ui/problem-text';
import { sortFromText, sortToText, type Sort } from '@/components/ui/sort';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import { Since } from '@/components/ui/values';
import type { Problem } from '@/lib/api/problems';
import { clustersPollMs, clustersQuery } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { usePolling } from '@/lib/queries/refresh';
import { FleetFilters } from './fleet-filters';
import { filtered, stateFilters, worstFirst, type FleetRow } from './fleet-rows';
import { FleetTable } from './fleet-table';

/** All clusters, worst first. */
export function FleetPage() {
  const t = useTranslations('fleet');
  const { data, error, isError, refetch } = useQuery({
    ...clustersQuery,
    ...usePolling(clustersPollMs),
  });
  const rows = useMemo(() => data && worstFirst(data.clusters, isError), [data, isError]);
  return (
    <main className="flex min-h-0 flex-col px-3 py-4 sm:px-5">
      {rows === undefined && isError ? (
        <ErrorState error={error} onRetry={() => void refetch()} />
      ) : rows === undefined ? (
        <>
          <Skeleton className="mb-3 h-7 w-48" />
          <Skeleton className="mb-3 h-10" />
          <Skeleton className="h-43" />
        </>
      ) : rows.length === 0 ? (
        <NoClusters />
      ) : (
        <>
          <PageHeader title={t('title')}>
            <AddCluster />
          </PageHeader>
          {isError && <ErrorNote error={error} onRetry={() => void refetch()} className="mb-3" />}
          {data?.consoleProblems?.map((problem, index) => (
            <ConsoleProblem key={index} problem={problem} />
          ))}
          <Summary rows={rows} />
          <FilteredFleet rows={rows} />
        </>
      )}
    </main>
  );
}

function AddCluster() {
  const t = useTranslations('fleet');
  if (!useVisitor().mayChangeSettings) return null;
  return (
    <Link href={pagePaths.addCluster()} className={buttonClass()}>
      <Plus aria-hidden size={14} />
      {t('add')}
    </Link>
  );
}

/** A user who may add clusters is sent to that page instead. */
function NoClusters() {
  const t = useTranslations('fleet.empty');
  const rights = (
    <Link href={pagePaths.rights()} className={buttonClass()}>
      {t('rights')}
    </Link>
  );
  return (
    <EmptyState icon={Server} heading="h1" title={t('title')} actions={rights}>
      {t('next')}
    </EmptyState>
  );
}

function ConsoleProblem({ problem }: { readonly problem: Problem }) {
  const t = useTranslations('fleet');
  const { is, next } = useProblemText();
  const state = problem.tone === 'danger' ? 'danger' : 'warn';
  return (
    <div
      className={cx(
        'mb-3 flex gap-2 rounded-base px-3 py-2',
        state === 'danger' ? 'bg-danger-soft' : 'bg-warn-soft',
      )}
    >
      <StateIcon state={state} className="mt-0.75" />
      <div className="min-w-0 wrap-anywhere text-ink-2">
        <p>
          <span className={cx('mr-1 font-medium', stateTextClass[state])}>{is(problem)}</span>{' '}
          <span className="text-xs">{t.rich('problemAge', { age: () => <Since at={problem.since} /> })}</span>
        </p>
        <p>{next(problem)}</p>
      </div>
    </div>
  );
}

function Summary({ rows }: { readonly rows: readonly FleetRow[] }) {
  const t = useTranslations('fleet');
  const counts = clusterStates
    .map((state) => ({ state, count: rows.filter((row) => row.state === state).length }))
    .filter(({ count }) => count > 0);
  const { state, count } = counts[0]!;
  const total = rows.length;
  const others = rows
    .filter(({ health }) => health?.downSubjects === undefined)
    .reduce((sum, { health }) => sum + (health?.otherProblemCount ?? 0), 0);
  return (
    <section className="mb-3 flex flex-wrap items-center gap-x-6 gap-y-1 rounded-base border border-line bg-surface px-3 py-2.25">
      <h2 className="flex items-center gap-2 text-md">
        <StateIcon state={state} className="size-4.5" />
        {isTroubled(state)
          ? t('summary.problems', {
              count: rows.filter((row) => isTroubled(row.state)).length,
              total,
            })
          : t(`summary.${state}`, { count, total })}
      </h2>
      {others > 0 && <p className="text-warn-text">{t('otherProblems', { count: others })}</p>}
      {counts.length > 1 && (
        <ul className="flex flex-wrap gap-x-4 gap-y-1 text-ink-2 sm:ml-auto">
          {counts.map((one) => (
            <li key={one.state} className="tnum flex items-center gap-1.5">
              <StateIcon state={one.state} />
              {t('stateCount', { state: t(`states.${one.state}`), count: one.count })}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

const params = {
  text: parseAsString.withDefault(''),
  labels: parseAsArrayOf(parseAsString).withDefault([]),
  state: parseAsStringLiteral(stateFilters).withDefault('all'),
  sort: parseAsString,
};
const urlOptions = { urlKeys: { text: 'q', labels: 'label' }, throttleMs: 200 } as const;

function FilteredFleet({ rows }: { readonly rows: readonly FleetRow[] }) {
  const t = useTranslations('fleet');
  const [query, setQuery] = useQueryStates(params, urlOptions);
  // Typing stays responsive while hundreds of rows are rendered.
  const shown = useDeferredValue(useMemo(() => filtered(rows, query), [rows, query]));
  const sort = useMemo(() => sortFromText(query.sort), [query.sort]);
  const onSort = useCallback((next: Sort | null) => void setQuery({ sort: sortToText(next) }), [setQuery]);
  const clear = () => void setQuery({ text: null, labels: null, state: null });
  const hasLabels = rows.some(({ labels }) => Object.keys(labels).length > 0);
  return (
    <>
      <FleetFilters
        rows={rows}
        matching={shown.length}
        filter={query}
        onChange={(next) => void setQuery(next)}
      />
      {shown.length === 0 ? (
        <EmptyState
          icon={SearchX}
          title={t('noMatch')}
          actions={<Button onClick={clear}>{t('clear')}</Button>}
        />
      ) : (
        <FleetTable rows={shown} hasLabels={hasLabels} sort={sort} onSort={onSort} />
      )}
    </>
  );
}
