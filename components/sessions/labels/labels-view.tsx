'use client';

import { Pencil, Plus, Tag } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { useReadOnce } from '@/components/ui/page-reading';
import { Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorState } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { VisibleText } from '@/components/ui/visible-text';
import type { ClientLabel } from '@/lib/api/clients';
import { useClientLabels } from '@/lib/queries/client-details';
import { pagePaths } from '@/lib/queries/paths';
import { useLabelDialog } from './use-label-dialog';

export function LabelsView({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('clients.labels');
  const { data, error, refetch } = useReadOnce(useClientLabels(cluster));
  const { open, dialog } = useLabelDialog(cluster);
  if (data === undefined)
    return error === null ? (
      <Skeleton className="h-48" />
    ) : (
      <ErrorState error={error} onRetry={() => void refetch()} />
    );
  const columns: readonly Column<ClientLabel>[] = [
    {
      key: 'label',
      head: t('label'),
      className: 'w-2/5 wrap-anywhere',
      cell: ({ label }) => (
        <Link href={pagePaths.sessions(cluster, { q: label })} className="link">
          <VisibleText text={label} />
        </Link>
      ),
    },
    { key: 'range', head: t('range'), className: 'font-mono text-xs', cell: ({ range }) => range },
    {
      key: 'changed',
      head: t('changed'),
      phone: 'hidden',
      className: 'text-ink-2',
      cell: ({ at, by }) => (
        <>
          <Time at={at} /> {by !== null && <VisibleText text={`· ${by}`} />}
        </>
      ),
    },
    {
      key: 'edit',
      head: <span className="sr-only">{t('edit')}</span>,
      numeric: true,
      phone: 'aside',
      cell: (row) =>
        open && (
          <IconButton icon={Pencil} label={t('editOf', { range: row.range })} onClick={() => open(row)} />
        ),
    },
  ];
  return (
    <Panel
      flush
      title={t('title')}
      note={data.labels.length > 0 && t('count', { count: data.labels.length })}
      actions={
        open && (
          <Button icon={Plus} onClick={() => open({ range: '', label: null })}>
            {t('add')}
          </Button>
        )
      }
    >
      {data.labels.length === 0 ? (
        <EmptyState icon={Tag} title={t('none')}>
          {t('about')}
        </EmptyState>
      ) : (
        <Table label={t('title')} columns={columns} rows={data.labels} rowKey={({ range }) => range} />
      )}
      {dialog}
    </Panel>
  );
}
