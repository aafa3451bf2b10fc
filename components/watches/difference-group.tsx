'use client';

import { ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Skeleton } from '@/components/ui/panel';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { ErrorNote } from '@/components/ui/states';
import type { SavedWatch } from '@/lib/api/saved-watches';
import type { DifferenceGroup } from '@/lib/api/watch-differences';
import { isDescendant } from '@/lib/protocol/path';
import { useDifferences, type DifferencesFilter } from '@/lib/queries/watch-differences';
import { ApplicationRow } from './application-row';
import { ZnodeRow, type RowProps } from './difference-rows';
import { useWatchList } from './use-watch-list';

export interface GroupLineProps extends RowProps {
  readonly watch: SavedWatch;
  readonly filter: DifferencesFilter;
  readonly group: DifferenceGroup;
}

/** Returns the subtree to ignore so that this group disappears, or null if that would be the whole watch. */
function ignorableOf(watch: SavedWatch, { kind, path }: DifferenceGroup): string | null {
  return (kind === 'passing' || kind === 'consumers') && isDescendant(path, watch.path) ? path : null;
}

/** One line for many znodes. It expands to their rows. */
export function GroupLine(props: GroupLineProps) {
  const t = useTranslations('watches.differences');
  const readable = useReadablePath();
  const { cluster, watch, group } = props;
  const { ignore } = useWatchList(cluster);
  const [isOpen, setOpen] = useState(false);
  const { kind, path, count } = group;
  const ignorable = ignorableOf(watch, group);
  const code = () => (
    <span className="font-mono text-xs">
      <ReadablePath path={path} />
    </span>
  );
  return (
    <li>
      <div className="flex items-center pr-1.5 hover:bg-hover">
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
          className="flex min-h-10 min-w-0 grow items-center gap-1.5 px-3 py-1 text-left text-sm text-ink-2 focus-visible:-outline-offset-2"
        >
          <ChevronRight aria-hidden size={14} className={isOpen ? 'shrink-0 rotate-90' : 'shrink-0'} />
          <span className="min-w-0 wrap-anywhere">{t.rich(`groups.${kind}`, { count, path: code })}</span>
        </button>
        {ignorable !== null && (
          <Button
            tone="quiet"
            title={t('ignoreHint', { path: readable(ignorable) })}
            onClick={() => void ignore(watch, ignorable)}
          >
            {t('ignore')}
          </Button>
        )}
      </div>
      {isOpen && <GroupRows {...props} />}
    </li>
  );
}

function GroupRows({ cluster, watch, filter, group: { kind, path }, onView }: GroupLineProps) {
  const t = useTranslations('watches.differences');
  const { data, error, refetch } = useDifferences(cluster, watch, {
    ...filter,
    limit: 50,
    group: kind,
    path,
  });
  if (error !== null) return <ErrorNote error={error} onRetry={() => void refetch()} className="m-3" />;
  if (data?.isComplete !== true) return <Skeleton className="m-3 h-10" />;
  return (
    <ul className="bg-sunken *:border-t *:border-line">
      {data.applications.map((row) => (
        <li key={row.name + row.folders[0]}>
          <ApplicationRow {...{ row, onView }} watch={watch.path} />
        </li>
      ))}
      {data.znodes.map((row) => (
        <li key={row.first}>
          <ZnodeRow {...{ cluster, row, onView }} />
        </li>
      ))}
      {data.more > 0 && (
        <li className="px-1.5 py-1">
          <Button
            tone="quiet"
            onClick={() =>
              onView({ selected: watch.path, view: 'every', znode: kind === 'consumers' ? undefined : path })
            }
          >
            {t('moreInEvery', { count: data.more })}
          </Button>
        </li>
      )}
    </ul>
  );
}
