'use client';

import { useSyncExternalStore } from 'react';
import { useTranslations } from 'use-intl';
import { useStorageOwner } from '@/components/account/visitor';
import { Button } from '@/components/ui/button';
import { useChangeAction } from '@/components/ui/change-kinds';
import { ChangeRow, ChangeRows, OldNew } from '@/components/ui/change-row';
import { useDisplay } from '@/components/ui/display';
import { useReadablePath } from '@/components/ui/readable-path';
import { formatDuration } from '@/lib/base/format';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { useCluster } from '@/lib/queries/clusters';
import { hasMask } from '@/lib/queries/masks';
import { pagePaths } from '@/lib/queries/paths';
import { useVisibility } from '@/lib/queries/permissions';
import { noEntries, storedLog, visibleEntries, type StoredEntry } from './stored-log';
import { useBrowserWatches } from './browser-watches';
import type { WatchedScope } from './watch-notes';

export function useStoredEntries({ cluster, watches, selected }: WatchedScope): readonly StoredEntry[] {
  const owner = useStorageOwner(cluster);
  const notUploaded = useBrowserWatches(owner);
  const entries = useSyncExternalStore(
    storedLog.subscribe,
    () => storedLog.read(owner),
    () => noEntries,
  );
  const all = selected === undefined ? [...watches, ...notUploaded] : watches;
  const info = useCluster(cluster);
  return visibleEntries(entries, all, useVisibility(cluster)).map((entry) =>
    entry.preview !== undefined && hasMask(info, entry.path)
      ? { ...entry, preview: undefined, omitted: 'masked' }
      : entry,
  );
}

export interface StoredRowsProps {
  readonly cluster: string;
  readonly entries: readonly StoredEntry[];
}

export function StoredRows({ cluster, entries }: StoredRowsProps) {
  const t = useTranslations('watches.stored');
  const owner = useStorageOwner(cluster);
  if (entries.length === 0) return null;
  return (
    <>
      <div className="flex items-center justify-between gap-2 border-b border-line bg-sunken py-0.5 pr-1.5 pl-3 text-xs text-ink-2">
        {t('rows')}
        <Button tone="quiet" onClick={() => storedLog.write(owner, '')}>
          {t('clear')}
        </Button>
      </div>
      <ChangeRows label={t('rows')} items={entries} itemKey={({ id }) => id}>
        {(entry) => <StoredRow cluster={cluster} entry={entry} />}
      </ChangeRows>
    </>
  );
}

function StoredRow({ cluster, entry }: { readonly cluster: string; readonly entry: StoredEntry }) {
  const t = useTranslations('watches.stored');
  const readable = useReadablePath();
  const actionOf = useChangeAction();
  const { locale } = useDisplay();
  const { kind, path, at, group, gap, children, omitted, skipped, preview, repeats, by } = entry;
  if (gap !== undefined) {
    const time = formatDuration(Math.max(1_000, gap.ms ?? 0), locale);
    return (
      <ChangeRow
        at={at}
        action={{ ...actionOf('gap'), label: t('gap') }}
        subject={path === '' ? t('allSubtrees') : path}
        detail={gap.reason === 'away' ? t('away', { time }) : t('interrupted')}
      />
    );
  }
  const note = [
    group === 'subtree' && t('znodes', { count: repeats }),
    group === 'siblings' && t('latest', { name: readable(nodeName(path)) }),
    children !== undefined &&
      [children.from, t('children', { count: children.to })].filter((part) => part !== undefined).join(' → '),
    omitted !== undefined && t(`omitted.${omitted}`),
    preview !== undefined && skipped !== undefined && t('skipped', { count: skipped }),
    kind === 'set' && preview !== undefined && !entry.hasOld && skipped === undefined && t('noOld'),
    entry.isLate === true && t('late'),
  ]
    .filter((part) => part !== false)
    .join(' · ');
  const target = group === 'siblings' ? parentPath(path) : path;
  return (
    <ChangeRow
      at={at}
      action={actionOf(group === 'subtree' ? 'deleteTree' : kind)}
      subject={group === 'siblings' ? joinPath(target, '*') : path}
      repeats={group === 'subtree' ? 1 : repeats}
      detail={
        <span className="flex min-w-0 items-center gap-2" title={note === '' ? undefined : note}>
          {preview !== undefined && group === undefined && <OldNew {...preview} />}
          {note !== '' && <span className="min-w-0 shrink-2 truncate text-ink-3">{note}</span>}
        </span>
      }
      who={by === null ? undefined : t(`by.${by}`)}
      href={pagePaths.tree(cluster, target)}
    />
  );
}
