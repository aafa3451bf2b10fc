import { useEffect, useRef } from 'react';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { BackupPart, BackupSettings, BackupsResponse } from '@/lib/api/backups';
import { api, apiQuery, apiUrl, invalidate } from './api';
import { useRefreshEvery } from './refresh';
import { dropUpload } from './uploads';

/** Queries and mutations for a cluster's scheduled backups. Each mutation returns the whole list. */

const runningPollMs = 1_000;
const idlePollMs = 10_000;
/** The server may have to copy a large file. */
const uploadTimeoutMs = 300_000;

export interface RestoredFile {
  readonly schedule: string;
  readonly name: string;
  readonly at: number;
  readonly zxid: string | null;
  readonly complete: boolean;
  readonly missing: readonly BackupPart[] | null;
}

const backupsQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/backups', { cluster });

export function useBackups(cluster: string) {
  const idleMs = useRefreshEvery(idlePollMs);
  return useQuery({
    ...backupsQuery(cluster),
    refetchInterval: ({ state }) =>
      state.data?.schedules.some(({ running, asked, loading }) => running !== null || asked || loading) ||
      state.data?.buckets.some(({ loading }) => loading)
        ? runningPollMs
        : idleMs,
  });
}

export type BackupStep =
  | { readonly step: 'add'; readonly settings: BackupSettings }
  | { readonly step: 'change'; readonly id: string; readonly settings: BackupSettings }
  | { readonly step: 'run' | 'stop' | 'remove' | 'confirmRetention'; readonly id: string }
  | { readonly step: 'deleteFile'; readonly id: string; readonly file: string };

/** Also starts the first backup, which would otherwise wait for the scheduler's next round. */
async function add(cluster: string, settings: BackupSettings): Promise<BackupsResponse> {
  const backups = await api('POST clusters/[cluster]/backups', { cluster, body: settings });
  const added = backups.schedules.find(({ name }) => name === settings.name);
  // A manual backup that reuses a name has earlier runs, and would not be due.
  const isDue = added?.running === null && (added.last === null || settings.when === 'manually');
  return isDue ? send(cluster, { step: 'run', id: added.id }).catch(() => backups) : backups;
}

function send(cluster: string, step: BackupStep): Promise<BackupsResponse> {
  if (step.step === 'add') return add(cluster, step.settings);
  const schedule = { cluster, id: step.id };
  switch (step.step) {
    case 'change':
      return api('PUT clusters/[cluster]/backups/[id]', { ...schedule, body: step.settings });
    case 'run':
      return api('POST clusters/[cluster]/backups/[id]', { ...schedule, body: {} });
    case 'stop':
      return api('DELETE clusters/[cluster]/backups/[id]/run', schedule);
    case 'confirmRetention':
      return api('POST clusters/[cluster]/backups/[id]/retention', schedule);
    case 'remove':
      return api('DELETE clusters/[cluster]/backups/[id]', schedule);
    case 'deleteFile':
      return api('DELETE clusters/[cluster]/backups/[id]/files/[name]', { ...schedule, name: step.file });
  }
}

export function useBackupStep(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (step: BackupStep) => send(cluster, step),
    onSuccess: (backups) => {
      client.setQueryData(backupsQuery(cluster).queryKey, backups);
      void invalidate(client, ['GET clusters/[cluster]/overview'], { cluster });
    },
  });
}

export function backupFileUrl(cluster: string, id: string, file: string): string {
  return apiUrl('GET clusters/[cluster]/backups/[id]/files/[name]', { cluster, id, name: file });
}

/** Copies a backup to an upload for an import. The copy is deleted on unmount, unless `take` was called. */
export function useBackupUpload(cluster: string) {
  const copy = useRef<{ isWanted: boolean; id?: string }>({ isWanted: true });
  useEffect(() => {
    const own = copy.current;
    own.isWanted = true;
    return () => {
      own.isWanted = false;
      if (own.id !== undefined) dropUpload(cluster, own.id);
    };
  }, [cluster]);
  const { mutate, data, error } = useMutation({
    mutationFn: async ({ id, file }: { readonly id: string; readonly file: string }) => {
      const view = await api('POST clusters/[cluster]/backups/[id]/files/[name]', {
        cluster,
        id,
        name: file,
        body: {},
        timeoutMs: uploadTimeoutMs,
      });
      if (copy.current.isWanted) copy.current.id = view.id;
      else dropUpload(cluster, view.id);
      return view;
    },
  });
  /** Hands the copy over to the import. */
  const take = (): void => {
    delete copy.current.id;
  };
  return { mutate, data, error, take };
}
