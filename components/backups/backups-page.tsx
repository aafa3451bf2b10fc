'use client';

import { DatabaseBackup, Plus } from 'lucide-react';
import dynamic from 'next/dynamic';
import { parseAsString, useQueryState } from 'nuqs';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Page, PageHeader, Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import type { BackupSchedule } from '@/lib/api/backups';
import { useBackups, type RestoredFile } from '@/lib/queries/backups';
import { SchedulePanel } from './schedule-panel';

const ScheduleDialog = dynamic(() => import('./schedule-dialog').then((module) => module.ScheduleDialog), {
  ssr: false,
});

export interface BackupsPageProps {
  readonly cluster: string;
  /** Null if the cluster does not allow changes. */
  readonly onRestore: ((file: RestoredFile) => void) | null;
}

export function BackupsPage({ cluster, onRestore }: BackupsPageProps) {
  const t = useTranslations('backups');
  const { data, error, refetch } = useBackups(cluster);
  // Set by a link from the tree, to create a schedule for that subtree.
  const [path, setPath] = useQueryState('path', parseAsString);
  const [edited, setEdited] = useState<BackupSchedule | 'new' | null>(null);
  const open = edited ?? (path === null ? null : 'new');
  const close = (): void => {
    setEdited(null);
    void setPath(null);
  };
  const add = (
    <Button tone="primary" icon={Plus} disabled={data === undefined} onClick={() => setEdited('new')}>
      {t('new')}
    </Button>
  );
  return (
    <Page>
      <PageHeader title={t('title')} note={t('note')}>
        {data !== undefined && data.schedules.length > 0 && add}
      </PageHeader>
      {data === undefined ? (
        error === null ? (
          <Skeleton className="h-48" />
        ) : (
          <ErrorState error={error} onRetry={() => void refetch()} />
        )
      ) : (
        <div className="flex flex-col gap-3">
          {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
          {data.schedules.length === 0 && (
            <Panel>
              <EmptyState icon={DatabaseBackup} title={t('empty')} actions={add}>
                {t('emptyNext')}
              </EmptyState>
            </Panel>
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
        </div>
      )}
      {open !== null && data !== undefined && (
        <ScheduleDialog
          cluster={cluster}
          schedule={open === 'new' ? null : open}
          path={path ?? '/'}
          backups={data}
          onClose={close}
        />
      )}
    </Page>
  );
}
