'use client';

import { Eye, SearchX } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { GapRow } from '@/components/change-row/recorded-change-row';
import { useGapText } from '@/components/change-row/use-change-words';
import { useClock } from '@/components/change-row/use-clock';
import { Button } from '@/components/ui/button';
import { ChangePath } from '@/components/ui/change-path';
import { Skeleton } from '@/components/ui/panel';
import { useReadablePath } from '@/components/ui/readable-path';
import { CompactEmptyState, ErrorNote } from '@/components/ui/states';
import type { SavedWatch } from '@/lib/api/saved-watches';
import type { ApplicationDifference, DifferencesResponse } from '@/lib/api/watch-differences';
import { isLeading, watchLimits } from '@/lib/api/watch-modes';
import { useDifferences, type DifferencesFilter } from '@/lib/queries/watch-differences';
import { ApplicationRow } from './application-row';
import { GroupLine } from './difference-group';
import { ZnodeRow, type RowProps } from './difference-rows';
import { hasNews, readAt } from './unread';

export interface DifferencesProps extends RowProps {
  readonly watches: readonly SavedWatch[];
  readonly search?: string;
}

/** Shows what is different in each watch that has news. A single watch needs no heading. */
export function Differences({ watches, search = '', ...rows }: DifferencesProps) {
  const isSingle = watches.length === 1;
  const shown = isSingle ? watches : watches.filter(hasNews);
  if (shown.length === 0) return <NothingDifferent isSearched={search !== ''} />;
  return shown.map((watch) => (
    <Section key={watch.path} {...{ ...rows, watch, search }} hasHeading={!isSingle} />
  ));
}

function NothingDifferent({ isSearched }: { readonly isSearched: boolean }) {
  const t = useTranslations('watches.differences');
  return (
    <CompactEmptyState icon={isSearched ? SearchX : Eye} title={t(isSearched ? 'noMatch' : 'none')}>
      {t(isSearched ? 'noMatchNext' : 'noneNext')}
    </CompactEmptyState>
  );
}

interface SectionProps extends RowProps {
  readonly watch: SavedWatch;
  readonly search: string;
  readonly hasHeading: boolean;
}

function Section({ cluster, watch, search, hasHeading, onView }: SectionProps) {
  const t = useTranslations('watches.differences');
  const clock = useClock();
  const [showsAll, setShowsAll] = useState(false);
  const filter = {
    after: watch.seen,
    ...(search !== '' && { q: search }),
    ...(showsAll && { limit: watchLimits.differences }),
  };
  const { data, error, isPlaceholderData, refetch } = useDifferences(cluster, watch, filter);
  const isLoaded = data?.isComplete === true;
  return (
    <section aria-label={hasHeading ? watch.path : undefined} aria-busy={!isLoaded || isPlaceholderData}>
      {hasHeading && (
        <h2 className="flex items-center gap-3 border-b border-line bg-sunken px-3 py-1.5 text-xs font-normal">
          <span className="min-w-0 grow">
            <ChangePath path={watch.path} />
          </span>
          <span className="shrink-0 text-ink-2">{t('since', { time: clock(readAt(watch)) })}</span>
        </h2>
      )}
      {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} className="m-3" />}
      {isLoaded ? (
        <Lines
          {...{ cluster, watch, filter, data, onView }}
          empty={
            hasHeading ? (
              <p className="border-b border-line px-3 py-2 text-ink-2">
                {t(search === '' ? 'none' : 'noMatch')}
              </p>
            ) : (
              <NothingDifferent isSearched={search !== ''} />
            )
          }
        />
      ) : (
        error === null && <Skeleton className="m-3 h-10" />
      )}
      {isLoaded && data.more > 0 && (
        <p className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-2 text-xs text-ink-2">
          {t(showsAll ? 'cut' : 'more', { count: data.more })}
          {!showsAll && <Button onClick={() => setShowsAll(true)}>{t('showMore')}</Button>}
        </p>
      )}
    </section>
  );
}

interface LinesProps extends RowProps {
  readonly watch: SavedWatch;
  readonly filter: DifferencesFilter;
  readonly data: DifferencesResponse;
  readonly empty: ReactNode;
}

/** Says for which times the changes are unknown. */
function useDoubts({ watch, data }: LinesProps): string[] {
  const { path, pause } = watch;
  const t = useTranslations('watches');
  const clock = useClock();
  const gapText = useGapText();
  const readable = useReadablePath();
  const wasPaused = pause !== null && pause.to !== null && pause.to > readAt(watch);
  return [
    ...(wasPaused
      ? [t('pastPause', { path: readable(path), from: clock(pause.from), to: clock(pause.to!) })]
      : []),
    ...data.gaps.map(gapText),
    ...(data.hasMoreGaps ? [t('differences.moreGaps')] : []),
    ...(data.comparedFrom === null
      ? []
      : [t('differences.comparedFrom', { time: clock(data.comparedFrom) })]),
  ];
}

function Lines(props: LinesProps) {
  const t = useTranslations('watches');
  const { cluster, watch, filter, data, onView } = props;
  const { applications, znodes, groups } = data;
  const doubts = [...new Set(useDoubts(props))];
  if ([applications, znodes, groups, doubts].every(({ length }) => length === 0)) return props.empty;
  const rowsOf = (some: readonly ApplicationDifference[]): ReactNode =>
    some.map((row) => (
      <li key={row.name + row.folders[0]}>
        <ApplicationRow {...{ row, onView }} watch={watch.path} />
      </li>
    ));
  return (
    <ul aria-label={t('changes')} className="@container *:border-b *:border-line">
      {rowsOf(applications.filter(isLeading))}
      {znodes.map((row) => (
        <li key={row.path}>
          <ZnodeRow {...{ cluster, row, onView }} />
        </li>
      ))}
      {rowsOf(applications.filter((row) => !isLeading(row)))}
      {groups.map((group) => (
        <GroupLine key={`${group.kind} ${group.path}`} {...{ cluster, watch, filter, group, onView }} />
      ))}
      {doubts.map((text) => (
        <li key={text}>
          <GapRow text={text} />
        </li>
      ))}
    </ul>
  );
}
