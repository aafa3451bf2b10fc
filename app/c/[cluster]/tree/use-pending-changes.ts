'use client';

import { useMutationState, useQueries, type MutationState } from '@tanstack/react-query';
import { useEffect, useMemo, useState } from 'react';
import type { PendingChange, ZnodeCommands } from '@/components/ui/znode-commands';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { parentPath } from '@/lib/protocol/path';
import { jobQuery, type JobStep } from '@/lib/queries/jobs';
import type { OwnMove } from '@/lib/queries/own-moves';
import type { SubtreeDialog } from './subtree-dialog';

interface ClusterRequest {
  readonly cluster: string;
  readonly request: JobRequest;
}

export interface PendingChanges {
  readonly pending: ZnodeCommands['pending'];
  /** The array keeps its identity while its content is unchanged. */
  readonly moves: readonly OwnMove[];
}

interface StartedJob extends ClusterRequest {
  readonly isRunning: boolean;
}

function movesOf(shown: string, { cluster, request, isRunning }: StartedJob): OwnMove[] {
  if (request.kind !== 'moveTree' || request.from.cluster !== shown) return [];
  const parent = cluster === shown && !request.into ? parentPath(request.to) : null;
  return request.from.paths.map((from) => ({
    from,
    renamedTo: parentPath(from) === parent ? request.to : null,
    isRunning,
  }));
}

export function usePendingChanges(shown: string, dialog: SubtreeDialog | null): PendingChanges {
  const changesOf = (job: ClusterRequest): [string, PendingChange][] => {
    if (job.request.kind === 'deleteTree' && job.cluster === shown)
      return job.request.paths.map((path) => [path, 'deleting']);
    return movesOf(shown, { ...job, isRunning: true }).flatMap(
      ({ from, renamedTo }): [string, PendingChange][] =>
        renamedTo === null ? [[from, 'moving']] : [from, renamedTo].map((path) => [path, 'renaming']),
    );
  };
  const started = useStarted();
  const underWay = [...useConfirmed(dialog), ...started.filter(({ isRunning }) => isRunning)];
  const moves = JSON.stringify(started.flatMap((job) => movesOf(shown, job)));
  return {
    pending: Object.fromEntries(underWay.flatMap(changesOf)),
    moves: useMemo(() => JSON.parse(moves) as OwnMove[], [moves]),
  };
}

/**
 * A rename is confirmed in its tree row, without a dialog.
 * It counts as pending until a dialog opens for it, as after an error.
 */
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

/** Returns the requests of the jobs that this tab has started lately, also after their dialogs were closed. */
function useStarted(): StartedJob[] {
  const steps = useJobMutations<JobStep>('jobStep');
  const started = useJobMutations<ClusterRequest>('jobPlan').flatMap(({ data: job, variables: asked }) => {
    const run = steps.findLast(({ variables }) => variables?.step === 'run' && variables.id === job?.id);
    return job && asked && run ? [{ ...asked, id: job.id, isStarting: run.status === 'pending' }] : [];
  });
  const running = useQueries({
    queries: started.map(({ cluster, id }) => ({ ...jobQuery(cluster, id), staleTime: Infinity })),
    combine: (jobs) => jobs.map(({ data, isError }) => data?.state === 'running' && !isError),
  });
  return started.map((job, index) => ({ ...job, isRunning: job.isStarting || running[index] === true }));
}
