import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { Note, NoteInput, TimelineEntry, TimelineResponse } from '@/lib/api/timeline';
import { api, apiQuery, invalidate } from './api';
import { metricsPollMs, type MetricsOptions } from './metrics';
import { usePolling } from './refresh';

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

export function useTimeline(cluster: string, { range, from, to }: MetricsOptions) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/timeline', {
      cluster,
      query: { range, from: from ?? undefined, to: to ?? undefined },
    }),
    select: withRestartsFolded,
    ...usePolling(to === null && Math.max(pollMinMs, metricsPollMs[range])),
    placeholderData: keepPreviousData,
  });
}

export type NoteChange =
  | { readonly does: 'add'; readonly input: NoteInput }
  | { readonly does: 'change'; readonly id: number; readonly input: NoteInput }
  | { readonly does: 'remove' | 'restore'; readonly id: number };

function sendChange(cluster: string, change: NoteChange): Promise<{ note: Note }> {
  switch (change.does) {
    case 'add':
      return api('POST clusters/[cluster]/notes', { cluster, body: change.input });
    case 'change':
      return api('PUT clusters/[cluster]/notes/[id]', { cluster, id: change.id, body: change.input });
    case 'remove':
      return api('DELETE clusters/[cluster]/notes/[id]', { cluster, id: change.id });
    case 'restore':
      return api('POST clusters/[cluster]/notes/[id]', { cluster, id: change.id });
  }
}

export function useNoteChange(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (change: NoteChange) => sendChange(cluster, change),
    onSettled: () => invalidate(client, ['GET clusters/[cluster]/timeline'], { cluster }),
  });
}
