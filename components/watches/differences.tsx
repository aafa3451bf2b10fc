'use client';

import { Eye, SearchX } from 'lucide-react';
import { useEffect, useRef, useState, type ReactNode } from 'react';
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
import type { DifferenceGroup, DifferencesResponse } from '@/lib/api/watch-differences';
import { watchLimits } from '@/lib/api/watch-modes';
import { isDescendant, isWithin } from '@/lib/protocol/path';
import { useWatchRequests } from '@/lib/queries/saved-watches';
import { useDifferences, type DifferencesFilter } from '@/lib/queries/watch-differences';
import { GroupLine } from './difference-group';
import { RegistryRow, ZnodeRow, type RowProps } from './difference-rows';
import { useAllShown } from './use-all-shown';
import type { Start, Visit } from './visit';

export interface DifferencesProps extends RowProps {
  readonly watches: readonly SavedWatch[];
  readonly visit: Visit;
  readonly search?: string;
}

/** Shows what is different in each watch that has news. A single watch needs no heading. */
export function Differences({ watches, visit, search = '', ...rows }: DifferencesProps) {
  const isSingle = watches.length === 1;
  const shown = isSingle ? watches : watches.filter(visit.hasNews);
  if (shown.length === 0) return <NothingDifferent isSearched={search !== ''} />;
  return shown.map((watch) => (
    <Section
      key={watch.path}
      {...{ ...rows, watch, search }}
      start={visit.startOf(watch)}
      hasHeading={!isSingle}
    />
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
  readonly start: Start;
  readonly search: string;
  readonly hasHeading: boolean;
}

function Section({ cluster, watch, start, search, hasHeading, onView }: SectionProps) {
  const t = useTranslations('watches.differences');
  const clock = useClock();
  const [showsAll, setShowsAll] = useState(false);
  const filter = {
    after: start.after,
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
          <span className="shrink-0 text-ink-2">{t('since', { time: clock(start.at) })}</span>
        </h2>
      )}
      {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} className="m-3" />}
      {isLoaded ? (
        <Lines
          {...{ cluster, watch, start, filter, data, onView }}
          isWhole={search === '' && !isPlaceholderData && data.more === 0}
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
  readonly start: Start;
  readonly filter: DifferencesFilter;
  readonly data: DifferencesResponse;
  /** The lines stand for every unread change. */
  readonly isWhole: boolean;
  readonly empty: ReactNode;
}

/** Ignoring the path must not hide another line. */
function mayIgnore(
  watch: SavedWatch,
  { znodes, registries, groups }: DifferencesResponse,
  group: DifferenceGroup,
): boolean {
  const others = [
    ...znodes,
    ...registries,
    ...groups.filter(({ kind }) => kind === 'created' || kind === 'deleted'),
  ];
  return (
    group.kind === 'passing' &&
    isDescendant(group.path, watch.path) &&
    !others.some(({ path }) => isWithin(path, group.path))
  );
}

/** Says for which times the changes are unknown. */
function useDoubts({ watch: { path, pause }, start, data }: LinesProps): string[] {
  const t = useTranslations('watches');
  const [clock, gapText, readable] = [useClock(), useGapText(), useReadablePath()];
  const wasPaused = pause !== null && pause.to !== null && pause.to > start.at;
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
  const list = useRef<HTMLUListElement>(null);
  const doubts = [...new Set(useDoubts(props))];
  const groupKey = ({ kind, path }: DifferenceGroup): string => `${kind} ${path}`;
  const ids = [...data.znodes, ...data.registries].map(({ id }) => String(id));
  const keys = [...ids, ...data.groups.map(groupKey), ...doubts];
  const isRead = useAllShown(list, keys) && props.isWhole;
  useMarkedRead(
    cluster,
    watch,
    isRead && (watch.unread > 0 || (watch.isMuted && keys.length > 0)) ? data.position : 0,
  );
  if (keys.length === 0) return props.empty;
  return (
    <ul ref={list} aria-label={t('changes')} className="@container *:border-b *:border-line">
      {data.znodes.map((row) => (
        <li key={row.path} data-line={row.id}>
          <ZnodeRow {...{ cluster, row, onView }} />
        </li>
      ))}
      {data.registries.map((row) => (
        <li key={`below ${row.path}`} data-line={row.id}>
          <RegistryRow {...{ cluster, row, onView }} watch={watch.path} />
        </li>
      ))}
      {data.groups.map((group) => (
        <GroupLine
          key={groupKey(group)}
          line={groupKey(group)}
          {...{ cluster, watch, filter, group, onView }}
          mayIgnore={mayIgnore(watch, data, group)}
        />
      ))}
      {doubts.map((text) => (
        <li key={text} data-line={text}>
          <GapRow text={text} />
        </li>
      ))}
    </ul>
  );
}

function useMarkedRead(cluster: string, { path, seen }: SavedWatch, upTo: number): void {
  const { markSeen } = useWatchRequests(cluster);
  const isDue = seen < upTo;
  useEffect(() => {
    // After a failure the changes stay unread, and the next change tries again.
    if (isDue) markSeen({ upTo, watch: path }).catch(() => undefined);
  }, [isDue, upTo, path, markSeen]);
}
