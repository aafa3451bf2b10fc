import { clusterRoute } from '@/lib/services/http';
import { setWatchesResponse, watchesRequest } from '@/lib/api/live';
import { readStatsOfPaths } from '@/lib/services/tree/browse/stats';
import { liveHub } from '@/lib/services/tree/live/feeds';

/** Changes nothing in the cluster, so read-only clusters allow it. */
export const PUT = clusterRoute(
  {
    params: ['stream'],
    permission: 'read',
    where: 'somewhere',
    act: 'read',
    body: watchesRequest,
    reply: setWatchesResponse,
  },
  async (cluster, { body: { watches, statsOf }, params }) => {
    const answer = await liveHub(cluster).setWatches(params.stream, watches);
    if (statsOf === undefined) return answer;
    // Without a connection, an inactive watch could only get an error, and would delay the answer.
    const active = new Set(answer.watches.flatMap(({ path, active }) => (active ? [path] : [])));
    const paths = statsOf.filter((path) => active.has(path));
    return { ...answer, stats: paths.length === 0 ? [] : await readStatsOfPaths(cluster, paths) };
  },
);
