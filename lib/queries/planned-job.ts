import { useEffect, useRef } from 'react';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { useInvalidateTree, useJob, useJobStep, usePlanJob } from './jobs';

/** Refetches the tree when a tracked job ends. Calls `onDone` only if the job completed. */
export function useJobEnd(cluster: string, view: JobView | undefined, onDone: (view: JobView) => void): void {
  const invalidate = useInvalidateTree(cluster);
  const before = useRef<JobView['state']>(undefined);
  useEffect(() => {
    if (view === undefined || before.current === view.state) return;
    const ran = before.current === 'running' || (before.current !== undefined && view.state === 'done');
    before.current = view.state;
    if (!ran) return;
    invalidate();
    if (view.state === 'done') onDone(view);
  }, [view, invalidate, onDone]);
}

/** Plans a job once and tracks it to its end. Nothing changes until `step` runs it. */
export function usePlannedJob(cluster: string, request: JobRequest, onDone: (view: JobView) => void) {
  const planning = usePlanJob(cluster);
  const step = useJobStep(cluster);
  const { mutate } = planning;
  const started = useRef(false);
  useEffect(() => {
    if (started.current) return;
    started.current = true;
    mutate(request);
  }, [mutate, request]);
  const followed = useJob(cluster, planning.data?.id).data ?? planning.data;
  const view = planning.isPending ? undefined : followed;
  useJobEnd(cluster, view, onDone);
  return {
    view,
    step,
    error: planning.error,
    /** Plans again, possibly with another request. */
    plan: mutate,
    /** Cancels a plan that was not run. */
    drop: () => {
      if (view?.state === 'planned' || view?.state === 'planning') step.mutate({ id: view.id, step: 'stop' });
    },
  };
}
