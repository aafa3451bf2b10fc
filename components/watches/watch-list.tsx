'use client';

import { Info } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { ChangePath } from '@/components/ui/change-path';
import { cx } from '@/components/ui/cx';
import type { SavedWatchesResponse } from '@/lib/api/saved-watches';
import { useWatchTexts } from './use-watch-texts';
import { WatchMenu } from './watch-menu';

export interface WatchListProps {
  readonly cluster: string;
  readonly list: SavedWatchesResponse;
  readonly selected: string | undefined;
  readonly onSelect: (path: string | null) => void;
}

export function WatchList({ cluster, list, selected, onSelect }: WatchListProps) {
  const t = useTranslations('watches');
  const texts = useWatchTexts();
  return (
    <ul data-watch-list aria-label={t('paths')}>
      <Entry
        isSelected={selected === undefined}
        onSelect={() => onSelect(null)}
        aside={<IconButton icon={Info} label={t('about')} hint={t(`sources.${list.source}`)} />}
      >
        {t('all')}
      </Entry>
      {list.watches.map((watch) => {
        const { text, isWarning } = texts.summary(watch);
        return (
          <Entry
            key={watch.path}
            count={<Count count={watch.differences ?? 0} />}
            isSelected={selected === watch.path}
            onSelect={() => onSelect(watch.path)}
            aside={<WatchMenu cluster={cluster} watch={watch} />}
          >
            <ChangePath path={watch.path} />
            <span
              title={text}
              className={cx('line-clamp-2 text-xs', isWarning ? 'text-warn-text' : 'text-ink-2')}
            >
              {text}
            </span>
          </Entry>
        );
      })}
    </ul>
  );
}

function Count({ count }: { readonly count: number }) {
  const t = useTranslations('watches.differences');
  return (
    count > 0 && (
      <span role="img" aria-label={t('count', { count })} className="tnum font-semibold text-accent-text">
        {t('number', { count })}
      </span>
    )
  );
}

interface EntryProps {
  readonly count?: ReactNode;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
  readonly aside: ReactNode;
  readonly children: ReactNode;
}

function Entry({ count, isSelected, onSelect, aside, children }: EntryProps) {
  return (
    <li
      className={cx(
        'flex items-center border-b border-line pr-1.5',
        isSelected ? 'bg-selected' : 'hover:bg-hover',
      )}
    >
      <button
        type="button"
        aria-current={isSelected || undefined}
        onClick={onSelect}
        className="flex min-h-11 min-w-0 grow items-center gap-2 py-2 pr-1 pl-3 text-left text-sm focus-visible:-outline-offset-2"
      >
        <span className="flex min-w-0 grow flex-col gap-0.5">{children}</span>
        {count}
      </button>
      {aside}
    </li>
  );
}
