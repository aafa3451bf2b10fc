import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useRef } from 'react';
import { asksForAcl } from '@/lib/api/job-risk';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { api, apiQuery } from './api';
import { planJob, showJob, useInvalidateTree, useJob, useJobStep } from './jobs';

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

/** Planning reads the whole subtree, so it waits for a pause in typing. */
const typingPauseMs = 400;

/**
 * Plans a job and tracks it to its end. Nothing changes until `step` runs it. When `revision` changes, the plan is
 * discarded and the current request is planned. A null request has no plan.
 */
export function usePlannedJob(cluster: string, request: JobRequest | null, revision = '') {
  const client = useQueryClient();
  const planning = useMutation({
    mutationKey: ['jobPlan'],
    mutationFn: (asked: { cluster: string; request: JobRequest; revision: string }) =>
      planJob(asked.cluster, asked.request),
  });
  const step = useJobStep(cluster);
  const latest = useRef<Promise<JobView> | null>(null);
  const discard = async (created: JobView): Promise<void> => {
    const job = { cluster: created.cluster, id: created.id };
    const view = client.getQueryData(apiQuery('GET clusters/[cluster]/jobs/[id]', job).queryKey) ?? created;
    if (view.state === 'planned' || view.state === 'planning' || asksForAcl(view))
      await showJob(client, await api('DELETE clusters/[cluster]/jobs/[id]', job));
  };
  const drop = (): void => {
    // A plan that is left behind changes nothing.
    latest.current?.then(discard).catch(() => undefined);
    latest.current = null;
  };
  const plan = (next: JobRequest | null): void => {
    drop();
    step.reset();
    if (next === null) return planning.reset();
    latest.current = planning.mutateAsync({ cluster, request: next, revision });
    // The error is returned below.
    latest.current.catch(() => undefined);
  };
  const planned = useRef<string>(null);
  const planRevision = useEffectEvent(() => {
    planned.current = revision;
    plan(request);
  });
  useEffect(() => {
    if (planned.current === revision) return;
    if (planned.current === null) return planRevision();
    const timer = setTimeout(planRevision, typingPauseMs);
    return () => clearTimeout(timer);
  }, [revision]);
  const isCurrent = request !== null && planning.variables?.revision === revision;
  const created = isCurrent ? planning.data : undefined;
  const view = useJob(cluster, created?.id).data ?? created;
  return {
    view,
    step,
    error: isCurrent ? planning.error : null,
    /** Plans again, possibly with another request. */
    plan,
    /** Cancels a plan that was not run. */
    drop,
    /** Returns the job, which may not have been created yet, or null after `drop`. */
    latest: () => latest.current,
  };
}
