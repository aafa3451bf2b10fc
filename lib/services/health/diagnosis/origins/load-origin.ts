import 'server-only';
import type { LoadRate } from '@/lib/api/load';
import type { ProblemOrigin } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { topLoadOf } from '../../load/load';

/** Names the client and the top-level znode with most of the requests, from the summaries of the load. */

const standsOut = (one: LoadRate): boolean => one.share >= 0.6 && one.perSecond >= 25;

export async function loadOrigin(cluster: ClusterSettings): Promise<ProblemOrigin> {
  const to = clock.now();
  const { client, path } = await topLoadOf(cluster, { from: to - minuteMs / 2, to });
  return {
    place: path && standsOut(path) ? { path: path.path, count: path.perSecond, watches: null } : null,
    client:
      client && standsOut(client)
        ? { address: client.address, session: null, count: client.perSecond, isCertain: true }
        : null,
  };
}
