'use client';

import {
  useCallback,
  useContext,
  useDeferredValue,
  useEffect,
  useRef,
  useState,
  type RefObject,
} from 'react';
import { useTranslations } from 'use-intl';
import { showFoundText } from '@/components/ui/found-text';
import { usePageReading } from '@/components/ui/page-reading';
import { PlanContext } from '@/components/ui/plan-offer';
import { takeBufferedKeys } from '@/components/ui/key-buffer';
import { EmptyState } from '@/components/ui/states';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { SearchView } from '@/lib/api/searches';
import { useJobs } from '@/lib/queries/jobs';
import { usePermissions } from '@/lib/queries/permissions';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useLiveSearch, type LiveSearch } from '@/lib/queries/searches';
import { SearchForm } from './search-form';
import { SearchResults, type ChosenResult } from './search-results';
import { SearchStatus } from './search-status';
import { keepInHistory, searchRequestOf, useSearchChoice } from './use-search-choice';

export interface SearchPaneProps {
  readonly cluster: ClusterInfo;
  /** The znode that the page shows beside the results. */
  readonly selected: string | null;
  readonly onSelect: (path: string, isInValue: boolean) => void;
}

/** Searches and replaces, in place of the tree. */
export function SearchPane({ cluster, selected, onSelect }: SearchPaneProps) {
  const t = useTranslations('search');
  const [choice, setChoice] = useSearchChoice();
  const field = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLUListElement>(null);
  const request = searchRequestOf(choice);
  const search = useLiveSearch(cluster.id, request, choice.run);
  const { view } = search;
  usePageReading({ at: view?.startedAt, busy: search.isRunning, onRefresh: search.refresh });
  useAddress(view?.id ?? null, field);
  useRefreshAfterJobs(cluster.id, search);
  const [chosen, onChoose] = useChosen(selected, (path, isInValue) => {
    keepInHistory(choice);
    onSelect(path, isInValue);
  });
  const { excluded, onToggle, refusalAt, replace } = useReplace(cluster, search, choice.replace ?? '');
  const replacement = useDeferredValue(replace === null ? null : choice.replace);
  const toFirst = (): void => {
    const first = list.current?.querySelector<HTMLElement>('[data-result]');
    first?.focus();
    first?.click();
  };
  const isEmpty = view?.state === 'done' && !view.limited && view.results.length === 0;
  return (
    <div data-wide-pane className="flex h-full min-h-0 flex-col bg-surface">
      <SearchForm
        choice={choice}
        field={field}
        onChange={(change) => void setChoice({ ...change, ...(!('replace' in change) && { run: null }) })}
        onEnter={search.searchAll}
        onDown={toFirst}
        onClose={() => void setChoice(closed, { history: 'push' }).then(focusTree)}
        replace={replace}
      />
      {request !== null && (
        <SearchStatus
          search={search}
          isReplacing={replacement !== null}
          onOpen={(path) => onChoose({ path, match: null })}
        />
      )}
      {usePointInTime() !== null && <p className="px-3 py-1 text-xs text-warn-text">{t('present')}</p>}
      {isEmpty && <EmptyState title={t('nothing')}>{t('nothingNext')}</EmptyState>}
      {view !== undefined && view.results.length > 0 && (
        <SearchResults
          ref={list}
          view={view}
          chosen={chosen}
          replacement={replacement}
          excluded={excluded}
          refusalAt={refusalAt}
          onChoose={onChoose}
          onToggle={onToggle}
          onLeave={() => field.current?.focus()}
        />
      )}
    </div>
  );
}

const closed = Object.fromEntries(
  ['search', 'in', 'text', 'syntax', 'case', 'name', 'value', 'replace', 'run'].map((key) => [key, null]),
);

const focusTree = (): void =>
  document.querySelector<HTMLElement>('[role=tree]')?.focus({ preventScroll: true });

/** Completes the address of a link, focuses the field, and keeps the run in the address. */
function useAddress(run: string | null, field: RefObject<HTMLInputElement | null>): void {
  const [{ in: subtree, path }, setChoice] = useSearchChoice();
  const isLink = subtree === null;
  useEffect(() => {
    if (!isLink) return;
    // A narrow screen shows either the results or the znode.
    const isHidden = field.current?.offsetParent === null;
    void setChoice({ in: path ?? '/', ...(isHidden && { path: null }) });
  }, [isLink, path, field, setChoice]);
  useEffect(() => {
    if (isLink) return;
    field.current?.focus();
    const typed = takeBufferedKeys();
    if (typed !== '') void setChoice(({ text }) => ({ text: text + typed }));
  }, [isLink, field, setChoice]);
  useEffect(() => {
    if (run !== null) void setChoice({ run });
  }, [run, setChoice]);
}

/** A replacement or its undo makes the results untrue. */
function useRefreshAfterJobs(cluster: string, { refresh }: LiveSearch): void {
  const jobs = useJobs(cluster).data?.jobs;
  const known = useRef<ReadonlySet<string> | null>(null);
  useEffect(() => {
    if (jobs === undefined) return;
    const ended = jobs
      .filter(
        ({ kind, state, done }) =>
          (kind === 'replaceText' || kind === 'restore') && state !== 'running' && done > 0,
      )
      .map(({ id, done }) => `${id} ${done}`);
    const before = known.current;
    known.current = new Set(ended);
    if (before !== null && ended.some((job) => !before.has(job))) refresh();
  }, [jobs, refresh]);
}

/** The chosen result counts only while the page shows its znode. */
function useChosen(selected: string | null, onSelect: SearchPaneProps['onSelect']) {
  const [last, setLast] = useState<ChosenResult | null>(null);
  const latest = useRef(onSelect);
  useEffect(() => void (latest.current = onSelect));
  const chosen = last?.path === selected ? last : null;
  useEffect(() => {
    showFoundText(chosen?.match ? { ...chosen.match.anchor } : null);
    return () => showFoundText(null);
  }, [chosen]);
  const onChoose = useCallback((next: ChosenResult) => {
    setLast(next);
    latest.current(next.path, next.match !== null);
  }, []);
  return [chosen, onChoose] as const;
}

function useReplace(cluster: ClusterInfo, { view, isRunning }: LiveSearch, replacement: string) {
  const t = useTranslations('search');
  const may = usePermissions(cluster.id);
  const plan = useContext(PlanContext);
  const isPast = usePointInTime() !== null;
  const [excluded, setExcluded] = useState<ReadonlySet<string>>(new Set());
  const onToggle = useCallback((path: string) => {
    setExcluded((before) => {
      const next = new Set(before);
      if (!next.delete(path)) next.add(path);
      return next;
    });
  }, []);
  const refusalAt = (path: string): string | null =>
    may.at('edit', path) && may.below('jobs', path) && may.below('read', path) ? null : t('kept.role');
  const results: SearchView['results'] = isRunning ? [] : (view?.results ?? []);
  // Values that cannot be replaced are sent too, so that the review names them.
  const chosen = results.flatMap(({ path, preview }) =>
    preview !== undefined && !excluded.has(path) && refusalAt(path) === null ? [{ path, ...preview }] : [],
  );
  const count = chosen.filter(({ kept }) => kept === null).length;
  const run = (): void => {
    const znodes = chosen.map(({ path, version, czxid }) => ({ path, version, czxid }));
    if (view?.pattern !== undefined && count > 0)
      plan?.({ kind: 'replaceText', ...view.pattern, replacement, znodes });
  };
  const canReplace = cluster.refusesChanges === null && !isPast && may.has('jobs') && may.has('edit');
  return { excluded, onToggle, refusalAt, replace: canReplace ? { count, run } : null };
}
