'use client';

import { Download } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { ProgressBar } from '@/components/ui/progress-bar';
import { ReadablePath } from '@/components/ui/readable-path';
import { saveText } from '@/components/ui/save-text';
import { SpeedNote } from '@/components/ui/speed-note';
import { ErrorNote } from '@/components/ui/states';
import { TreeOriginNote } from '@/components/ui/tree-origin';
import { ApiError, type ApiErrorCode } from '@/lib/api/errors';
import type { SearchView } from '@/lib/api/searches';
import { csvLine, csvMark } from '@/lib/base/csv';
import { protectCell } from '@/lib/base/csv-texts';
import type { LiveSearch } from '@/lib/queries/searches';

export interface SearchStatusProps {
  readonly search: LiveSearch;
  readonly isReplacing: boolean;
  readonly onOpen: (path: string) => void;
}

/** Says what was found, and what a search or a replacement does not cover. */
export function SearchStatus({ search, ...notes }: SearchStatusProps) {
  const t = useTranslations('search');
  const { view, isRunning } = search;
  const error =
    search.error ?? (view?.error && new ApiError(view.error.code as ApiErrorCode, view.error.message));
  const total = isRunning && view?.expected ? Math.max(view.expected, view.read) : null;
  return (
    <div className="relative border-b border-line py-1 pr-2 pl-3 text-xs">
      <div className="flex min-h-7 flex-wrap items-center justify-end gap-x-2">
        <p role="status" className="tnum grow font-medium">
          {view === undefined ? isRunning && t('starting') : <Summary view={view} />}
        </p>
        {view?.state === 'running' && <Button onClick={search.stop}>{t('stop')}</Button>}
        {view?.limited === true && <Button onClick={search.searchAll}>{t('all')}</Button>}
        {!isRunning && view !== undefined && view.results.length > 0 && (
          <IconButton icon={Download} label={t('csv')} onClick={() => save(view)} />
        )}
      </div>
      <SpeedNote speed={view?.speed} className="pb-0.5" />
      {view !== undefined && <Notes view={view} {...notes} />}
      {view?.source === 'recorder' && <TreeOriginNote origin={view} />}
      {error && <ErrorNote error={error} className="my-1" />}
      {total !== null && (
        <div className="absolute inset-x-0 -bottom-px flex h-0.75 items-center overflow-hidden">
          <ProgressBar label={t('progress')} value={view!.read} max={total} />
        </div>
      )}
    </div>
  );
}

function Summary({ view }: { readonly view: SearchView }) {
  const t = useTranslations('search');
  const counts = { found: view.results.length, read: view.read };
  if (view.limited && view.read === 0 && view.expected !== null) return t('large', { total: view.expected });
  if (view.limited) return t('limited', counts);
  if (view.full) return t('full', counts);
  return t(`states.${view.state}`, counts);
}

function Notes({
  view,
  isReplacing,
  onOpen,
}: Omit<SearchStatusProps, 'search'> & { readonly view: SearchView }) {
  const t = useTranslations('search');
  const { results, masked, unreadable, undecoded } = view;
  const keptAs = (why: string): number => results.filter(({ preview }) => preview?.kept === why).length;
  const isCutShort = view.full || view.limited || view.state === 'stopped' || view.state === 'failed';
  const counts = {
    masked,
    undecoded,
    unreadable: unreadable - masked,
    binary: isReplacing ? keptAs('binary') : 0,
    owned: isReplacing ? keptAs('ephemeral') + keptAs('system') : 0,
    cutShort: isReplacing && isCutShort ? results.length : 0,
  };
  return (['cutShort', 'masked', 'undecoded', 'binary', 'owned', 'unreadable'] as const).map((note) => {
    if (counts[note] <= 0) return null;
    const text = t(`notes.${note}`, { count: counts[note] });
    if (note !== 'masked' && note !== 'unreadable' && note !== 'undecoded')
      return (
        <p key={note} className="pb-0.5 text-warn-text">
          {text}
        </p>
      );
    const paths = [...view.skipped[note]].sort();
    return (
      <details key={note} open={counts[note] === 1}>
        <summary className="cursor-pointer py-1 text-warn-text">{text}</summary>
        <div className="max-h-39 overflow-y-auto">
          {paths.map((path) => (
            <button
              key={path}
              type="button"
              onClick={() => onOpen(path)}
              className="link block h-6 max-w-full -outline-offset-2"
            >
              <ReadablePath path={path} truncate />
            </button>
          ))}
        </div>
        {counts[note] > paths.length && t('notes.more', { count: counts[note] - paths.length })}
      </details>
    );
  });
}

/** Saves the results as CSV. The file is built in the browser, which already has the data. */
function save(view: SearchView): void {
  const lines = view.results.map(({ path, places, excerpt, bytes }) =>
    csvLine([path, places.join(' '), protectCell(excerpt ?? ''), bytes]),
  );
  const head = csvLine(['path', 'where', 'excerpt', 'bytes']);
  saveText('zoodeck-search.csv', 'text/csv', csvMark + head + lines.join(''));
}
