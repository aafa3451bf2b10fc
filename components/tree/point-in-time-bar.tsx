'use client';

import { ArchiveRestore, FolderClock, History, X } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { usePageReading } from '@/components/ui/page-reading';
import { useReadablePath } from '@/components/ui/readable-path';
import { Time } from '@/components/ui/time';
import { useRecorder } from '@/lib/queries/recorder';
import { PointInTimePicker } from './point-in-time-picker';

export interface PointInTimeBarProps {
  readonly cluster: string;
  readonly at: number;
  /** The selected znode, whose subtree a restore applies to. */
  readonly path: string;
  /** Null returns to the live tree. */
  readonly onTime: (at: number | null) => void;
  /** Why a restore is not allowed. Null if it is. */
  readonly refused: string | null;
  readonly onRestore: () => void;
}

/** A banner for the tree at a point in time. It offers to return to the live tree, or to restore the subtree. */
export function PointInTimeBar({ cluster, at, path, onTime, refused, onRestore }: PointInTimeBarProps) {
  const t = useTranslations('tree.moment');
  const readable = useReadablePath();
  const since = useRecorder(cluster).data?.kept?.since ?? null;
  usePageReading({ isPast: true });
  return (
    <section
      aria-label={t('title')}
      className="flex flex-wrap items-center gap-x-3 gap-y-1.5 border-b border-line-strong bg-warn-soft px-3 py-1.5 text-sm"
    >
      <FolderClock aria-hidden size={15} className="shrink-0 text-warn-text" />
      <p className="min-w-0">
        <span className="font-medium text-warn-text">{t('title')}</span>{' '}
        <Time at={at} hasAge precise={at % 1_000 !== 0} className="font-medium" />{' '}
        <span className="text-ink-2">· {t('readOnly')}</span>
      </p>
      <span className="ml-auto flex flex-wrap gap-2">
        {since !== null && (
          <PointInTimePicker
            key={at}
            at={at}
            since={since}
            onChange={onTime}
            trigger={<Button icon={History}>{t('other')}</Button>}
          />
        )}
        <Button
          icon={ArchiveRestore}
          disabled={refused !== null}
          title={refused ?? t('restoreHint', { path: readable(path) })}
          onClick={onRestore}
        >
          {t('restore')}
        </Button>
        <Button tone="primary" icon={X} onClick={() => onTime(null)}>
          {t('now')}
        </Button>
      </span>
    </section>
  );
}

export interface PointInTimeButtonProps {
  readonly cluster: string;
  readonly onTime: (at: number) => void;
}

/** Opens the picker for a point in time. Renders nothing if no history is recorded. */
export function PointInTimeButton({ cluster, onTime }: PointInTimeButtonProps) {
  const t = useTranslations('tree.moment');
  const since = useRecorder(cluster).data?.kept?.since ?? null;
  if (since === null) return null;
  return (
    <PointInTimePicker
      at={null}
      since={since}
      onChange={onTime}
      trigger={<IconButton icon={FolderClock} label={t('choose')} />}
    />
  );
}
