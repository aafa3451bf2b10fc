'use client';

import { CircleAlert, Ellipsis, Pencil, Play, Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { PathList } from '@/components/review/path-list';
import { Badge } from '@/components/ui/badge';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Menu, MenuItem } from '@/components/ui/menu';
import { SpeedNote } from '@/components/ui/speed-note';
import { formatBytes, formatNumber } from '@/lib/base/format';
import { Panel } from '@/components/ui/panel';
import { useReadablePath } from '@/components/ui/readable-path';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import { Time } from '@/components/ui/time';
import type { BackupSchedule } from '@/lib/api/backups';
import { useBackupStep } from '@/lib/queries/backups';
import { useCluster } from '@/lib/queries/clusters';
import { FileTable, type FileTableProps } from './file-table';
import { HeldFiles } from './held-files';
import { ListingNote } from './listing-note';
import { useScheduleText } from './use-schedule-text';

export interface SchedulePanelProps {
  readonly cluster: string;
  readonly schedule: BackupSchedule;
  readonly onEdit: () => void;
  readonly onRestore: FileTableProps['onRestore'];
}

export function SchedulePanel({ cluster, schedule, onEdit, onRestore }: SchedulePanelProps) {
  const t = useTranslations('backups');
  const step = useBackupStep(cluster);
  const isReadOnly = useCluster(cluster)?.standby !== undefined;
  const { id, name, origin, running, asked, problem, folderFault, loading } = schedule;
  return (
    <Panel
      flush
      title={<span className="wrap-anywhere">{name}</span>}
      note={
        origin === 'file' && (
          <Badge className="ml-1" title={t('originHint')}>
            {t('origin')}
          </Badge>
        )
      }
      actions={
        <>
          {(running !== null || asked) && (
            <Button onClick={() => step.mutate({ step: 'stop', id })}>{t('stop')}</Button>
          )}
          <Button
            icon={Play}
            disabled={isReadOnly}
            busy={running !== null || asked || step.isPending}
            onClick={() => step.mutate({ step: 'run', id })}
          >
            {t('now')}
          </Button>
          {origin === 'page' && !isReadOnly && (
            <ScheduleActions cluster={cluster} schedule={schedule} onEdit={onEdit} />
          )}
        </>
      }
    >
      {problem !== null && running === null && <ProblemLine problem={problem} />}
      {step.error !== null && <ErrorNote error={step.error} className="m-3" />}
      <ScheduleFacts schedule={schedule} />
      <ListingNote fault={problem === null ? folderFault : null} loading={loading} />
      <HeldFiles cluster={cluster} schedule={schedule} />
      <FileTable cluster={cluster} owner={schedule} onRestore={onRestore} />
    </Panel>
  );
}

function ProblemLine({ problem }: { readonly problem: NonNullable<BackupSchedule['problem']> }) {
  const t = useTranslations('backups.problems');
  const { kind, name, message } = problem;
  return (
    <div role="alert" className="flex items-start gap-2 border-b border-line bg-danger-soft px-3 py-2">
      <CircleAlert aria-hidden size={15} className="mt-0.5 shrink-0 text-danger-text" />
      <div className="min-w-0">
        <p className="font-medium text-danger-text">{t(kind, { name })}</p>
        {message !== null && (
          <p lang="en" className="break-words">
            {message}
          </p>
        )}
        <p className="text-ink-2">{t(`${kind}Next`)}</p>
      </div>
    </div>
  );
}

function ScheduleActions({ cluster, schedule, onEdit }: Omit<SchedulePanelProps, 'onRestore'>) {
  const t = useTranslations('backups');
  const step = useBackupStep(cluster);
  const toast = useToast();
  const { id, name, paths, exclude, when, timeZone, folder, destination, keep } = schedule;
  const settings = { name, paths, exclude, when, timeZone, folder, destination, keep };
  const failed = (error: Error): void => toast({ tone: 'danger', title: name, error });
  // Uses `mutateAsync`, because the panel has unmounted by then and the callbacks of `mutate` would not run.
  const undo = (): void => void step.mutateAsync({ step: 'add', settings }).catch(failed);
  const remove = (): void =>
    step.mutate(
      { step: 'remove', id },
      {
        onSuccess: () =>
          toast({
            title: t('removed', { name }),
            detail: t('removedDetail', { folder }),
            action: { label: t('undo'), onClick: undo },
          }),
        onError: failed,
      },
    );
  return (
    <Menu align="end" trigger={<IconButton icon={Ellipsis} label={t('actions', { name })} />}>
      <MenuItem icon={Pencil} onSelect={onEdit}>
        {t('edit')}
      </MenuItem>
      <MenuItem danger icon={Trash2} onSelect={remove} disabled={step.isPending}>
        {t('remove')}
      </MenuItem>
    </Menu>
  );
}

function ScheduleFacts({ schedule }: { readonly schedule: BackupSchedule }) {
  const t = useTranslations('backups.facts');
  const readable = useReadablePath();
  const describeSchedule = useScheduleText();
  const { paths, exclude = [], when, timeZone, folder, destination, keep, nextAt, running, asked } = schedule;
  return (
    <dl className="flex flex-wrap gap-x-8 gap-y-2 px-3 py-2.5">
      <div className="basis-full">
        <dt className="text-xs text-ink-2">{t('last')}</dt>
        <dd className="tnum">
          <LastRun schedule={schedule} />
        </dd>
      </div>
      <Fact name={t('times')}>{describeSchedule(when, timeZone)}</Fact>
      {nextAt !== null && running === null && !asked && (
        <Fact name={t('next')}>
          <Time at={nextAt} />
        </Fact>
      )}
      <Fact name={t('paths')}>
        <span className="font-mono text-xs break-all">{paths.map(readable).join(', ')}</span>
      </Fact>
      {exclude.length > 0 && (
        <Fact name={t('exclude')}>
          <span className="font-mono text-xs break-all">{exclude.join(', ')}</span>
        </Fact>
      )}
      <Fact name={t('keep')}>{t('keepCount', { count: keep })}</Fact>
      <Fact name={destination === undefined ? t('folder') : t('destination', { name: destination })}>
        <span className="font-mono text-xs break-all">{folder}</span>
      </Fact>
    </dl>
  );
}

function LastRun({ schedule }: { readonly schedule: BackupSchedule }) {
  const t = useTranslations('backups.facts');
  const { locale } = useDisplay();
  const { running, asked, last } = schedule;
  if (running?.upload) {
    const sent = formatBytes(running.upload.sent, locale);
    const total = formatBytes(running.upload.bytes, locale);
    return <span role="status">{t('uploading', { sent, total })}</span>;
  }
  if (running !== null)
    return (
      <>
        <span role="status">{t('running', { count: formatNumber(running.nodes, locale) })}</span>
        <SpeedNote speed={running.speed} />
      </>
    );
  if (asked) return t('asked');
  if (last === null) return t('never');
  return (
    <>
      <Time at={last.at} hasAge className="mr-2 text-md font-medium" />
      {last.fault === null && last.unread > 0 && (
        <span className="inline-block text-warn-text"> {t('unread', { count: last.unread })}</span>
      )}
      {last.fault === null && last.gaps !== undefined && last.gaps.length > 0 && (
        <PathList label={t('unread', { count: last.unread })} paths={last.gaps} />
      )}
    </>
  );
}

function Fact({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div className="min-w-0">
      <dt className="text-xs text-ink-2">{name}</dt>
      <dd className="tnum">{children}</dd>
    </div>
  );
}
