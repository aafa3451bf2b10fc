'use client';

import { Eye, X } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { IconButton } from '@/components/ui/button';
import { AlertDialog, Dialog } from '@/components/ui/dialog';
import { Skeleton } from '@/components/ui/panel';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Bytes, Num, Unknown } from '@/components/ui/values';
import type { OwnedWatch } from '@/lib/api/all-watches';
import { useAllWatches, useWatchEnding } from '@/lib/queries/all-watches';

interface AllWatchesProps {
  readonly cluster: string;
  readonly open: boolean;
  readonly onOpenChange: (open: boolean) => void;
}

/** Lists the watches of all users and scripts. It needs the permission `settings`. */
export function AllWatchesDialog({ cluster, open, onOpenChange }: AllWatchesProps) {
  const t = useTranslations('allWatches');
  return (
    <Dialog open={open} onOpenChange={onOpenChange} title={t('title')} description={t('about')} size="large">
      <WatchTable cluster={cluster} />
    </Dialog>
  );
}

function useOwnerName(): (watch: OwnedWatch) => string {
  const t = useTranslations('allWatches');
  return ({ user }) => user?.replace(/^user:/, '') ?? t('everyone');
}

function useColumns(onEnd: (watch: OwnedWatch) => void): readonly Column<OwnedWatch>[] {
  const t = useTranslations('allWatches');
  const ofWatches = useTranslations('watches');
  const ownerOf = useOwnerName();
  const readable = useReadablePath();
  const cost = (key: 'znodes' | 'bytes' | 'readsPerMinute'): Column<OwnedWatch> => ({
    key,
    head: t(key),
    numeric: true,
    cell: ({ [key]: value }) => {
      if (value === null) return <Unknown reason={t('notCounted')} />;
      return key === 'bytes' ? <Bytes value={value} /> : <Num value={value} />;
    },
  });
  return [
    {
      key: 'path',
      head: t('path'),
      cell: ({ path, mode, state }) => (
        <span className="wrap-anywhere">
          <ReadablePath path={path} /> <Badge>{ofWatches(`modes.${mode}`)}</Badge>{' '}
          {state !== 'active' && <Badge tone="warn">{ofWatches(`states.${state}`)}</Badge>}
        </span>
      ),
    },
    {
      key: 'owner',
      head: t('owner'),
      phone: 'labelled',
      cell: (watch) => (
        <span className="wrap-anywhere">
          {ownerOf(watch)}{' '}
          {watch.streams !== null && <Badge>{t('script', { streams: watch.streams })}</Badge>}
          {watch.target !== null && <Badge>{t('target', { target: watch.target })}</Badge>}
        </span>
      ),
    },
    ...(['znodes', 'bytes', 'readsPerMinute'] as const).map(cost),
    {
      key: 'actions',
      head: <span className="sr-only">{t('actions')}</span>,
      phone: 'aside',
      cell: (watch) => (
        <IconButton
          icon={X}
          label={t('endOf', { path: readable(watch.path), owner: ownerOf(watch) })}
          onClick={() => onEnd(watch)}
        />
      ),
    },
  ];
}

function WatchTable({ cluster }: Pick<AllWatchesProps, 'cluster'>) {
  const t = useTranslations('allWatches');
  const { data, error, refetch } = useAllWatches(cluster);
  const [chosen, choose] = useState<OwnedWatch | null>(null);
  const columns = useColumns(choose);
  if (error !== null) return <ErrorNote error={error} onRetry={() => void refetch()} />;
  if (data === undefined) return <Skeleton className="h-24" />;
  return (
    <>
      {data.watches.length === 0 ? (
        <EmptyState icon={Eye} title={t('none')}>
          {t('noneNext')}
        </EmptyState>
      ) : (
        <Table
          label={t('title')}
          columns={columns}
          rows={data.watches}
          rowKey={({ owner, path }) => `${owner}\n${path}`}
        />
      )}
      {chosen !== null && <EndDialog cluster={cluster} watch={chosen} onClose={() => choose(null)} />}
    </>
  );
}

interface EndProps {
  readonly cluster: string;
  readonly watch: OwnedWatch;
  readonly onClose: () => void;
}

function EndDialog({ cluster, watch, onClose }: EndProps) {
  const t = useTranslations('allWatches');
  const ownerOf = useOwnerName();
  const ending = useWatchEnding(cluster);
  const readable = useReadablePath();
  return (
    <AlertDialog
      open
      danger
      onOpenChange={(open) => !open && onClose()}
      title={t('endTitle', { path: readable(watch.path) })}
      confirm={t('end')}
      busy={ending.isPending}
      onConfirm={() => ending.mutate(watch, { onSuccess: onClose })}
    >
      <p>{watch.streams === null ? t('endText', { owner: ownerOf(watch) }) : t('endScript')}</p>
      {ending.error !== null && <ErrorNote error={ending.error} className="mt-2" />}
    </AlertDialog>
  );
}
