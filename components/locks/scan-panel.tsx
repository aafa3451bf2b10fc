'use client';

import { Ban, LoaderCircle, X } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { Panel, Skeleton } from '@/components/ui/panel';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { ErrorNote } from '@/components/ui/states';
import { Table, type Column } from '@/components/ui/table';
import { Num } from '@/components/ui/values';
import type { ScanView } from '@/lib/api/locks';
import { useLockScan } from '@/lib/queries/locks';
import { LockAge } from './lock-age';
import { Deadlock } from './deadlock';

export interface ScanPanelProps {
  readonly cluster: string;
  readonly id: string;
  /** The path of the lock that is shown below. */
  readonly shown: string | null;
  readonly onOpen: (path: string) => void;
  readonly onClose: () => void;
}

const titles = {
  running: 'scanning',
  done: 'scanDone',
  cancelled: 'scanCancelled',
  failed: 'scanFailed',
} as const;

export function ScanPanel({ cluster, id, shown, onOpen, onClose }: ScanPanelProps) {
  const t = useTranslations('locks');
  const readable = useReadablePath();
  const common = useTranslations('common');
  const { locale } = useDisplay();
  const { query, stop } = useLockScan(cluster, id);
  const { data: scan, error } = query;
  const columns = useColumns(onOpen);
  if (scan === undefined) {
    return error === null ? (
      <Skeleton className="h-24" />
    ) : (
      <ErrorNote error={error} actions={<IconButton icon={X} label={common('close')} onClick={onClose} />} />
    );
  }
  const running = scan.state === 'running';
  const isComplete = scan.state === 'done' && !scan.limited && scan.skipped === 0;
  const hasWaits = scan.found.some(({ waitingSince }) => waitingSince !== null);
  const collator = new Intl.Collator(locale, { numeric: true });
  const number = (value: number) => formatNumber(value, locale);
  return (
    <Panel
      flush
      title={
        <span className="flex items-center gap-1.5">
          {running && <LoaderCircle aria-hidden size={14} className="animate-spin text-accent-text" />}
          <span className="wrap-anywhere">{t(titles[scan.state], { path: readable(scan.path) })}</span>
        </span>
      }
      note={
        <span role="status">
          {t(isComplete ? 'found' : 'foundSoFar', { count: scan.found.length })}
          {scan.state !== 'done' &&
            ` · ${t('progress', { read: number(scan.read), left: number(scan.left) })}`}
        </span>
      }
      actions={
        running ? (
          <Button icon={Ban} busy={stop.isPending} onClick={() => stop.mutate(scan.id)}>
            {t('cancel')}
          </Button>
        ) : (
          <IconButton icon={X} label={common('close')} onClick={onClose} />
        )
      }
    >
      <ScanNotes cluster={cluster} scan={scan} />
      {scan.found.length > 0 && (
        <Table
          label={t('found', { count: scan.found.length })}
          columns={hasWaits ? columns : columns.filter(({ key }) => key !== 'oldest')}
          rows={[...scan.found].sort((one, other) => collator.compare(one.path, other.path))}
          rowKey={({ path, family, kind }) => `${path} ${family} ${kind}`}
          rowClassName={({ path }) => (path === shown ? '!bg-selected' : undefined)}
          className="max-h-80"
        />
      )}
      {scan.found.length === 0 && isComplete && (
        <p className="px-3 py-2 text-sm text-ink-2">{t(scan.missing ? 'scanMissing' : 'foundNone')}</p>
      )}
    </Panel>
  );
}

function ScanNotes({ cluster, scan }: { readonly cluster: string; readonly scan: ScanView }) {
  const t = useTranslations('locks');
  return (
    <>
      {scan.deadlocks.map((cycle) => (
        <Deadlock cluster={cluster} key={cycle.map(({ session }) => session).join()} cycle={cycle} />
      ))}
      {scan.fault !== null && (
        <p lang="en" className="px-3 py-1.5 text-sm text-danger-text">
          {scan.fault}
        </p>
      )}
      {scan.limited && <p className="bg-warn-soft px-3 py-1.5 text-xs text-warn-text">{t('limited')}</p>}
      {scan.skipped > 0 && (
        <p className="px-3 py-1.5 text-xs text-ink-2">{t('skipped', { count: scan.skipped })}</p>
      )}
    </>
  );
}

type Found = ScanView['found'][number];

function useColumns(onOpen: (path: string) => void): readonly Column<Found>[] {
  const t = useTranslations('locks');
  return useMemo(
    (): readonly Column<Found>[] => [
      {
        key: 'path',
        head: t('columns.node'),
        className: 'max-w-96',
        cell: ({ path }) => (
          <button type="button" onClick={() => onOpen(path)} className="link block max-w-full">
            <ReadablePath path={path} truncate />
          </button>
        ),
      },
      {
        key: 'recipe',
        head: t('type'),
        className: 'whitespace-nowrap',
        cell: ({ use, family }) => (
          <>
            {t(`kinds.${use}`)} <span className="text-xs text-ink-3">{t(`families.${family}`)}</span>
          </>
        ),
      },
      { key: 'holders', head: t('holders'), numeric: true, cell: ({ holders }) => <Num value={holders} /> },
      { key: 'waiting', head: t('waiting'), numeric: true, cell: ({ waiting }) => <Num value={waiting} /> },
      {
        key: 'oldest',
        head: t('oldest'),
        phone: 'hidden',
        numeric: true,
        cell: ({ waitingSince }) => (waitingSince === null ? null : <LockAge at={waitingSince} />),
      },
    ],
    [t, onOpen],
  );
}
