import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { ApiError, errorStatus, type ApiErrorCode } from '@/lib/api/errors';
import { confirmOf } from '@/lib/api/job-risk';
import type { ApprovalRequest, JobRequest, JobView } from '@/lib/api/jobs';
import { api, apiQuery } from './api';
import { followJob, isInProgress, showJob, showNewMasks, useInvalidateTree, waitingPollMs } from './jobs';

/** Requests approval for a change, follows the requests of a znode, and decides on them. */

const idlePollMs = 15_000;

const memberErrors: Readonly<Record<string, ApiErrorCode>> = {
  NOAUTH: 'NO_AUTH',
  QUOTAEXCEEDED: 'QUOTA_EXCEEDED',
};

export interface ApprovalSubmission {
  readonly request: JobRequest;
  readonly reason: string;
  readonly allowLockout?: boolean;
  /** Runs the change at once and sends an alert, instead of waiting for approval. */
  readonly emergency?: boolean;
}

/** Follows a job until it is neither being planned nor running. Throws its first error. */
export async function settled(first: JobView): Promise<JobView> {
  const view = await followJob(first);
  const failure = view.error ?? view.faults.find(({ code }) => code !== 'DEPENDS') ?? view.faults[0];
  if (failure === undefined) return view;
  if (['CHANGED', 'BADVERSION'].includes(failure.code))
    throw new ApiError('VERSION_CONFLICT', failure.message);
  if (failure.code === 'NONODE') throw new ApiError('NO_NODE', failure.message);
  const known = Object.hasOwn(errorStatus, failure.code) ? (failure.code as ApiErrorCode) : 'INTERNAL';
  const message = 'path' in failure ? `${failure.path}: ${failure.message}` : failure.message;
  throw new ApiError(memberErrors[failure.code] ?? known, message);
}

async function submit(
  cluster: string,
  { request: body, reason, allowLockout, emergency }: ApprovalSubmission,
) {
  const created = await api('POST clusters/[cluster]/jobs', { cluster, body });
  const job = { cluster, id: created.id };
  let submitted: JobView;
  try {
    const plan = await settled(created);
    const { state, needsApproval, left } = plan;
    // Without this check, the next request would run a plan that needs no approval.
    if (state !== 'planned' || !needsApproval) {
      const why = left[0] === undefined ? '' : ` It skips ${left[0].path} (${left[0].why}).`;
      throw new ApiError('BAD_REQUEST', `The plan has no change that needs approval.${why}`);
    }
    const confirm = confirmOf(plan);
    const run = { without: emergency === true ? 'emergency' : 'ask', confirm, allowLockout } as const;
    submitted = await api('POST clusters/[cluster]/jobs/[id]', { ...job, body: run, reason });
  } catch (error) {
    // After a lost response the request may be waiting, and must not be withdrawn.
    if (error instanceof ApiError && error.code !== 'OUTCOME_UNKNOWN')
      await api('DELETE clusters/[cluster]/jobs/[id]', job).catch(() => undefined);
    throw error;
  }
  return settled(submitted);
}

/** Plans a change that the user has already reviewed, and submits it for approval in one step. */
export function useRequestApproval(cluster: string) {
  const client = useQueryClient();
  const invalidateTree = useInvalidateTree(cluster);
  return useMutation({
    mutationFn: (submission: ApprovalSubmission) => submit(cluster, submission),
    onSuccess: (view) => showJob(client, view),
    onSettled: (_view, _error, { emergency }) => emergency && invalidateTree(),
  });
}

/** The approval requests that change a znode, newest first, including those that were decided. */
export function useApprovalRequests(cluster: string, path: string, enabled = true) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/jobs', { cluster, query: { path } }),
    enabled,
    staleTime: 0,
    refetchInterval: ({ state }) =>
      state.data?.jobs.some((view) => view.state === 'waiting' || isInProgress(view))
        ? waitingPollMs
        : idlePollMs,
  });
}

export function useDecision(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ id, ...body }: ApprovalRequest & { readonly id: string }) =>
      api('POST clusters/[cluster]/jobs/[id]/approval', { cluster, id, body }),
    onSuccess: (view) => showJob(client, view),
    onError: (error) => showNewMasks(client, cluster, error),
  });
}
