import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { previewIdsMax } from '@/lib/api/change-limits';
import type { ChangePreview } from '@/lib/api/changes';
import { api, apiKey } from './api';

/** Loads old → new for the rows on screen. Their requests are combined, and sent one batch at a time. */

const gatherMs = 30;

interface Wanted {
  readonly id: number;
  readonly signal: AbortSignal;
  readonly resolve: (preview: ChangePreview | null) => void;
  readonly reject: (error: unknown) => void;
}

/** A cluster has a queue while its requests are gathered or sent. */
const queues = new Map<string, Wanted[]>();

async function drain(cluster: string, queue: Wanted[]): Promise<void> {
  while (queue.length > 0) {
    // Rows that were scrolled away in the meantime are skipped.
    const batch = queue.splice(0, previewIdsMax).filter(({ signal }) => !signal.aborted);
    if (batch.length === 0) continue;
    const ids = batch.map(({ id }) => id).join();
    try {
      const { previews } = await api('GET clusters/[cluster]/changes/previews', { cluster, query: { ids } });
      for (const { id, resolve } of batch) resolve(previews.find((one) => one.id === id) ?? null);
    } catch (error) {
      for (const { reject } of batch) reject(error);
    }
  }
  queues.delete(cluster);
}

function readPreview(cluster: string, id: number, signal: AbortSignal): Promise<ChangePreview | null> {
  return new Promise((resolve, reject) => {
    const queue = queues.get(cluster) ?? [];
    queue.push({ id, signal, resolve, reject });
    if (queues.has(cluster)) return;
    queues.set(cluster, queue);
    setTimeout(() => void drain(cluster, queue), gatherMs);
  });
}

/** A row of repeats keeps the preview of its previous change until the next one has loaded. A null id loads nothing. */
export function useChangePreview(cluster: string, id: number | null): ChangePreview | null {
  const { data } = useQuery({
    queryKey: apiKey('GET clusters/[cluster]/changes/previews', { cluster, query: { ids: String(id) } }),
    queryFn: ({ signal }) => readPreview(cluster, id!, signal),
    enabled: id !== null,
    staleTime: Infinity,
    gcTime: 60_000,
    placeholderData: keepPreviousData,
  });
  return id === null ? null : (data ?? null);
}
