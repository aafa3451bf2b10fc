import 'server-only';
import pMap from 'p-map';
import { ApiError } from '@/lib/api/errors';
import type { JobRequestOf } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import type { Stat } from '@/lib/protocol/data';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { alwaysAcceptedBytes, requestLimit } from '@/lib/services/core/clusters/request-limit';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { requirePath } from '@/lib/services/core/clusters/views';
import { isRecreated } from '@/lib/services/core/journal/recreated';
import { zxidsOf } from '../planning/plan';
import type { Planner } from '../planning/planner';

/** Plans new values for several znodes. They are written in one transaction. */

type Values = JobRequestOf<'setValues'>['values'];

const concurrency = 16;
/** A transaction has a request header and an end mark. Each part has a header, two lengths and a version. */
const frameBytes = 17;
const partBytes = 21;

const pathsOf = (values: Values): string[] => values.map(({ path }) => path);

function requireDistinct(paths: readonly string[]): void {
  const path = paths.find((one, index) => paths.indexOf(one) !== index);
  if (path !== undefined) throw new ApiError('BAD_REQUEST', `${path} is listed more than once.`, { path });
}

async function requireOneTransaction(cluster: ClusterSettings, values: Values): Promise<void> {
  const size = values.reduce(
    (sum, { path, data }) =>
      sum +
      partBytes +
      Buffer.byteLength(fromChroot(cluster, path)) +
      Buffer.byteLength(data ?? '', 'base64'),
    frameBytes,
  );
  if (size <= alwaysAcceptedBytes) return;
  const { bytes, from } = await requestLimit(cluster);
  if (size <= bytes) return;
  throw new ApiError(
    'TOO_LARGE',
    `The transaction has ${size} bytes, and members accept at most ${bytes} (${from}). Save fewer values at once.`,
    { limit: bytes },
  );
}

/** Returns the Stat of each znode. Throws unless all are the versions that the caller saw. */
function expectedStats(cluster: ClusterSettings, values: Values): Promise<Stat[]> {
  const session = clusterSession(cluster);
  const first = values[0]!.path;
  return withApiErrors(session, first, async () => {
    const client = session.use();
    // A member that lags still has a znode that the leader has replaced.
    await client.sync(first);
    const stats = await pMap(values, ({ path }) => shownStat(client, path), { concurrency });
    const path = values[stats.indexOf('hidden')]?.path;
    if (path !== undefined)
      throw new ApiError('NO_AUTH', `The console may not read ${path}. Nothing was changed.`, { path });
    const changed = values.filter(({ version, czxid }, index) => {
      const stat = stats[index] as Stat | null;
      return stat?.version !== version || isRecreated(czxid, stat);
    });
    if (changed.length === 0) return stats as Stat[];
    const paths = pathsOf(changed);
    const message = `Nothing was changed, because another client has changed or deleted ${paths.join(', ')}.`;
    throw new ApiError('VERSION_CONFLICT', message, { paths });
  });
}

export const setValuesPlanner: Planner<JobRequestOf<'setValues'>> = {
  needs: ({ id }, { values }) => [{ cluster: id, paths: pathsOf(values), permissions: ['edit'] }],
  async check(cluster, { values }) {
    for (const { path } of values) requirePath(path);
    requireDistinct(pathsOf(values));
    await requireOneTransaction(cluster, values);
    await expectedStats(cluster, values);
  },
  // Titles name the common parent, and not a number of subtrees.
  facts: () => ({ roots: 1 }),
  roots: ({ values }) => pathsOf(values),
  async plan(cluster, { values }, plan) {
    const stats = await expectedStats(cluster, values);
    const nodes = await readZnodes(await plan.treeOf(cluster), pathsOf(values), { acl: true });
    plan.facts.read = values.length;
    for (const [index, { path, version, data: text }] of values.entries()) {
      const stat = stats[index]!;
      const data = text === null ? null : Buffer.from(text, 'base64');
      plan.facts.bytes += data?.byteLength ?? 0;
      const args = { version, czxid: zxidsOf(stat).czxid };
      await plan.add({ cluster: cluster.id, op: 'set', path, args, data }, nodes[index] ?? undefined);
    }
  },
};
