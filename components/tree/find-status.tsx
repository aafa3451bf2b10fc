'use client';

import { useQuery } from '@tanstack/react-query';
import { useEffect, useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useErrorLine } from '@/components/ui/server-text';
import type { SearchResult } from '@/lib/api/searches';
import { clockOf } from '@/lib/base/format';
import { ancestorPaths, parentPath, pathError } from '@/lib/protocol/path';
import { completionQuery } from '@/lib/queries/completion';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useLiveSearch, type LiveSearch } from '@/lib/queries/searches';
import { foundZnodesOf } from './found-znodes';
import { matcherOf, type FoundZnodes } from './tree-filter';

export interface FindStatusProps {
  readonly cluster: string;
  /** The subtree to search. It is the root, unless the console may not read that. */
  readonly start: string;
  readonly text: string;
  /** The matches that have a row. */
  readonly matches: readonly string[];
  readonly onFound: (found: FoundZnodes | null) => void;
  readonly onSearchValues: () => void;
}

/** Looks for the field's text in closed folders, and says how far it has got. */
export function FindStatus(props: FindStatusProps) {
  return props.text.startsWith('/') ? <PathStatus {...props} /> : <WordStatus {...props} />;
}

function useReport(paths: readonly string[], onFound: FindStatusProps['onFound']): void {
  useEffect(() => {
    onFound(foundZnodesOf(paths));
    return () => onFound(null);
  }, [paths, onFound]);
}

function PathStatus({ cluster, text, onFound }: FindStatusProps) {
  const t = useTranslations('tree.find');
  const isPast = usePointInTime() !== null;
  const slash = text.lastIndexOf('/');
  const parent = text.slice(0, slash) || '/';
  const isWanted = !isPast && pathError(parent) === null;
  const { data } = useQuery(
    completionQuery(cluster, isWanted ? { parent, prefix: text.slice(slash + 1) } : null),
  );
  const paths = useMemo(
    () => (data ?? []).filter((path) => isWanted && parentPath(path) === parent && startsAs(path, text)),
    [data, isWanted, parent, text],
  );
  useReport(paths, onFound);
  return <Line text={t('path')} />;
}

const startsAs = (path: string, text: string): boolean => path.toLowerCase().startsWith(text.toLowerCase());

/** Until a new search has ended, the matches of the last one stay as far as they still match. */
function useFoundPaths({ view, isRunning }: LiveSearch, text: string): readonly string[] {
  const { zone } = useDisplay();
  const [last, setLast] = useState<readonly SearchResult[]>([]);
  const results = view?.results;
  if (!isRunning && results !== undefined && results !== last) setLast(results);
  return useMemo(() => {
    const isMatch = matcherOf({ text, clock: clockOf(zone) });
    const earlier = isRunning ? last.filter(({ path }) => isMatch(path)) : [];
    return [...new Set([...earlier, ...(results ?? [])].map(({ path }) => path))];
  }, [results, isRunning, last, text, zone]);
}

function WordStatus({ cluster, start, text, matches, onFound, onSearchValues }: FindStatusProps) {
  const t = useTranslations('tree.find');
  const isPast = usePointInTime() !== null;
  const errorLine = useErrorLine();
  const search = useLiveSearch(cluster, isPast ? null : { path: start, text, places: ['name'], words: true });
  const paths = useFoundPaths(search, text);
  useReport(paths, onFound);
  const { view } = search;
  const inside = useMemo(() => {
    const shown = new Set(matches);
    return paths.filter((path) => ancestorPaths(path).some((above) => shown.has(above))).length;
  }, [paths, matches]);
  const counts = { count: matches.length };
  const total = t('matches', { ...counts, inside });
  const found = start === '/' ? total : t('below', { found: total, path: start });
  if (isPast) return <Line text={t('open', counts)} />;
  if (search.isRunning) {
    const stop = view === undefined ? undefined : { label: t('stop'), run: search.stop };
    return <Line text={t('running', counts)} action={stop} />;
  }
  const again = { label: t('again'), run: search.searchAll };
  if (view === undefined || view.state !== 'done') {
    const error = search.error ?? view?.error;
    return (
      <Line text={t('incomplete', counts)} title={error ? errorLine(error) : undefined} action={again} />
    );
  }
  if (view.limited) {
    const label = view.expected === null ? t('all') : t('allOf', { total: view.expected });
    const part = view.read === 0 ? t('open', counts) : t('part', { ...counts, read: view.read });
    return <Line text={part} action={{ label, run: search.searchAll }} />;
  }
  const values = { label: t('values'), run: onSearchValues };
  if (view.full) return <Line text={t('full', counts)} />;
  if (view.unreadable === 0) return <Line text={found} action={values} />;
  return <Line text={t('unreadable', { found, count: view.unreadable })} action={values} />;
}

interface LineProps {
  readonly text: string;
  readonly title?: string | undefined;
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
}

function Line({ text, title, action }: LineProps) {
  return (
    <>
      <p role="status" title={title} className="tnum min-w-0 grow py-1 text-xs text-ink-3">
        {text}
      </p>
      {action !== undefined && (
        <button type="button" onClick={action.run} className="link h-7 shrink-0 px-2 text-xs">
          {action.label}
        </button>
      )}
    </>
  );
}
