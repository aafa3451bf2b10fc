import {
  keepPreviousData,
  queryOptions,
  useMutation,
  useQuery,
  useQueryClient,
  type QueryClient,
} from '@tanstack/react-query';
import { isApiError } from '@/lib/api/errors';
import type { ItemOp, JobRequest, JobRunRequest, JobView } from '@/lib/api/jobs';
import { api, apiQuery, apiUrl, invalidate } from './api';
import { pause } from './pause';
import { pollBackoffMs } from './poll-backoff';
import { useRefreshEvery } from './refresh';
import { jobCountKey, listsKey, nodesKey } from './tree-keys';
import type { WithReason } from './znodes';

const pollMaxMs = 400;
const listPollMs = 2_000;
const idleListPollMs = 15_000;
/** For a request on which somebody else may decide at any time. */
export const waitingPollMs = 3_000;

export function isInProgress(view: JobView | undefined): boolean {
  return view?.state === 'planning' || view?.state === 'running';
}

export const planJob = (cluster: string, body: JobRequest): Promise<JobView> =>
  api('POST clusters/[cluster]/jobs', { cluster, body, timeoutMs: 60_000 });

/** Polls a job until it is neither being planned nor running. */
export async function followJob(first: JobView): Promise<JobView> {
  let view = first;
  for (let polls = 1; isInProgress(view); polls += 1) {
    const waitMs = pollBackoffMs(pollMaxMs, { dataUpdateCount: polls });
    await pause(waitMs);
    view = await api('GET clusters/[cluster]/jobs/[id]', { cluster: view.cluster, id: view.id });
  }
  return view;
}

/** The jobs of a cluster, newest first. */
export function useJobs(cluster: string) {
  const idleMs = useRefreshEvery(idleListPollMs);
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/jobs', { cluster }),
    staleTime: 0,
    refetchInterval: ({ state }) =>
      state.data?.jobs.some((view) => isInProgress(view) || view.state === 'waiting') ? listPollMs : idleMs,
  });
}

/** Polls a job while it is being planned, waits for approval or is running. */
export function jobQuery(cluster: string, id: string | undefined) {
  return queryOptions({
    ...apiQuery('GET clusters/[cluster]/jobs/[id]', id === undefined ? null : { cluster, id }),
    staleTime: 0,
    refetchInterval: ({ state }) =>
      state.data?.state === 'waiting'
        ? waitingPollMs
        : isInProgress(state.data) && pollBackoffMs(pollMaxMs, state),
  });
}

export const useJob = (cluster: string, id: string | undefined) => useQuery(jobQuery(cluster, id));

export const itemsPerPage = 100;

export interface JobItemsFilter {
  readonly op?: ItemOp | undefined;
  readonly rest?: 'true' | undefined;
  /** The `seq` of the previous page's last item. */
  readonly after: number | undefined;
}

export function useJobItems(cluster: string, id: string, filter: JobItemsFilter) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/jobs/[id]/items', {
      cluster,
      id,
      query: { ...filter, limit: itemsPerPage },
    }),
    staleTime: 0,
  });
}

/** Returns one item with its details, based on the znode's current state. */
export function useJobItem(cluster: string, id: string, seq: number) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/jobs/[id]/items/[seq]', { cluster, id, seq }),
    staleTime: 0,
  });
}

export function useJobCommands(cluster: string, id: string) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/jobs/[id]/commands', { cluster, id }),
    staleTime: Infinity,
  });
}

export type JobStep =
  | ({ readonly id: string; readonly step: 'run' } & JobRunRequest & WithReason)
  | { readonly id: string; readonly step: 'stop' };

/** The list of clusters counts the jobs that wait for approval. */
const jobLists = [
  'GET clusters/[cluster]/jobs',
  'GET clusters/[cluster]/jobs/[id]/items',
  'GET clusters',
] as const;

/** Updates everything that shows a job whose state has just changed. */
export async function showJob(client: QueryClient, view: JobView): Promise<void> {
  const { cluster, id } = view;
  const { queryKey } = apiQuery('GET clusters/[cluster]/jobs/[id]', { cluster, id });
  // A poll that is under way could bring back the earlier state.
  await client.cancelQueries({ queryKey });
  client.setQueryData(queryKey, view);
  void invalidate(client, jobLists, { cluster });
}

/** A mask that was added during the review needs a confirmation, which the plan's new view offers. */
export function showNewMasks(client: QueryClient, cluster: string, error: Error): void {
  if (isApiError(error, 'LEAVES_MASK'))
    void invalidate(client, ['GET clusters/[cluster]/jobs/[id]'], { cluster });
}

export function useJobStep(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationKey: ['jobStep'],
    mutationFn: (step: JobStep) => {
      const job = { cluster, id: step.id };
      if (step.step === 'stop') return api('DELETE clusters/[cluster]/jobs/[id]', job);
      const { confirm, allowLockout, allowUnmasking, without, reason } = step;
      return api('POST clusters/[cluster]/jobs/[id]', {
        ...job,
        body: { confirm, allowLockout, allowUnmasking, without },
        reason,
      });
    },
    onSuccess: (view) => showJob(client, view),
    onError: (error) => showNewMasks(client, cluster, error),
  });
}

export function useJobEffects(cluster: string, id: string) {
  return useMutation({
    mutationFn: () => api('POST clusters/[cluster]/jobs/[id]/effects', { cluster, id, query: {} }),
  });
}

/** The clients that use the subtrees of an ACL change. Costly lists are read from the members only with `isThorough`. */
export function useJobClients(cluster: string, id: string, isThorough: boolean, enabled: boolean) {
  const query = isThorough ? {} : { ifCheap: 'true' as const };
  return useQuery({
    queryKey: ['jobClients', cluster, id, isThorough],
    queryFn: () => api('POST clusters/[cluster]/jobs/[id]/effects', { cluster, id, query }),
    placeholderData: keepPreviousData,
    staleTime: Infinity,
    gcTime: 0,
    enabled,
  });
}

/** A job may have changed any part of the tree. */
export function invalidateTree(client: QueryClient, cluster: string): void {
  for (const queryKey of [nodesKey(cluster), listsKey(cluster, null)])
    void client.invalidateQueries({ queryKey });
  client.setQueryData<number>(jobCountKey(cluster), (count = 0) => count + 1);
  void invalidate(
    client,
    [...jobLists, 'GET clusters/[cluster]/jobs/[id]/items/[seq]', 'GET clusters/[cluster]/changes'],
    { cluster },
  );
}

export function useInvalidateTree(cluster: string): () => void {
  const client = useQueryClient();
  return () => invalidateTree(client, cluster);
}

/** The plan as a file, to be run later. */
export function jobPlanUrl(cluster: string, id: string): string {
  return apiUrl('GET clusters/[cluster]/jobs/[id]/plan', { cluster, id });
}

export function jobReportUrl(cluster: string, id: string): string {
  return apiUrl('GET clusters/[cluster]/jobs/[id]/report', { cluster, id });
}
