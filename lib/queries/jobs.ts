import { useMutation, useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query';
import type {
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
import { pollBackoffMs } from './poll-backoff';
import { apiPaths } from './paths';
import type { WithReason } from './znodes';

const pollMaxMs = 400;
const listPollMs = 2_000;
const idleListPollMs = 15_000;
/** For a request on which somebody else may decide at any time. */
export const waitingPollMs = 3_000;

export function isInProgress(view: JobView | undefined): boolean {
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
    staleTime: 0,
    refetchInterval: ({ state }) =>
      state.data?.jobs.some((view) => isInProgress(view) || view.state === 'waiting')
        ? listPollMs
        : idleListPollMs,
  });
}

/** Polls a job while it is being planned, waits for approval or is running. */
export function useJob(cluster: string, id: string | undefined) {
  return useQuery({
    queryKey: ['job', cluster, id],
    queryFn: ({ signal }) => request<JobView>(apiPaths.of(cluster, `jobs/${id ?? ''}`), { signal }),
    enabled: id !== undefined,
    staleTime: 0,
    refetchInterval: ({ state }) =>
      state.data?.state === 'waiting'
        ? waitingPollMs
        : isInProgress(state.data) && pollBackoffMs(pollMaxMs, state),
  });
}

export const itemsPerPage = 100;

export interface JobItemsFilter {
  readonly op: JobOp | undefined;
  /** The `seq` of the previous page's last item. */
  readonly after: number | undefined;
}

export function useJobItems(cluster: string, id: string, filter: JobItemsFilter) {
  return useQuery({
    queryKey: ['jobItems', cluster, id, filter],
    queryFn: ({ signal }) =>
      request<JobItemsResponse>(
        apiPaths.of(cluster, `jobs/${id}/items`, { ...filter, limit: itemsPerPage }),
        { signal },
      ),
    staleTime: 0,
  });
}

/** Returns one item with its details, based on the znode's current state. */
export function useJobItem(cluster: string, id: string, seq: number) {
  return useQuery({
    queryKey: ['jobItem', cluster, id, seq],
    queryFn: ({ signal }) =>
      request<JobItemResponse>(apiPaths.of(cluster, `jobs/${id}/items/${seq}`), { signal }),
    staleTime: 0,
  });
}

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

/** Updates everything that shows a job whose state has just changed. */
export async function showJob(client: QueryClient, view: JobView): Promise<void> {
  const { cluster, id } = view;
  // A poll that is under way could bring back the earlier state.
  await client.cancelQueries({ queryKey: ['job', cluster, id] });
  client.setQueryData(['job', cluster, id], view);
  for (const queryKey of [['jobs', cluster], ['jobItems', cluster], ['clusters']])
    void client.invalidateQueries({ queryKey });
}

export function useJobStep(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (step: JobStep) => {
      const url = apiPaths.of(cluster, `jobs/${step.id}`);
      if (step.step === 'stop') return request<JobView>(url, { method: 'DELETE' });
      const { confirm, allowLockout, without, reason } = step;
      return request<JobView>(url, { method: 'POST', body: { confirm, allowLockout, without }, reason });
    },
    onSuccess: (view) => showJob(client, view),
  });
}

export function useJobEffects(cluster: string, id: string) {
  return useMutation({
    mutationFn: () =>
      request<JobEffects>(apiPaths.of(cluster, `jobs/${id}/effects`), { method: 'POST', body: {} }),
  });
}

/** A job may have changed any part of the tree. */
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
