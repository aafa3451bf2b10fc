'use client';

import { Fragment, memo, useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { madeItem, type ListedChange } from '@/components/change-row/change-item';
import { groupChanges, groupOfOne, type ChangeGroup } from '@/components/change-row/group-changes';
import { GroupRow } from '@/components/change-row/group-row';
import { GapRow, RecordedChangeRow } from '@/components/change-row/recorded-change-row';
import { useClock } from '@/components/change-row/use-clock';
import { Link } from '@/components/ui/link';
import { useReadablePath } from '@/components/ui/readable-path';
import type { SavedWatch, WatchedChange } from '@/lib/api/saved-watches';
import { pagePaths } from '@/lib/queries/paths';
import { isUnread, sectionsOf, type Marker } from './sections';

export interface WatchRowsProps {
  readonly cluster: string;
  readonly changes: readonly WatchedChange[];
  /** Their read positions decide which rows have a dot. */
  readonly watches: readonly SavedWatch[];
  readonly hasOlder: boolean;
  /** Shows only the newest rows, with a link to the others, and does not expand repeats. */
  readonly rowsMax?: number;
  readonly onOpen: (id: number) => void;
}

export function WatchRows({ cluster, changes, watches, hasOlder, rowsMax, onOpen }: WatchRowsProps) {
  const t = useTranslations('watches');
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(new Set());
  const toggle = (key: string): void =>
    setExpanded(new Set(expanded.has(key) ? [...expanded].filter((one) => one !== key) : [...expanded, key]));
  const unread = new Set(changes.filter((change) => isUnread(watches, change)).map(({ id }) => id));
  const sections = sectionsOf(changes, watches, hasOlder);
  const lines = sections.flatMap(({ key: section, marker, changes: part }, index): ReactNode[] => {
    const items = part.map(madeItem);
    const loaded = { items, hasOlder: hasOlder && index === sections.length - 1, hasAllAuthors: true };
    const rowOf = (group: ChangeGroup, isNested: boolean): ReactNode => {
      const key = `${section} ${group.key}`;
      const [item] = group.items;
      if (item.kind !== 'made') return null;
      const { change } = item;
      if (group.kind === 'single')
        return (
          <SingleRow key={key} {...{ cluster, change, isNested, onOpen }} isUnread={unread.has(change.id)} />
        );
      return (
        <Fragment key={key}>
          <li>
            <GroupRow
              {...{ cluster, group, loaded }}
              expanded={expanded.has(key)}
              onToggle={rowsMax === undefined ? () => toggle(key) : undefined}
              onOpen={() => onOpen(change.id)}
              status={<Dot isUnread={unread.has(change.id)} />}
            />
          </li>
          {expanded.has(key) && group.items.map((one) => rowOf(groupOfOne(one), true))}
        </Fragment>
      );
    };
    const rows = groupChanges(items).map((group) => rowOf(group, false));
    return marker === null ? rows : [<MarkerRow key={section} marker={marker} />, ...rows];
  });
  if (lines.length === 0) return null;
  return (
    <>
      <ul aria-label={t('changes')} className="@container *:border-b *:border-line">
        {lines.slice(0, rowsMax)}
      </ul>
      {rowsMax !== undefined && (hasOlder || lines.length > rowsMax) && (
        <p className="px-3 py-2 text-xs">
          <Link href={pagePaths.watches(cluster)} className="link">
            {t('older')}
          </Link>
        </p>
      )}
    </>
  );
}

interface SingleRowProps extends Pick<WatchRowsProps, 'cluster' | 'onOpen'> {
  readonly change: ListedChange;
  readonly isNested: boolean;
  readonly isUnread: boolean;
}

/** Each new change renders the list again, and must not wait for hundreds of unchanged rows. */
const SingleRow = memo(function SingleRow({ onOpen, isUnread: hasDot, ...row }: SingleRowProps) {
  return (
    <li className={row.isNested ? 'bg-sunken' : undefined}>
      <RecordedChangeRow {...row} onOpen={() => onOpen(row.change.id)} status={<Dot isUnread={hasDot} />} />
    </li>
  );
});

/** A read row keeps the dot's space, so that the authors line up. */
function Dot({ isUnread: isShown }: { readonly isUnread: boolean }) {
  const t = useTranslations('watches');
  if (!isShown) return <span className="block size-2" />;
  return (
    <span
      role="img"
      aria-label={t('unread')}
      className="block size-2 rounded-full bg-accent forced-colors:bg-[CanvasText]"
    />
  );
}

function MarkerRow({ marker }: { readonly marker: Marker }) {
  const t = useTranslations('watches');
  const clock = useClock();
  const readable = useReadablePath();
  if (marker.kind === 'seen')
    return (
      <li className="bg-sunken px-3 py-1.5 text-xs text-ink-2">{t('seenAt', { time: clock(marker.at) })}</li>
    );
  const { path, from, to } = marker;
  return (
    <li>
      <GapRow text={t('pastPause', { path: readable(path), from: clock(from), to: clock(to) })} />
    </li>
  );
}
