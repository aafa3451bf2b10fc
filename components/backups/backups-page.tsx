'use client';

import { DatabaseBackup, Play, Plus } from 'lucide-react';
import { parseAsString, useQueryState } from 'nuqs';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { lazyComponent } from '@/components/ui/lazy';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { BackupSchedule, BackupsResponse } from '@/lib/api/backups';
import { scheduleZoneOf } from '@/lib/api/backup-times';
import { useBackups, useBackupStep, type RestoredFile } from '@/lib/queries/backups';
import { useCluster } from '@/lib/queries/clusters';
import { useHomePath, usePermissions } from '@/lib/queries/permissions';
import { BucketPanels } from './bucket-panels';
import { RecoveryPanel } from './recovery-panel';
import { scheduleFormOf, suggestedName, settingsOf, type ScheduleForm } from './schedule-form';
import { SchedulePanel } from './schedule-panel';

const ScheduleDialog = lazyComponent(() =>
  import('./schedule-dialog').then((module) => module.ScheduleDialog),
);

export interface BackupsPageProps {
  readonly cluster: string;
  /** Null if the cluster does not allow changes. */
  readonly onRestore: ((file: RestoredFile) => void) | null;
}

/** A bucket that has not been listed may have some. */
const hasBackups = ({ schedules, buckets }: BackupsResponse): boolean =>
  schedules.length > 0 ||
  buckets.some(({ files, loading, folderFault }) => files.length > 0 || loading || folderFault !== null);

export function BackupsPage({ cluster, onRestore }: BackupsPageProps) {
  const t = useTranslations('backups');
  const { data, error, refetch } = useBackups(cluster);
  // Set by a link from the tree, to create a schedule for that subtree.
  const [path, setPath] = useQueryState('path', parseAsString);
  const [edited, setEdited] = useState<BackupSchedule | 'new' | 'manual' | null>(null);
  const open = edited ?? (path === null ? null : 'new');
  const close = (): void => {
    setEdited(null);
    void setPath(null);
  };
  const step = useBackupStep(cluster);
  const { zone } = useDisplay();
  const home = useHomePath(cluster);
  const mayBackUpAll = usePermissions(cluster).below('backups', '/');
  const isReadOnly = useCluster(cluster)?.standby !== undefined;
  const schedule = typeof open === 'string' ? null : open;
  const formOf = (isManual: boolean): ScheduleForm => {
    const paths = path ?? home ?? '/';
    const name = suggestedName(paths, t('wholeTree'));
    const form = scheduleFormOf(schedule, {
      name,
      paths,
      timeZone: scheduleZoneOf(zone),
      folder: data?.folders[0] ?? '',
    });
    return isManual ? { ...form, kind: 'manual' } : form;
  };
  const backUpNow = (
    <Button
      tone="primary"
      icon={Play}
      disabled={isReadOnly}
      busy={step.isPending}
      onClick={() =>
        mayBackUpAll ? step.mutate({ step: 'add', settings: settingsOf(formOf(true)) }) : setEdited('manual')
      }
    >
      {t('now')}
    </Button>
  );
  const add = (
    <Button icon={Plus} disabled={isReadOnly} onClick={() => setEdited('new')}>
      {t('new')}
    </Button>
  );
  return (
    <Page>
      <PageHeader title={t('title')}>{data !== undefined && hasBackups(data) && add}</PageHeader>

      {data === undefined && error === null && <Skeleton className="h-48" />}
      {data === undefined && error !== null && <ErrorState error={error} onRetry={() => void refetch()} />}
      {data !== undefined && (
        <div className="flex flex-col gap-3">
          {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
          {step.error !== null && <ErrorNote error={step.error} />}
          {!hasBackups(data) && (
            <NoBackups>
              {backUpNow}
              {add}
            </NoBackups>
          )}
          {data.schedules.map((schedule) => (
            <SchedulePanel
              key={schedule.id}
              cluster={cluster}
              schedule={schedule}
              onEdit={() => setEdited(schedule)}
              onRestore={onRestore}
            />
          ))}
          <BucketPanels cluster={cluster} backups={data} onRestore={onRestore} />
        </div>
      )}
      {mayBackUpAll && (data !== undefined || error !== null) && <RecoveryPanel cluster={cluster} />}
      {open !== null && data !== undefined && (
        <ScheduleDialog
          cluster={cluster}
          schedule={schedule}
          initial={formOf(open === 'manual')}
          locations={data}
          onClose={close}
        />
      )}
    </Page>
  );
}

function NoBackups({ children: actions }: { readonly children: ReactNode }) {
  const t = useTranslations('backups');
  return (
    <Panel>
      <EmptyState icon={DatabaseBackup} title={t('empty')} actions={actions}>
        {t('emptyNext')}
      </EmptyState>
    </Panel>
  );
}
