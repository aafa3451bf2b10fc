'use client';

import { useQueryClient } from '@tanstack/react-query';
import { FileUp, HardDrive, X } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useRef, useState, type DragEvent } from 'react';
import { useTranslations } from 'use-intl';
import { useIsStaying } from '@/components/ui/address';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { AlertDialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { ProgressBar } from '@/components/ui/progress-bar';
import { ErrorNote } from '@/components/ui/states';
import { snapshotUploadBytesMax } from '@/lib/api/limits';
import type { ManagedClustersResponse } from '@/lib/api/managed-clusters';
import { formatBytes } from '@/lib/base/format';
import { formatSentences } from '@/lib/base/punctuation';
import { pagePaths } from '@/lib/queries/paths';
import { preloadCluster } from '@/lib/queries/settings';
import { snapshotId, useSnapshotClosing, useSnapshotUpload } from '@/lib/queries/snapshots';

/** Uploads a snapshot or a backup, by picker or by drop, and closes the one that is open. */
export function SnapshotPanel({ clusters, block }: ManagedClustersResponse) {
  const t = useTranslations('snapshot.upload');
  const { locale } = useDisplay();
  const router = useRouter();
  const client = useQueryClient();
  const isStaying = useIsStaying();
  const input = useRef<HTMLInputElement>(null);
  const [isOver, setOver] = useState(false);
  const [isTooLarge, setTooLarge] = useState(false);
  const { upload, sent, cancel } = useSnapshotUpload();
  const open = clusters.find(({ source }) => source === 'snapshot');
  if (open?.readOnly === false || (block === 'turnedOff' && open === undefined)) return null;
  const show = async (): Promise<void> => {
    if ((await preloadCluster(client, snapshotId)) && isStaying())
      router.push(pagePaths.overview(snapshotId));
  };
  const send = (file: File | undefined): void => {
    if (file === undefined || upload.isPending) return;
    upload.reset();
    setTooLarge(file.size > snapshotUploadBytesMax);
    if (file.size <= snapshotUploadBytesMax) upload.mutate(file, { onSuccess: () => void show() });
  };
  const drag = (isNowOver: boolean) => (event: DragEvent) => {
    event.preventDefault();
    setOver(isNowOver);
    if (event.type === 'drop') send(event.dataTransfer.files[0]);
  };
  const limit = formatBytes(snapshotUploadBytesMax, locale);
  const link = () => (
    <Link href={pagePaths.overview(snapshotId)} className="link">
      {open?.label}
    </Link>
  );
  return (
    <Panel flush className={cx(isOver && 'outline-2 outline-accent')}>
      <div
        onDragOver={drag(true)}
        onDragLeave={drag(false)}
        onDrop={drag(false)}
        className="flex flex-col gap-2 px-3 py-2"
      >
        <div className="flex flex-wrap items-center gap-x-2.5 gap-y-2">
          <HardDrive aria-hidden size={16} className="shrink-0 text-ink-3" />
          <div className="min-w-0 grow basis-64">
            <h2 className="text-sm font-medium wrap-anywhere">
              {open === undefined ? t('title') : t.rich('isOpen', { link })}
            </h2>
            <p className="text-xs text-ink-3">
              {formatSentences([t(open === undefined ? 'what' : 'replaces', { limit }), t('who')], locale)}
            </p>
          </div>
          {block !== 'turnedOff' && (
            <Button icon={FileUp} busy={upload.isPending} onClick={() => input.current?.click()}>
              {t('choose')}
            </Button>
          )}
          {open !== undefined && <CloseButton name={open.label} />}
          <input
            ref={input}
            type="file"
            hidden
            aria-label={t('file')}
            onChange={({ target }) => {
              send(target.files?.[0]);
              target.value = '';
            }}
          />
        </div>
        {upload.isPending && <UploadProgress file={upload.variables} sent={sent} onCancel={cancel} />}
        {isTooLarge && (
          <p role="alert" className="text-danger-text">
            {t('tooLarge', { limit })}
          </p>
        )}
        {upload.error !== null && <ErrorNote error={upload.error} />}
      </div>
    </Panel>
  );
}

interface UploadProgressProps {
  readonly file: File;
  readonly sent: number;
  readonly onCancel: () => void;
}

function UploadProgress({ file: { name, size }, sent, onCancel }: UploadProgressProps) {
  const t = useTranslations('snapshot.upload');
  const { locale } = useDisplay();
  const sizes = { sent: formatBytes(sent, locale), size: formatBytes(size, locale) };
  return (
    <div className="flex items-center gap-3">
      <div className="min-w-0 grow">
        <p role="status" className="tnum text-xs wrap-anywhere text-ink-2">
          {sent < size ? t('sending', { name, ...sizes }) : t('loading', { name })}
        </p>
        <ProgressBar label={t('progress')} value={sent} max={size} />
      </div>
      {sent < size && (
        <Button tone="quiet" onClick={onCancel}>
          {t('cancel')}
        </Button>
      )}
    </div>
  );
}

function CloseButton({ name }: { readonly name: string }) {
  const t = useTranslations('snapshot.upload');
  const [isAsking, setAsking] = useState(false);
  const closing = useSnapshotClosing();
  return (
    <>
      <Button icon={X} onClick={() => setAsking(true)}>
        {t('close')}
      </Button>
      <AlertDialog
        open={isAsking}
        onOpenChange={setAsking}
        title={t('closeTitle', { name })}
        confirm={t('close')}
        busy={closing.isPending}
        onConfirm={() => closing.mutate()}
      >
        <p>{t('closeText')}</p>
        {closing.error !== null && <ErrorNote error={closing.error} className="mt-2" />}
      </AlertDialog>
    </>
  );
}
