'use client';

import { useQueryClient } from '@tanstack/react-query';
import { History } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { EmptyState } from '@/components/ui/states';
import type { SnapshotHistory } from '@/lib/api/snapshots';
import { invalidate } from '@/lib/queries/api';
import { useCluster } from '@/lib/queries/clusters';

/** Returns null unless the cluster is a read-only snapshot. Loads the list again when its logs have been read. */
export function useSnapshotHistory(cluster: string): SnapshotHistory | null {
  const client = useQueryClient();
  const snapshot = useCluster(cluster)?.snapshot;
  const history = snapshot?.mode === 'readOnly' ? snapshot.history : null;
  const isReading = history?.state === 'reading';
  const wasReading = useRef(false);
  useEffect(() => {
    if (wasReading.current && !isReading)
      void invalidate(client, ['GET clusters/[cluster]/changes'], { cluster });
    wasReading.current = isReading;
  }, [isReading, client, cluster]);
  return history;
}

export function SnapshotLogs({ state, transactions }: SnapshotHistory) {
  const t = useTranslations('snapshot.history');
  if (state === 'none') return null;
  return (
    <span role="status" className={state === 'done' ? 'tnum text-ink-3' : 'tnum text-warn-text'}>
      {t(state, { count: transactions })}
    </span>
  );
}

export function NoLogs() {
  const t = useTranslations('snapshot.history');
  return (
    <EmptyState icon={History} title={t('none')}>
      {t('noneNext')}
    </EmptyState>
  );
}
