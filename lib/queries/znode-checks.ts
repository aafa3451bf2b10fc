import { useQuery } from '@tanstack/react-query';
import { pathPattern, patternMatchesPath } from '@/lib/access/path-pattern';
import type { ChecksResponse } from '@/lib/api/checks';
import { checksQuery } from './checks';

const checkedPollMs = 5_000;
/** For a znode without checks, a poll only finds a check that someone else has added. */
const uncheckedPollMs = 60_000;

/** Returns the checks whose path matches the znode. All znodes share one request. */
export function useZnodeChecks(cluster: string, path: string, locale: string) {
  const matching = (data: ChecksResponse | undefined) =>
    data?.checks.filter(({ check }) => patternMatchesPath(pathPattern(check.path), path)) ?? [];
  const { data } = useQuery({
    ...checksQuery(cluster, locale),
    refetchInterval: ({ state }) => (matching(state.data).length > 0 ? checkedPollMs : uncheckedPollMs),
  });
  return { checks: matching(data), isStale: data?.isStale ?? false };
}
