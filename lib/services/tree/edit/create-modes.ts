import 'server-only';
import { LRUCache } from 'lru-cache';
import { createModes, type CreateMode, type CreateModesResponse } from '@/lib/api/znodes';
import { hasOperation, kindOfVersion, knowledgeOf } from '@/lib/client/capabilities';
import type { ZooKeeperClient } from '@/lib/client/client';
import { processSingleton } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { type Op, ops } from '@/lib/protocol/ops';
import { isEphemeral } from '@/lib/protocol/owners';
import { requireShown } from '@/lib/services/core/access/sight';
import { requirePath } from '@/lib/services/core/clusters/views';
import { guarded } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { clusterProber } from '@/lib/services/core/probes/prober';

/** The line of zoo.cfg that lets members create nodes with a time to live: Apache's and ours alike, all of them. */
export const enableTtl = 'extendedTypesEnabled=true';

/**
 * A create that no member can carry out, because its name holds a null character. A member that has the kind of node
 * refuses the name, one that has not refuses the kind: that is how the console learns which without leaving anything but
 * a refused transaction in the log. No word tells whether a TTL is taken, so that one is asked so; containers only where
 * a member's version is not known, or lacks them.
 */
const impossiblePath = '/\0';
const rememberedMs = 300_000;

type Probed = 'container' | 'persistentWithTtl';

const known = () =>
  processSingleton('createModes', () => new LRUCache<string, boolean>({ max: 500, ttl: rememberedMs }));

/** Whether all members have an operation by their versions. Any of them may be the leader, which decides. */
export function allHave(cluster: ClusterSettings, op: Op): boolean {
  const rows = clusterProber(cluster).list();
  return rows.every(({ reading }) => hasOperation(reading?.version ?? null, op));
}

/** Whether the release of a member is known to have no such operation. */
export function someLack(cluster: ClusterSettings, { code }: Op): boolean {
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
  let supported = true;
  try {
    await client.create(impossiblePath, null, openAcl, mode, 1_000);
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'KeeperError') throw error;
    supported = !isKeeperError(error, 'UNIMPLEMENTED');
  }
  known().set(key, supported);
  return supported;
}

/** Whether members create znodes of this mode. */
export async function canCreate(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
  mode: Probed,
): Promise<boolean> {
  return (mode === 'container' && allHave(cluster, ops.createContainer)) || supports(cluster, client, mode);
}

/** Which modes a new child of `path` may have. Nothing is asked of a cluster that is marked read-only. */
export function readCreateModes(cluster: ClusterSettings, path: string): Promise<CreateModesResponse> {
  requirePath(path);
  const isSeen = requireShown(cluster, path).sees(path);
  const session = clusterSession(cluster);
  return guarded(session, path, async () => {
    const client = session.use();
    const parent = isSeen ? await shownStat(client, path) : 'hidden';
    if (parent === null) throw new KeeperError('NONODE', { path });
    const none = cluster.readOnly || (parent !== 'hidden' && isEphemeral(parent.ephemeralOwner));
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
    // Whoever has no containers is older than that line, too.
    const enableWith = (mode: CreateMode) =>
      container && !isSupported[mode] && mode !== 'container' ? enableTtl : null;
    return {
      modes: createModes.map((mode) => ({
        mode,
        supported: isSupported[mode],
        enableWith: enableWith(mode),
      })),
    };
  });
}
