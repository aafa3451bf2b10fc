'use client';

import { Server, Trash2 } from 'lucide-react';
import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button, IconButton } from '@/components/ui/button';
import { AlertDialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { useToast } from '@/components/ui/toast';
import type { ClusterStorage } from '@/lib/api/storage';
import { formatBytes } from '@/lib/base/format';
import { useClusterStorage, useStoredDataDeletion } from '@/lib/queries/storage';

const pageSize = 50;

const totalOf = ({ metrics, history, recorder }: ClusterStorage): number => metrics + history + recorder;

/** Removed clusters come first, because only their data can be deleted. */
const inOrder = (one: ClusterStorage, other: ClusterStorage): number =>
  Number(other.state === 'removed') - Number(one.state === 'removed') || totalOf(other) - totalOf(one);

function useColumns(onDelete: (cluster: ClusterStorage) => void): readonly Column<ClusterStorage>[] {
  const t = useTranslations('settings.storage');
  const { locale } = useDisplay();
  const size = (key: 'metrics' | 'history' | 'recorder' | 'total'): Column<ClusterStorage> => ({
    key,
    head: t(`columns.${key}`),
    numeric: true,
    cell: (row) => formatBytes(key === 'total' ? totalOf(row) : row[key], locale),
  });
  return [
    {
      key: 'cluster',
      head: t('columns.cluster'),
      cell: ({ label, state, members }) => (
        <div className="wrap-anywhere">
          <span className="font-medium">{label}</span> {state !== 'active' && <Badge>{t(state)}</Badge>}
          {state !== 'active' && <p className="font-mono text-xs text-ink-3">{members.join(', ')}</p>}
        </div>
      ),
    },
    ...(['metrics', 'history', 'recorder', 'total'] as const).map(size),
    {
      key: 'actions',
      head: <span className="sr-only">{t('columns.actions')}</span>,
      phone: 'aside',
      className: 'w-10',
      cell: (row) =>
        row.state === 'removed' && (
          <IconButton icon={Trash2} label={t('deleteOf', { name: row.key })} onClick={() => onDelete(row)} />
        ),
    },
  ];
}

export function ClusterStoragePanel() {
  const t = useTranslations('settings.storage');
  const { data, error, refetch } = useClusterStorage();
  const [deleting, setDeleting] = useState<ClusterStorage | null>(null);
  const [limit, setLimit] = useState(pageSize);
  const note = useRef<HTMLParagraphElement>(null);
  const columns = useColumns(setDeleting);
  if (data === undefined)
    return error === null ? (
      <Skeleton className="h-32" />
    ) : (
      <ErrorNote error={error} onRetry={() => void refetch()} />
    );
  const { clusters, measuredAt } = data;
  const shown = [...clusters].sort(inOrder).slice(0, limit);
  return (
    <Panel flush title={t('byCluster')}>
      {shown.length === 0 ? (
        <EmptyState icon={Server} title={t('noClusters')} />
      ) : (
        <Table label={t('byCluster')} columns={columns} rows={shown} rowKey={({ key }) => key} />
      )}
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1 border-t border-line px-3 py-2">
        {clusters.length > limit && <Button onClick={() => setLimit(limit + pageSize)}>{t('more')}</Button>}
        <p ref={note} tabIndex={-1} className="text-xs text-ink-3 outline-none">
          {t.rich(shown.length === clusters.length ? 'clustersNoteAll' : 'clustersNote', {
            shown: shown.length,
            count: clusters.length,
            time: () => <Time at={measuredAt} />,
          })}
        </p>
      </div>
      {deleting !== null && (
        <DeleteDialog
          cluster={deleting}
          onClose={(isDeleted) => {
            setDeleting(null);
            // The button that had the focus is gone with its row.
            if (isDeleted) requestAnimationFrame(() => note.current?.focus());
          }}
        />
      )}
    </Panel>
  );
}

interface DeleteDialogProps {
  readonly cluster: ClusterStorage;
  readonly onClose: (isDeleted: boolean) => void;
}

function DeleteDialog({ cluster, onClose }: DeleteDialogProps) {
  const t = useTranslations('settings.storage');
  const { locale } = useDisplay();
  const toast = useToast();
  const deletion = useStoredDataDeletion();
  const { key, label: name, members } = cluster;
  const onSuccess = (): void => {
    toast({ tone: 'good', title: t('deleted', { name }) });
    onClose(true);
  };
  return (
    <AlertDialog
      open
      danger
      onOpenChange={(open) => !open && onClose(false)}
      title={t('deleteTitle', { name })}
      confirm={t('delete')}
      busy={deletion.isPending}
      onConfirm={() => deletion.mutate(key, { onSuccess })}
    >
      <p className="mb-2 font-mono text-xs wrap-anywhere empty:hidden">{members.join(', ')}</p>
      <p>{t('deleteText', { size: formatBytes(totalOf(cluster), locale) })}</p>
      {deletion.error !== null && <ErrorNote error={deletion.error} className="mt-2" />}
    </AlertDialog>
  );
}
