import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ComparisonBody, ComparisonList, ComparisonView } from '@/lib/api/comparisons';
import type { SavedComparison } from '@/lib/api/saved-comparisons';
import { api, apiQuery } from './api';
import { useRun } from './run';

const pollMaxMs = 500;
const idlePollMs = 15_000;
const savedPollMs = 1_000;
const startTimeoutMs = 60_000;

export function useComparison(cluster: string, id: string | null) {
  const { show, ...run } = useRun('clusters/[cluster]/comparisons', cluster, id, { startTimeoutMs });
  const setRules = useMutation({
    mutationFn: (change: { readonly id: string; readonly body: Omit<ComparisonBody, 'left' | 'right'> }) =>
      api('PUT clusters/[cluster]/comparisons/[id]', { cluster, ...change }),
    onSuccess: show,
  });
  return { ...run, setRules };
}

export interface DifferencesPageRequest {
  /** Undefined lists all differences. */
  readonly is: ComparisonList | undefined;
  readonly text: string;
  readonly after: number;
  /** Lists the inside of a subtree that only one side has. Otherwise each such subtree is one row. */
  readonly below?: string;
}

export const differencesPerPage = 100;

/** The rules of `view` are part of the key, because other rules give other differences. */
export function useDifferences(
  cluster: string,
  view: ComparisonView,
  { is, text, after, below }: DifferencesPageRequest,
) {
  const isPartial = view.partial !== null;
  const query = {
    is,
    text: text === '' ? undefined : text,
    after,
    below,
    fold: below === undefined ? '1' : undefined,
    limit: differencesPerPage,
    preview: '1',
    partial: isPartial ? '1' : undefined,
  } as const;
  return useQuery({
    ...apiQuery(
      'GET clusters/[cluster]/comparisons/[id]/differences',
      { cluster, id: view.id, query },
      view.rules,
      isPartial && view.state,
    ),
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
    ...apiQuery(
      'GET clusters/[cluster]/comparisons/[id]/difference',
      { cluster, id: view.id, query: { node } },
      view.rules,
    ),
    enabled: isListed,
    placeholderData: keepPreviousData,
  });
}

const savedQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/saved-comparisons', { cluster });

export function useSavedComparisons(cluster: string) {
  return useQuery({
    ...savedQuery(cluster),
    refetchInterval: ({ state }) =>
      state.data?.comparisons.some(({ running }) => running) ? savedPollMs : idlePollMs,
  });
}

export type SavedStep =
  | {
      readonly step: 'save';
      readonly id: string | null;
      readonly settings: ComparisonBody & Pick<SavedComparison, 'name' | 'when' | 'timeZone'>;
    }
  | { readonly step: 'run' | 'remove'; readonly id: string };

export function useSavedStep(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (step: SavedStep) => {
      if (step.step === 'save') {
        const { id, settings: body } = step;
        return id === null
          ? api('POST clusters/[cluster]/saved-comparisons', { cluster, body })
          : api('PUT clusters/[cluster]/saved-comparisons/[id]', { cluster, id, body });
      }
      const { id } = step;
      return step.step === 'remove'
        ? api('DELETE clusters/[cluster]/saved-comparisons/[id]', { cluster, id })
        : api('POST clusters/[cluster]/saved-comparisons/[id]', { cluster, id, body: {} });
    },
    onSuccess: (saved) => client.setQueryData(savedQuery(cluster).queryKey, saved),
  });
}
