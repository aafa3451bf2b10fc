'use client';

import { useMutationState, useQueries, type MutationState } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { PendingChange, ZnodeCommands } from '@/components/ui/znode-commands';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { parentPath } from '@/lib/protocol/path';
import { jobQuery, type JobStep } from '@/lib/queries/jobs';
import type { SubtreeDialog } from './subtree-dialog';

interface ClusterRequest {
  readonly cluster: string;
  readonly request: JobRequest;
}

export function usePendingChanges(shown: string, dialog: SubtreeDialog | null): ZnodeCommands['pending'] {
  const changesOf = ({ cluster, request }: ClusterRequest): [string, PendingChange][] => {
    if (request.kind === 'deleteTree' && cluster === shown)
      return request.paths.map((path) => [path, 'deleting']);
    if (request.kind !== 'moveTree' || request.from.cluster !== shown) return [];
    const parent = cluster === shown && !request.into ? parentPath(request.to) : null;
    return request.from.paths.map((path) => [path, parentPath(path) === parent ? 'renaming' : 'moving']);
  };
  return Object.fromEntries([...useConfirmed(dialog), ...useRunning()].flatMap(changesOf));
}

/** A request that was confirmed in its row is under way until a dialog takes over, as after an error. */
function useConfirmed(dialog: SubtreeDialog | null): ClusterRequest[] {
  const [opened, setOpened] = useState<SubtreeDialog | null>(null);
  const isConfirmed = dialog?.kind === 'job' && dialog.isConfirmed === true && dialog !== opened;
  useEffect(() => {
    if (!isConfirmed) return;
    const onFocus = ({ target }: FocusEvent): void => {
      if (target instanceof Element && target.closest('[role=dialog]') !== null) setOpened(dialog);
    };
    window.addEventListener('focusin', onFocus);
    return () => window.removeEventListener('focusin', onFocus);
  }, [dialog, isConfirmed]);
  return isConfirmed ? [dialog] : [];
}

const useJobMutations = <Variables>(key: string) =>
  useMutationState<MutationState<JobView, Error, Variables>>({ filters: { mutationKey: [key] } });

/** Returns the requests of this tab's running jobs, also after their dialogs were closed. */
function useRunning(): ClusterRequest[] {
  const steps = useJobMutations<JobStep>('jobStep');
  const started = useJobMutations<ClusterRequest>('jobPlan').flatMap(({ data: job, variables: asked }) => {
    const run = steps.findLast(({ variables }) => variables?.step === 'run' && variables.id === job?.id);
    return job && asked && run ? [{ ...asked, id: job.id, isStarting: run.status === 'pending' }] : [];
  });
  const running = useQueries({
    queries: started.map(({ cluster, id }) => ({ ...jobQuery(cluster, id), staleTime: Infinity })),
    combine: (jobs) => jobs.map(({ data, isError }) => data?.state === 'running' && !isError),
  });
  return started.filter(({ isStarting }, index) => isStarting || running[index]);
}
