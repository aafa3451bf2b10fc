import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type {
  ApprovalRequest,
  JobEffects,
  JobItemResponse,
  JobItemsResponse,
  JobOp,
  JobRequest,
  JobRunRequest,
  JobsResponse,
  JobView,
} from '@/lib/api/jobs';
import type { CommandList } from '@/lib/api/commands';
import { request } from './fetcher';
import { soonThenEvery } from './follow';
import { apiPaths } from './paths';
import type { WithReason } from './znodes';

/** Changes of many znodes: planned, run, followed, stopped. */

const pollMaxMs = 400;
const listPollMs = 2_000;
const restingListPollMs = 15_000;

function isMoving(view: JobView | undefined): boolean {
  return view?.state === 'planning' || view?.state === 'running';
}

export function usePlanJob(cluster: string) {
  return useMutation({
    mutationFn: (body: JobRequest) =>
      request<JobView>(apiPaths.of(cluster, 'jobs'), { method: 'POST', body, timeoutMs: 60_000 }),
  });
}

/** The jobs of a cluster, newest first. */
export function useJobs(cluster: string) {
  return useQuery({
    queryKey: ['jobs', cluster],
    queryFn: ({ signal }) => request<JobsResponse>(apiPaths.of(cluster, 'jobs'), { signal }),
    refetchInterval: ({ state }) => (state.data?.jobs.some(isMoving) ? listPollMs : restingListPollMs),
  });
}

/** Follows a job while it is planned or runs. */
export function useJob(cluster: string, id: string | undefined) {
  return useQuery({
    queryKey: ['job', cluster, id],
    queryFn: ({ signal }) => request<JobView>(apiPaths.of(cluster, `jobs/${id ?? ''}`), { signal }),
    enabled: id !== undefined,
    staleTime: 0,
    refetchInterval: ({ state }) => isMoving(state.data) && soonThenEvery(pollMaxMs, state),
  });
}

/** Items shown at a time. */
export const jobItemsPage = 100;

export interface JobItemsFilter {
  readonly op: JobOp | undefined;
  /** The last item of the page before. */
  readonly after: number | undefined;
}

/** A page of what a job does. */
export function useJobItems(cluster: string, id: string, filter: JobItemsFilter) {
  return useQuery({
    queryKey: ['jobItems', cluster, id, filter],
    queryFn: ({ signal }) =>
      request<JobItemsResponse>(
        apiPaths.of(cluster, `jobs/${id}/items`, { ...filter, limit: jobItemsPage }),
        { signal },
      ),
    staleTime: 0,
  });
}

/** One of it in full, as its znode is now. */
export function useJobItem(cluster: string, id: string, seq: number) {
  return useQuery({
    queryKey: ['jobItem', cluster, id, seq],
    queryFn: ({ signal }) =>
      request<JobItemResponse>(apiPaths.of(cluster, `jobs/${id}/items/${seq}`), { signal }),
    staleTime: 0,
  });
}

/** The plan as commands of zkCli. */
export function useJobCommands(cluster: string, id: string) {
  return useQuery({
    queryKey: ['jobCommands', cluster, id],
    queryFn: ({ signal }) => request<CommandList>(apiPaths.of(cluster, `jobs/${id}/commands`), { signal }),
    staleTime: Infinity,
  });
}

export type JobStep =
  | ({ readonly id: string; readonly step: 'run' } & JobRunRequest & WithReason)
  | { readonly id: string; readonly step: 'stop' };

export function useJobStep(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (step: JobStep) => {
      const url = apiPaths.of(cluster, `jobs/${step.id}`);
      if (step.step === 'stop') return request<JobView>(url, { method: 'DELETE' });
      const { confirm, allowLockout, without, reason } = step;
      return request<JobView>(url, { method: 'POST', body: { confirm, allowLockout, without }, reason });
    },
    onSuccess: (view) => {
      client.setQueryData(['job', cluster, view.id], view);
      for (const queryKey of [['jobs', cluster], ['jobItems', cluster], ['clusters']])
        void client.invalidateQueries({ queryKey });
    },
  });
}

/** Approves or refuses a plan that somebody else made. */
export function useDecision(cluster: string, id: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: ApprovalRequest) =>
      request<JobView>(apiPaths.of(cluster, `jobs/${id}/approval`), { method: 'POST', body }),
    onSuccess: (view) => {
      client.setQueryData(['job', cluster, id], view);
      for (const queryKey of [['jobs', cluster], ['clusters']]) void client.invalidateQueries({ queryKey });
    },
  });
}

/** Whom a plan reaches; members are asked when this is called. */
export function useJobEffects(cluster: string, id: string) {
  return useMutation({
    mutationFn: () =>
      request<JobEffects>(apiPaths.of(cluster, `jobs/${id}/effects`), { method: 'POST', body: {} }),
  });
}

/** After a job all of the tree may be another one. */
export function useInvalidateTree(cluster: string): () => void {
  const client = useQueryClient();
  return () => {
    for (const queryKey of [
      ...['node', 'children', 'changes', 'jobs', 'jobItems', 'jobItem'].map((key) => [key, cluster]),
      ['clusters'],
    ]) {
      void client.invalidateQueries({ queryKey });
    }
  };
}

/** The plan as a file, to be run later. */
export function jobPlanUrl(cluster: string, id: string): string {
  return apiPaths.of(cluster, `jobs/${id}/plan`);
}

export function jobReportUrl(cluster: string, id: string): string {
  return apiPaths.of(cluster, `jobs/${id}/report`);
}
