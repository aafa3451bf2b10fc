'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { useChangeAction, type ChangeAction } from '@/components/ui/change-kinds';
import { ChangeRow, ChangeRows, OldNew } from '@/components/ui/change-row';
import { useDisplay } from '@/components/ui/display';
import { useReadablePath } from '@/components/ui/readable-path';
import { formatDuration } from '@/lib/base/format';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { pagePaths } from '@/lib/queries/paths';
import { unseenOf, type WatchEntry } from './watch-log';

export interface EntryText {
  readonly action: ChangeAction;
  readonly subject: string;
  /** Says what the row cannot show, and why. It may be empty. */
  readonly note: string;
  /** The znode that the row leads to. */
  readonly target: string | null;
}

/** Returns the words of an entry, which rows, toasts and desktop notifications share. */
export function useEntryText(): (entry: WatchEntry) => EntryText {
  const t = useTranslations('watches');
  const readable = useReadablePath();
  const actionOf = useChangeAction();
  const { locale } = useDisplay();
  return (entry) => {
    const { kind, path, group, gap, children, omitted, skipped, preview } = entry;
    if (gap !== undefined) {
      return {
        action: { ...actionOf('gap'), label: t('gap') },
        subject: path === '' ? t('allSubtrees') : path,
        note: t(`gaps.${gap.reason}`, { time: formatDuration(Math.max(1_000, gap.ms ?? 0), locale) }),
        target: null,
      };
    }
    const notes = [
      group === 'subtree' && t('notes.znodes', { count: entry.repeats }),
      group === 'siblings' && t('notes.latest', { name: readable(nodeName(path)) }),
      children?.from !== undefined && t('notes.childrenFrom', { from: children.from, to: children.to }),
      children !== undefined && children.from === undefined && t('children', { count: children.to }),
      omitted !== undefined && t(`omitted.${omitted}`),
      preview !== undefined && skipped !== undefined && t('notes.skipped', { count: skipped }),
      kind === 'set' && preview !== undefined && !entry.hasOld && skipped === undefined && t('notes.noOld'),
      entry.isLate === true && t('notes.late'),
    ];
    const target = group === 'siblings' ? parentPath(path) : path;
    return {
      action: actionOf(group === 'subtree' ? 'deleteTree' : kind),
      subject: group === 'siblings' ? joinPath(target, '*') : path,
      note: notes.filter((note) => note !== false).join(' · '),
      target,
    };
  };
}

function EntryDetail({ entry, note }: { readonly entry: WatchEntry; readonly note: string }) {
  const preview = entry.group === undefined ? entry.preview : undefined;
  return (
    <span className="flex min-w-0 items-center gap-2" title={note === '' ? undefined : note}>
      {preview !== undefined && <OldNew {...preview} />}
      {note !== '' && <span className="min-w-0 shrink-2 truncate text-ink-3">{note}</span>}
    </span>
  );
}

export interface WatchRowsProps {
  readonly cluster: string;
  readonly entries: readonly WatchEntry[];
  /** Entries after this position are marked as new. */
  readonly seen: number;
}

export function WatchRows({ cluster, entries, seen }: WatchRowsProps) {
  const t = useTranslations('watches');
  const textOf = useEntryText();
  return (
    <ChangeRows label={t('changes')} items={entries} itemKey={({ id }) => id}>
      {(entry) => {
        const { action, subject, note, target } = textOf(entry);
        return (
          <ChangeRow
            at={entry.at}
            action={action}
            subject={subject}
            repeats={entry.group === 'subtree' ? 1 : entry.repeats}
            detail={(note !== '' || entry.preview !== undefined) && <EntryDetail entry={entry} note={note} />}
            who={entry.by === null ? undefined : t(`by.${entry.by}`)}
            status={unseenOf(entry, seen) > 0 ? <Badge tone="accent">{t('new')}</Badge> : undefined}
            href={target === null ? undefined : pagePaths.tree(cluster, target)}
          />
        );
      }}
    </ChangeRows>
  );
}
