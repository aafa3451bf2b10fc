import 'server-only';
import { LRUCache } from 'lru-cache';
import { createModes, type CreateMode, type CreateModesResponse } from '@/lib/api/znodes';
import { hasOperation, kindOfVersion, knowledgeOf } from '@/lib/client/capabilities';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { isOnStandby } from '@/lib/config/standby';
import { probeCreateMode } from '@/lib/data/subtree/create-probe';
import { KeeperError } from '@/lib/protocol/errors';
import { type Op, ops } from '@/lib/protocol/ops';
import { isEphemeral } from '@/lib/protocol/owners';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { requirePath } from '@/lib/services/core/clusters/views';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { readParentAcl } from './parent-acl';

/** The zoo.cfg line that enables TTL znodes. Every member needs it, both Apache's and ours. */
export const enableTtl = 'extendedTypesEnabled=true';

const rememberedMs = 300_000;

type Probed = 'container' | 'persistentWithTtl';

const known = singleton('createModes', () => new LRUCache<string, boolean>({ max: 500, ttl: rememberedMs }));

/** Whether all members' versions support an operation. Any of them may be the leader, which decides. */
export function allMembersSupport(cluster: ClusterSettings, op: Op): boolean {
  const rows = clusterProber(cluster).list();
  return rows.every(({ reading }) => hasOperation(reading?.version ?? null, op));
}

/** Whether some member's version is known to lack the operation. */
export function someMemberLacks(cluster: ClusterSettings, { code }: Op): boolean {
  return clusterProber(cluster)
    .list()
    .some(({ reading }) => {
      const kind = kindOfVersion(reading?.version ?? null);
      return kind !== null && knowledgeOf(kind, code) === 'lacks';
    });
}

async function supports(cluster: ClusterSettings, client: ZooKeeperClient, mode: Probed): Promise<boolean> {
  const key = `${cluster.id} ${client.status.member} ${mode}`;
  const remembered = known().get(key);
  if (remembered !== undefined) return remembered;
  const supported = await probeCreateMode(client, mode);
  known().set(key, supported);
  return supported;
}

/** TTL support is always probed. Containers are probed only if a member's version is unknown or too old. */
export async function canCreate(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
  mode: Probed,
): Promise<boolean> {
  return (
    (mode === 'container' && allMembersSupport(cluster, ops.createContainer)) ||
    supports(cluster, client, mode)
  );
}

/** Returns the modes that a new child of `path` may have. A read-only cluster is not probed. */
export function readCreateModes(cluster: ClusterSettings, path: string): Promise<CreateModesResponse> {
  requirePath(path);
  const isSeen = requireVisible(cluster, path).sees(path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const client = session.use();
    const parent = isSeen ? await shownStat(client, path) : 'hidden';
    if (parent === null) throw new KeeperError('NONODE', { path });
    const none =
      cluster.readOnly || isOnStandby() || (parent !== 'hidden' && isEphemeral(parent.ephemeralOwner));
    const container = !none && (await canCreate(cluster, client, 'container'));
    const ttl = !none && (await canCreate(cluster, client, 'persistentWithTtl'));
    const isSupported: Record<CreateMode, boolean> = {
      persistent: !none,
      ephemeral: !none,
      persistentSequential: !none,
      ephemeralSequential: !none,
      container,
      persistentWithTtl: ttl,
      persistentSequentialWithTtl: ttl,
    };
    // `enableTtl` is suggested only if containers work, because a member without containers is too old for TTL znodes too.
    const enableWith = (mode: CreateMode) =>
      container && !isSupported[mode] && mode !== 'container' ? enableTtl : null;
    return {
      modes: createModes.map((mode) => ({
        mode,
        supported: isSupported[mode],
        enableWith: enableWith(mode),
      })),
      parentAcl: isSeen ? await readParentAcl(cluster, client, path) : { state: 'unknown', acl: null },
    };
  });
}
