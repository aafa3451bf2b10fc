import 'server-only';
import pMap from 'p-map';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { permissions, type Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { identitiesOf } from '@/lib/services/core/acls/identities';
import { aclGrants } from '@/lib/services/core/acls/lockout';
import { deniedReads, type DeniedRead } from '@/lib/services/core/clusters/denied-reads';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { SharedReading } from '@/lib/services/core/probes/caches/shared-reading';
import { KeptResult, probedTreeVersion } from '@/lib/services/core/trees/tree-version';
import { closedSamplePath } from '@/lib/services/tree/edit/sample-tree';

/** Subtrees that the console may not read, and who may. Only paths that a user opened are checked again. */

export interface ClosedSubtree {
  readonly path: string;
  readonly since: number;
  /** Null if members do not show the ACL. Apache's members hide it from clients that it excludes. */
  readonly readers: readonly string[] | null;
}

const everyMs = 10_000;
const checkedMax = 5;

const unexpectedDenials = (cluster: ClusterSettings, now: number): DeniedRead[] =>
  deniedReads(cluster.id)
    .list(now)
    .filter(({ path }) => path !== closedSamplePath);

/** Omits the hash of a digest. */
const nameOf = ({ scheme, id }: Acl): string =>
  `${scheme}:${scheme === 'digest' ? id.slice(0, id.lastIndexOf(':')) : id}`;

/** Returns null if the znode is readable now, or deleted. */
async function checkAcl(
  cluster: ClusterSettings,
  { path, since }: DeniedRead,
): Promise<ClosedSubtree | null> {
  const client = clusterSession(cluster).use();
  try {
    const { acl } = (await client.getACL(path)).value;
    if (aclGrants(acl, permissions.READ, await identitiesOf(cluster, client))) return null;
    const readers = acl.filter(({ perms }) => (perms & permissions.READ) !== 0);
    return { path, since, readers: readers.map(nameOf) };
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return { path, since, readers: null };
    if (isKeeperError(error, 'NONODE')) return null;
    throw error;
  }
}

async function readClosed(cluster: ClusterSettings): Promise<readonly ClosedSubtree[]> {
  const known = deniedReads(cluster.id);
  const checked = unexpectedDenials(cluster, clock.now()).slice(0, checkedMax);
  const found = await pMap(
    checked,
    async (refusal) => {
      const closed = await known.check(refusal.path, () => checkAcl(cluster, refusal));
      if (closed === null) known.drop(refusal.path);
      return closed;
    },
    { concurrency: 1 },
  );
  return found.filter((closed) => closed !== null);
}

/** The console's identities belong to its session. */
const basisOf = (cluster: ClusterSettings, now: number): unknown[] => [
  probedTreeVersion(cluster),
  clusterSession(cluster).view().sessionId,
  unexpectedDenials(cluster, now).map(({ path, since }) => [path, since]),
];

const readings = perCluster('closedSubtrees', (cluster: ClusterSettings) => {
  const kept = new KeptResult<readonly ClosedSubtree[]>();
  const read = () => kept.get(basisOf(cluster, clock.now()), () => readClosed(cluster));
  return { kept, reading: new SharedReading(() => asPurpose(cluster.id, 'checks', read), everyMs) };
});

/** Reads nothing if the console has no session, because that would open one. */
export function closedFacts(cluster: ClusterSettings, now: number): readonly ClosedSubtree[] {
  if (unexpectedDenials(cluster, now).length === 0) return [];
  const { kept, reading } = readings(cluster);
  if (clusterSession(cluster).view().state === 'connected' && !kept.has(basisOf(cluster, now)))
    reading.fresh(now).catch((error: unknown) => {
      const fields = { event: 'refusalsNotRead', cluster: cluster.id, err: error };
      consoleHost().log.warn(fields, 'ACLs could not be read');
    });
  return reading.current() ?? [];
}
