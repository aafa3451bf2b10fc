import {
  useMutation,
  useQuery,
  useQueryClient,
  type UseMutationResult,
  type UseQueryResult,
} from '@tanstack/react-query';
import { errorStatus, isApiError } from '@/lib/api/errors';
import { api, apiQuery } from './api';
import { pollBackoffMs } from './poll-backoff';
import type { Reply, Route, RouteBody, RouteModules } from './routes';

/** Starts, polls and stops a run: background work such as a search. POST starts it, GET reads it and DELETE stops it. */

type StartRoute<Path extends string> = Extract<Route, `POST ${Path}`>;
type ViewRoute<Path extends string> = Extract<Route, `GET ${Path}/[id]`>;
type StopRoute<Path extends string> = Extract<Route, `DELETE ${Path}/[id]`>;

interface RunView {
  readonly id: string;
  readonly state: string;
}

/** The paths that have these three routes. */
type RunPath = {
  [Path in keyof RouteModules]: `POST ${Path}` | `GET ${Path}/[id]` | `DELETE ${Path}/[id]` extends Route
    ? Reply<StartRoute<Path> | ViewRoute<Path> | StopRoute<Path>> extends RunView
      ? Path
      : never
    : never;
}[keyof RouteModules];

export interface RunHandle<Path extends RunPath> {
  readonly query: UseQueryResult<Reply<ViewRoute<Path>>>;
  readonly start: UseMutationResult<Reply<StartRoute<Path>>, Error, RouteBody<StartRoute<Path>>>;
  /** Takes the run's id. */
  readonly stop: UseMutationResult<Reply<StopRoute<Path>>, Error, string>;
  /** Shows a view that another request has returned. */
  readonly show: (view: Reply<ViewRoute<Path>>) => void;
}

export interface RunOptions<Path extends RunPath> {
  readonly pollMaxMs?: number;
  readonly startTimeoutMs?: number;
  /** Never reads a finished run again, so its result stays after the console has dropped it. */
  readonly keepsResult?: boolean;
  /** These are called even if the component is gone. The mutation waits for them. */
  readonly onStart?: (view: RunView, body: RouteBody<StartRoute<Path>>) => unknown;
  readonly onStop?: () => unknown;
}

interface PollState {
  readonly data?: RunView | undefined;
  readonly error: Error | null;
  readonly dataUpdateCount: number;
}

const errorPollMs = 1_000;

const isActive = (view: RunView | undefined): boolean =>
  view?.state === 'waiting' || view?.state === 'running';

/** Returns the delay before the next poll, or false if the run has ended or cannot be read. */
export function runPollMs(state: PollState, pollMaxMs = 500): number | false {
  const { data, error } = state;
  if (error === null) return isActive(data) && pollBackoffMs(pollMaxMs, state);
  // Asking again does not help if the console has dropped the run, or if the user has lost a permission.
  return !(isApiError(error) && [400, 403, 404].includes(errorStatus[error.code])) && errorPollMs;
}

/** Follows the run `id`, or none while that is null. The caller keeps the id, for example in the URL. */
export function useRun<Path extends RunPath>(
  path: Path,
  cluster: string,
  id: string | null,
  options?: RunOptions<Path>,
): RunHandle<Path>;
export function useRun(
  anyPath: RunPath,
  cluster: string,
  id: string | null,
  {
    pollMaxMs,
    startTimeoutMs,
    keepsResult = false,
    onStart,
    onStop,
  }: RunOptions<'clusters/[cluster]/searches'> = {},
): unknown {
  // TypeScript cannot relate the routes of a variable path, so this body is checked for one. `RunPath` covers the others.
  const path = anyPath as 'clusters/[cluster]/searches';
  const client = useQueryClient();
  const viewQuery = (run: string | null) =>
    apiQuery(`GET ${path}/[id]`, run === null ? null : { cluster, id: run });
  const query = useQuery({
    ...viewQuery(id),
    staleTime: ({ state }) => (keepsResult && !isActive(state.data) ? Infinity : 0),
    refetchInterval: ({ state }) => runPollMs(state, pollMaxMs),
  });
  const show: RunHandle<typeof path>['show'] = (view) => {
    const { queryKey } = viewQuery(view.id);
    client.setQueryData(queryKey, view);
    // This replaces a poll that is under way, which could bring back the earlier state.
    void client.invalidateQueries({ queryKey });
  };

  const start = useMutation({
    mutationFn: (body: RouteBody<StartRoute<typeof path>>) =>
      api(`POST ${path}`, { cluster, body, timeoutMs: startTimeoutMs }),
    onSuccess(view, body) {
      show(view);
      return onStart?.(view, body);
    },
  });
  const stop = useMutation({
    mutationFn: (run: string) => api(`DELETE ${path}/[id]`, { cluster, id: run }),
    onSuccess(view) {
      show(view);
      return onStop?.();
    },
  });
  return { query, start, stop, show };
}
