'use client';

import { FileCode, Lock, Pencil, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button, buttonClass, IconButton } from '@/components/ui/button';
import { ColorBar } from '@/components/ui/cluster-state';
import { AlertDialog, Dialog } from '@/components/ui/dialog';
import { Link } from '@/components/ui/link';
import { ErrorNote } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { useToast } from '@/components/ui/toast';
import { Tooltip } from '@/components/ui/tooltip';
import { copyText } from '@/components/ui/values';
import type { ManagedCluster } from '@/lib/api/managed-clusters';
import { pagePaths } from '@/lib/queries/paths';
import { useClusterRemoval } from '@/lib/queries/settings';
import { YamlBlock } from '../yaml-block';

interface ClusterTableProps {
  readonly clusters: readonly ManagedCluster[];
  readonly isEditable: boolean;
}

interface ClusterProps {
  readonly cluster: ManagedCluster;
}

export function ClusterTable({ clusters, isEditable }: ClusterTableProps) {
  const t = useTranslations('settings.clusters');
  const [dialog, setDialog] = useState<({ readonly kind: 'yaml' | 'remove' } & ClusterProps) | null>(null);
  const removal = useClusterRemoval();
  const toast = useToast();
  const close = (): void => setDialog(null);
  const actionsOf = (cluster: ManagedCluster) => {
    const name = cluster.label;
    return (
      <span className="flex justify-end">
        {isEditable && cluster.inactive !== 'overridden' && (
          <Tooltip content={t('editOne', { name })}>
            <Link
              href={pagePaths.editCluster(cluster.id)}
              aria-label={t('editOne', { name })}
              className={buttonClass('quiet', 'w-7 !px-0')}
            >
              <Pencil aria-hidden size={15} />
            </Link>
          </Tooltip>
        )}
        <IconButton
          icon={FileCode}
          label={t('yamlOne', { name })}
          onClick={() => setDialog({ kind: 'yaml', cluster })}
        />
        {isEditable && (
          <IconButton
            icon={Trash2}
            label={t('removeOne', { name })}
            onClick={() => {
              removal.reset();
              setDialog({ kind: 'remove', cluster });
            }}
          />
        )}
      </span>
    );
  };
  const columns: readonly Column<ManagedCluster>[] = [
    ...useFactColumns(),
    {
      key: 'actions',
      head: <span className="sr-only">{t('actions')}</span>,
      phone: 'aside',
      cell: (cluster) => cluster.source === 'form' && actionsOf(cluster),
    },
  ];
  const remove = async ({ id, label }: ManagedCluster): Promise<void> => {
    // The promise also settles if the removal has replaced the frame, and with it this component.
    if ((await removal.mutateAsync(id).catch(() => null)) === null) return;
    toast({ tone: 'good', title: t('removed', { name: label }) });
    close();
  };
  return (
    <>
      <Table
        label={t('title')}
        columns={columns}
        rows={clusters}
        rowKey={({ id, source }) => `${source} ${id}`}
      />
      {dialog?.kind === 'yaml' && <YamlDialog cluster={dialog.cluster} onClose={close} />}
      {dialog?.kind === 'remove' && (
        <AlertDialog
          open
          danger
          onOpenChange={(open) => !open && close()}
          title={t('removeTitle', { name: dialog.cluster.label })}
          confirm={t('remove')}
          busy={removal.isPending}
          onConfirm={() => void remove(dialog.cluster)}
        >
          <p>{t(dialog.cluster.inactive === 'overridden' ? 'removeOverriddenText' : 'removeText')}</p>
          {removal.error !== null && <ErrorNote error={removal.error} className="mt-2" />}
        </AlertDialog>
      )}
    </>
  );
}

function useFactColumns(): readonly Column<ManagedCluster>[] {
  const t = useTranslations('settings.clusters');
  return [
    { key: 'name', head: t('name'), className: 'sm:min-w-40', cell: (cluster) => <Name cluster={cluster} /> },
    {
      key: 'connect',
      head: t('connect'),
      cell: ({ connect }) => (
        <span title={connect} className="line-clamp-2 font-mono text-xs wrap-anywhere text-ink-2">
          {connect}
        </span>
      ),
    },
    {
      key: 'labels',
      head: t('labels'),
      cell: ({ labels }) => Object.keys(labels).length > 0 && <Labels labels={labels} />,
    },
    {
      key: 'source',
      head: t('source'),
      cell: ({ source }) => (
        <span className="flex items-center gap-1 whitespace-nowrap text-ink-2">
          {source !== 'form' && <Lock aria-hidden size={12} className="text-ink-3" />}
          {t(`sources.${source}`)}
        </span>
      ),
    },
  ];
}

function Name({ cluster }: ClusterProps) {
  const t = useTranslations();
  const { id, label, color, production, readOnly, inactive } = cluster;
  return (
    <span className="flex flex-col gap-0.5 py-0.5">
      <span className="flex flex-wrap items-center gap-x-2 gap-y-0.5">
        <span className="flex items-center gap-2 font-medium wrap-anywhere">
          <ColorBar color={color} />
          {inactive === null ? (
            <Link href={pagePaths.overview(id)} className="link">
              {label}
            </Link>
          ) : (
            label
          )}
        </span>
        {production && <Badge tone="danger">{t('frame.cluster.production')}</Badge>}
        {readOnly && <Badge tone="warn">{t('frame.cluster.readOnly')}</Badge>}
      </span>
      {inactive !== null && (
        <span className="text-xs text-warn-text">{t(`settings.clusters.inactive.${inactive}`)}</span>
      )}
      {cluster.missing?.map((message) => (
        <span key={message} lang="en" className="text-xs text-ink-2 wrap-anywhere">
          {message}
        </span>
      ))}
    </span>
  );
}

function Labels({ labels }: Pick<ManagedCluster, 'labels'>) {
  return (
    <span className="flex min-w-0 flex-wrap gap-1">
      {Object.entries(labels).map(([name, value]) => (
        <Badge key={name} title={`${name}=${value}`} className="max-w-56 !font-normal">
          <span className="truncate">
            {name}={value}
          </span>
        </Badge>
      ))}
    </span>
  );
}

function YamlDialog({ cluster, onClose }: ClusterProps & { readonly onClose: () => void }) {
  const t = useTranslations('settings.clusters');
  const common = useTranslations('common');
  const toast = useToast();
  const yaml = cluster.yaml ?? '';
  const copy = async (): Promise<void> => {
    if (!(await copyText(yaml))) return;
    toast({ tone: 'good', title: common('copied') });
    onClose();
  };
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && onClose()}
      title={t('yamlOne', { name: cluster.label })}
      description={t('yamlText')}
      footer={
        <Button tone="primary" onClick={() => void copy()}>
          {t('yaml')}
        </Button>
      }
    >
      <YamlBlock text={yaml} />
    </Dialog>
  );
}
