import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { isApiError } from '@/lib/api/errors';
import type { SearchRequest, SearchView } from '@/lib/api/searches';
import { api, apiKey } from './api';
import { onValuesOutdated } from './outdated-values';
import { useRun } from './run';

const debounceMs = 300;
/** A search that the user has not asked for reads at most this many znodes from the members. */
const automaticReadsMax = 10_000;

export interface LiveSearch {
  /** Undefined until the search for the current request has started. */
  readonly view: SearchView | undefined;
  readonly error: Error | null;
  readonly isRunning: boolean;
  /** Starts the search again, at once and without a bound. */
  readonly searchAll: () => void;
  /** Starts the search again, with the bound. */
  readonly refresh: () => void;
  readonly stop: () => void;
}

interface Attempt {
  readonly key: string;
  readonly isWhole: boolean;
  /** A search that was started earlier, and is only followed. */
  readonly adopted?: string | null;
}

interface Started {
  readonly attempt: Attempt;
  readonly id: string | null;
  readonly error: Error | null;
}

/** Searches when the request has stopped changing, and stops the search when it changes again. */
export function useLiveSearch(
  cluster: string,
  request: SearchRequest | null,
  adopted: string | null = null,
): LiveSearch {
  const client = useQueryClient();
  const key = JSON.stringify(request);
  const [attempt, setAttempt] = useState<Attempt>({ key, isWhole: false, adopted });
  if (attempt.key !== key) setAttempt({ key, isWhole: false });
  useEffect(() => onValuesOutdated(() => setAttempt({ key, isWhole: false })), [key]);
  const [started, setStarted] = useState<Started | null>(null);
  const current = started?.attempt === attempt ? started : null;
  const id = attempt.adopted ?? current?.id ?? null;
  const { query, stop } = useRun('clusters/[cluster]/searches', cluster, id, { keepsResult: true });
  // The console keeps only the latest searches.
  if (id !== null && id === attempt.adopted && isApiError(query.error, 'UNKNOWN_JOB'))
    setAttempt({ key, isWhole: false });
  useEffect(() => {
    const wanted = JSON.parse(attempt.key) as SearchRequest | null;
    if (wanted === null) return;
    let run = Promise.resolve(attempt.adopted ?? null);
    let isWanted = true;
    const begin = async (): Promise<string | null> => {
      const body = attempt.isWhole ? wanted : { ...wanted, readMax: automaticReadsMax };
      const outcome = await api('POST clusters/[cluster]/searches', { cluster, body }).then(
        (view) => ({ id: view.id, error: null }),
        (error: Error) => ({ id: null, error }),
      );
      if (isWanted) setStarted({ attempt, ...outcome });
      return outcome.id;
    };
    const delayMs = attempt.isWhole ? 0 : debounceMs;
    const timer = attempt.adopted ? undefined : setTimeout(() => void (run = begin()), delayMs);
    return () => {
      isWanted = false;
      clearTimeout(timer);
      void run.then(async (one) => {
        if (one === null) return;
        const address = { cluster, id: one };
        const known = client.getQueryData<SearchView>(
          apiKey('GET clusters/[cluster]/searches/[id]', address),
        );
        if (known !== undefined && known.state !== 'running') return;
        // A search that cannot be stopped has ended, or ends at its limits.
        await api('DELETE clusters/[cluster]/searches/[id]', address).catch(() => undefined);
      });
    };
  }, [client, cluster, attempt]);
  const view = request === null ? undefined : query.data;
  const error = current?.error ?? query.error;
  return {
    view,
    error,
    isRunning: request !== null && error === null && (view === undefined || view.state === 'running'),
    searchAll: () => setAttempt({ key, isWhole: true }),
    refresh: () => setAttempt({ key, isWhole: false }),
    stop: () => void (id !== null && stop.mutate(id)),
  };
}
