import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { Note, NoteInput, TimelineEntry, TimelineResponse } from '@/lib/api/timeline';
import { refreshEvery } from '@/lib/base/refresh';
import { request } from './fetcher';
import { metricsPollMs, type MetricsOptions } from './metrics';
import { apiPaths } from './paths';

/** A cluster's events and operator notes, over the same ranges as its charts. */

const pollMinMs = 10_000;

export interface Timeline extends TimelineResponse {
  /** The events that rolling restarts caused. They are not in `entries`. */
  readonly parts: readonly TimelineEntry[];
}

function withRestartsFolded({ entries, ...rest }: TimelineResponse): Timeline {
  const restarts = new Set(entries.flatMap((entry) => (entry.kind === 'restart' ? entry.restart.id : [])));
  const isPart = ({ partOf }: TimelineEntry) => partOf !== undefined && restarts.has(partOf);
  return { ...rest, entries: entries.filter((entry) => !isPart(entry)), parts: entries.filter(isPart) };
}

export function useTimeline(cluster: string, { range, from, to, refresh }: MetricsOptions) {
  return useQuery({
    queryKey: ['timeline', cluster, range, from, to],
    queryFn: ({ signal }) =>
      request<TimelineResponse>(
        apiPaths.of(cluster, 'timeline', { range, from: from ?? undefined, to: to ?? undefined }),
        { signal },
      ),
    select: withRestartsFolded,
    refetchInterval: to === null && refreshEvery(refresh, Math.max(pollMinMs, metricsPollMs[range])),
    refetchOnWindowFocus: refresh !== 'off',
    placeholderData: keepPreviousData,
  });
}

export type NoteChange =
  | { readonly does: 'add'; readonly input: NoteInput }
  | { readonly does: 'change'; readonly id: number; readonly input: NoteInput }
  | { readonly does: 'remove' | 'restore'; readonly id: number };

const methods = { add: 'POST', change: 'PUT', remove: 'DELETE', restore: 'POST' } as const;

export function useNoteChange(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (change: NoteChange) =>
      request<{ note: Note }>(apiPaths.of(cluster, change.does === 'add' ? 'notes' : `notes/${change.id}`), {
        method: methods[change.does],
        ...('input' in change && { body: change.input }),
      }),
    onSettled: () => client.invalidateQueries({ queryKey: ['timeline', cluster] }),
  });
}
