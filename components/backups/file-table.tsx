'use client';

import { Download, GitCompareArrows, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button, buttonClass, IconButton } from '@/components/ui/button';
import { AlertDialog } from '@/components/ui/dialog';
import { Hint } from '@/components/ui/hint';
import { Link } from '@/components/ui/link';
import { ErrorNote } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Tooltip } from '@/components/ui/tooltip';
import { Time } from '@/components/ui/time';
import { Bytes, CopyButton, Num } from '@/components/ui/values';
import type { BackupFileView } from '@/lib/api/backups';
import { backupFileUrl, useBackupStep, type RestoredFile } from '@/lib/queries/backups';
import { useDownloads, type Downloads } from '@/lib/queries/download';
import { pagePaths } from '@/lib/queries/paths';

const initialRows = 5;

export interface FileTableProps {
  readonly cluster: string;
  /** A schedule, or the other backups in a bucket. */
  readonly owner: {
    readonly id: string;
    readonly name: string;
    readonly folder: string;
    readonly files: readonly BackupFileView[];
  };
  readonly onRestore: ((file: RestoredFile) => void) | null;
}

export function FileTable({ cluster, owner, onRestore }: FileTableProps) {
  const t = useTranslations('backups.files');
  const [showsAll, setShowsAll] = useState(false);
  const [deleted, setDeleted] = useState<string | null>(null);
  const downloads = useDownloads();
  const step = useBackupStep(cluster);
  const { id, name, files, folder } = owner;
  const columns = useColumns({
    linkOf: (file) => downloads.linkTo(backupFileUrl(cluster, id, file)),
    // With the backup on the right, the result shows what changed since then, and has no target for a sync.
    comparisonOf: (file, root) =>
      pagePaths.compare(cluster, {
        left: `tree:${cluster}:${root}`,
        right: `backup:${cluster}:${id}:${encodeURIComponent(file)}:/`,
      }),
    onDelete: setDeleted,
    onRestore:
      onRestore &&
      ((file) =>
        onRestore({
          schedule: id,
          name: file.name,
          at: file.at,
          zxid: file.zxid,
          complete: file.complete,
          missing: file.missing,
        })),
  });
  if (files.length === 0) return null;
  const isOnDisk = files.some((file) => file.name === deleted && file.notUploaded);
  const loss = files.find((file) => file.name === deleted)?.kept ?? null;
  const shown = files.filter(({ kept }, index) => showsAll || index < initialRows || kept !== null);
  const remove = (file: string): void =>
    step.mutate({ step: 'deleteFile', id, file }, { onSettled: () => setDeleted(null) });
  return (
    <div className="border-t border-line">
      {step.error !== null && <ErrorNote error={step.error} className="m-3" />}
      {downloads.error !== null && <ErrorNote error={downloads.error} className="m-3" />}
      {files.map(
        ({ name: file, at, kept }) =>
          kept !== null && (
            <p key={file} className="m-3 rounded-base bg-warn-soft px-3 py-2 text-warn-text">
              {t.rich('keptText', { ...kept, at: () => <Time at={at} /> })}
            </p>
          ),
      )}
      <Table label={t('label', { name })} columns={columns} rows={shown} rowKey={(file) => file.name} />
      {shown.length < files.length && (
        <div className="border-t border-line px-3 py-1.5">
          <Button onClick={() => setShowsAll(true)}>
            {t('more', { count: files.length - shown.length })}
          </Button>
        </div>
      )}
      <AlertDialog
        open={deleted !== null}
        onOpenChange={(open) => !open && setDeleted(null)}
        title={t('deleteTitle')}
        confirm={t('deleteConfirm')}
        danger
        busy={step.isPending}
        onConfirm={() => deleted !== null && remove(deleted)}
      >
        {loss !== null && (
          <p className="mb-2 rounded-base bg-warn-soft px-3 py-2 text-warn-text">{t('deleteKept', loss)}</p>
        )}
        <span className="break-all">
          {t('deleteText', { name: deleted ?? '', folder: isOnDisk ? t('disk') : folder })}
        </span>
      </AlertDialog>
    </div>
  );
}

interface FileActions {
  readonly linkOf: Downloads['linkTo'];
  readonly comparisonOf: (file: string, root: string) => string;
  readonly onDelete: (file: string) => void;
  readonly onRestore: ((file: BackupFileView) => void) | null;
}

function useColumns(actions: FileActions): Column<BackupFileView>[] {
  const parts = useTranslations('common.missingParts');
  const t = useTranslations('backups.files');
  return [
    {
      key: 'at',
      head: t('at'),
      className: 'w-full whitespace-nowrap',
      cell: ({ at, complete, before, kept, missing, zxid, notUploaded }) => (
        <span className="flex items-center gap-x-1.5 gap-y-0.5 max-xl:flex-wrap">
          <Time at={at} />
          {!complete && (
            <Badge tone="warn" title={t('incompleteHint')}>
              {t('incomplete')}
            </Badge>
          )}
          {notUploaded && (
            <Badge tone="warn" title={t('notUploadedHint')}>
              {t('notUploaded')}
            </Badge>
          )}
          {zxid !== null && (
            <Hint text={t('consistentHint', { zxid })}>
              <Badge>{t('consistent')}</Badge>
            </Hint>
          )}
          {before && <Badge title={t('beforeHint')}>{t('before')}</Badge>}
          {kept !== null && <Badge tone="warn">{t('kept')}</Badge>}
          {missing?.includes('ttls') && <Badge title={parts('kindsHint')}>{parts('kinds')}</Badge>}
          {missing?.includes('quotas') && <Badge title={parts('quotasHint')}>{parts('quotas')}</Badge>}
        </span>
      ),
    },
    { key: 'size', head: t('size'), numeric: true, cell: ({ bytes }) => <Bytes value={bytes} /> },
    { key: 'nodes', head: t('nodes'), numeric: true, cell: ({ nodes }) => <Num value={nodes} /> },

    {
      key: 'actions',
      head: <span className="sr-only">{t('actions')}</span>,
      phone: 'aside',
      cell: (file) => <FileButtons file={file} {...actions} />,
    },
  ];
}

function FileButtons({
  file,
  linkOf,
  comparisonOf,
  onDelete,
  onRestore,
}: FileActions & { readonly file: BackupFileView }) {
  const t = useTranslations('backups.files');
  const { name, root } = file;
  return (
    <span className="flex justify-end gap-0.5">
      <Button
        aria-label={t('restore', { name })}
        disabled={onRestore === null}
        onClick={() => onRestore?.(file)}
      >
        {t('restoreShort')}
      </Button>
      {root !== null && (
        <Link
          href={comparisonOf(name, root)}
          aria-label={t('compare', { name })}
          className={buttonClass('quiet', 'max-sm:w-7 max-sm:!px-0')}
        >
          <GitCompareArrows aria-hidden size={15} />
          <span className="max-sm:hidden">{t('compareShort')}</span>
        </Link>
      )}
      <CopyButton text={name} what={t('name')} className="!size-7 max-sm:hidden" />
      <Tooltip content={t('download', { name })}>
        <a
          {...linkOf(name)}
          aria-label={t('download', { name })}
          className={buttonClass('quiet', 'w-7 !px-0')}
        >
          <Download aria-hidden size={15} />
        </a>
      </Tooltip>
      <IconButton icon={Trash2} label={t('delete', { name })} onClick={() => onDelete(name)} />
    </span>
  );
}
