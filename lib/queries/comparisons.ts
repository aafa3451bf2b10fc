import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type {
  ComparisonList,
  ComparisonRequest,
  ComparisonRules,
  ComparisonView,
  DifferenceResponse,
  DifferencesResponse,
} from '@/lib/api/comparisons';
import type { SavedComparison, SavedResponse } from '@/lib/api/saved-comparisons';
import { request } from './fetcher';
import { pollBackoffMs } from './poll-backoff';
import { apiPaths } from './paths';

const pollMaxMs = 500;
const idlePollMs = 15_000;
const savedPollMs = 1_000;
const startTimeoutMs = 60_000;

export function useStartComparison(cluster: string) {
  return useMutation({
    mutationFn: (body: ComparisonRequest) =>
      request<ComparisonView>(apiPaths.of(cluster, 'comparisons'), {
        method: 'POST',
        body,
        timeoutMs: startTimeoutMs,
      }),
  });
}

export function useComparison(cluster: string, id: string | null) {
  return useQuery({
    queryKey: ['comparison', cluster, id],
    queryFn: ({ signal }) =>
      request<ComparisonView>(apiPaths.of(cluster, `comparisons/${id ?? ''}`), { signal }),
    enabled: id !== null,
    staleTime: 0,
    retry: false,
    refetchInterval: ({ state }) => state.data?.state === 'running' && pollBackoffMs(pollMaxMs, state),
  });
}

export type ComparisonStep =
  | { readonly step: 'stop'; readonly id: string }
  | { readonly step: 'rules'; readonly id: string; readonly rules: ComparisonRules };

export function useComparisonStep(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (step: ComparisonStep) => {
      const url = apiPaths.of(cluster, `comparisons/${step.id}`);
      if (step.step === 'stop') return request<ComparisonView>(url, { method: 'DELETE' });
      return request<ComparisonView>(url, { method: 'PUT', body: step.rules });
    },
    onSuccess: (view) => {
      client.setQueryData(['comparison', cluster, view.id], view);
      void client.invalidateQueries({ queryKey: ['comparison', cluster, view.id] });
    },
  });
}

export interface DifferencesPageRequest {
  /** Undefined lists all differences. */
  readonly is: ComparisonList | undefined;
  readonly text: string;
  readonly after: number;
}

export const differencesPerPage = 100;

/** The rules of `view` are part of the key, because other rules give other differences. */
export function useDifferences(
  cluster: string,
  view: ComparisonView,
  { is, text, after }: DifferencesPageRequest,
) {
  const isPartial = view.partial !== null;
  const query = {
    is,
    text: text === '' ? undefined : text,
    after,
    limit: differencesPerPage,
    preview: 1,
    partial: isPartial ? 1 : undefined,
  };
  return useQuery({
    queryKey: ['differences', cluster, view.id, view.rules, query, isPartial && view.state],
    queryFn: ({ signal }) =>
      request<DifferencesResponse>(apiPaths.of(cluster, `comparisons/${view.id}/differences`, query), {
        signal,
      }),
    enabled: view.counts !== null || isPartial,
    // A full page does not change when more differences are found.
    refetchInterval: ({ state }) =>
      isPartial && view.state === 'running' && state.data?.more !== true && pollMaxMs,
    placeholderData: keepPreviousData,
  });
}

/** Keeps the earlier answer until `isListed` confirms that the znode still differs under new rules. */
export function useDifference(cluster: string, view: ComparisonView, node: string, isListed: boolean) {
  return useQuery({
    queryKey: ['difference', cluster, view.id, view.rules, node],
    queryFn: ({ signal }) =>
      request<DifferenceResponse>(apiPaths.of(cluster, `comparisons/${view.id}/difference`, { node }), {
        signal,
      }),
    enabled: isListed,
    placeholderData: keepPreviousData,
  });
}

export function useSavedComparisons(cluster: string) {
  return useQuery({
    queryKey: ['savedComparisons', cluster],
    queryFn: ({ signal }) => request<SavedResponse>(apiPaths.of(cluster, 'saved-comparisons'), { signal }),
    refetchInterval: ({ state }) =>
      state.data?.comparisons.some(({ running }) => running) ? savedPollMs : idlePollMs,
  });
}

export type SavedStep =
  | { readonly step: 'save'; readonly id: string | null; readonly settings: SavedComparison }
  | { readonly step: 'run' | 'remove'; readonly id: string };

export function useSavedStep(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (step: SavedStep) => {
      const all = apiPaths.of(cluster, 'saved-comparisons');
      const { id } = step;
      const one = id === null ? all : `${all}/${id}`;
      if ('settings' in step)
        return request<SavedResponse>(one, { method: id === null ? 'POST' : 'PUT', body: step.settings });
      if (step.step === 'remove') return request<SavedResponse>(one, { method: 'DELETE' });
      return request<SavedResponse>(one, { method: 'POST', body: {} });
    },
    onSuccess: (saved) => client.setQueryData(['savedComparisons', cluster], saved),
  });
}
