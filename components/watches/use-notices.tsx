'use client';

import { useRouter } from 'next/navigation';
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useStorageOwner } from '@/components/account/visitor';
import { OldNew } from '@/components/ui/change-row';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { covers } from './coverage';
import { notifyDesktop } from './desktop';
import { NoticePace } from './notice-pace';
import { useWatchList } from './use-watch-list';
import type { ShownLog } from './use-watch-log';
import { unseenOf } from './watch-log';
import { useEntryText } from './watch-rows';

export interface NoticeOptions {
  /** The list of changes is on screen, so a toast would only repeat it. */
  readonly isListed: boolean;
  /** Whether this tab sends the desktop notifications. */
  readonly isWriting: () => boolean;
}

/** Announces new changes. There is only ever one toast, which the next change replaces. */
export function useNotices(cluster: string, log: ShownLog, { isListed, isWriting }: NoticeOptions): void {
  const t = useTranslations('watches');
  const readable = useReadablePath();
  const toast = useToast();
  const router = useRouter();
  const textOf = useEntryText();
  const owner = useStorageOwner(cluster);
  const name = useCluster(cluster)?.label ?? cluster;
  const { watches } = useWatchList(cluster);
  const [pace] = useState(() => new NoticePace());
  const handled = useRef(log.seq);
  useEffect(() => {
    const since = Math.max(handled.current, log.seen);
    handled.current = log.seq;
    const fresh = log.entries.filter((entry) => unseenOf(entry, since) > 0);
    const due = watches.filter(
      (watch) =>
        watch.isMuted !== true &&
        fresh.some((entry) => covers(watch, entry)) &&
        pace.admits(watch.path, Date.now()),
    );
    const entry = fresh.find((one) => due.some((watch) => covers(watch, one)));
    if (entry === undefined) return;
    const { action, subject, note, target } = textOf(entry);
    const title = t('notice', {
      action: action.label,
      subject: readable(subject),
      count: entry.group === 'subtree' ? 1 : entry.unseen,
    });
    const preview = entry.group === undefined ? entry.preview : undefined;
    const others = log.unseen - entry.unseen;
    const notes = [note, others > 0 ? t('others', { count: others }) : ''].filter(Boolean).join(' · ');
    const onClick = (): void => router.push(pagePaths.tree(cluster, target ?? undefined));
    if (isWriting() && !document.hasFocus()) {
      const values = [preview?.before, preview?.after].filter((text) => text !== undefined).join(' → ');
      const field = preview?.field === undefined ? '' : `${preview.field}: `;
      notifyDesktop(owner, {
        title,
        body: [field + values, notes, name].filter(Boolean).join('\n'),
        onClick,
      });
    }
    if (document.hidden || isListed) return;
    toast({
      id: 'watches',
      title,
      detail: (
        <span className="mt-0.5 flex flex-col gap-0.5">
          {preview !== undefined && <OldNew {...preview} />}
          {notes}
        </span>
      ),
      action: { label: t('open'), onClick },
    });
  });
}
