import 'server-only';
import { type NodeResponse, valueBytesEager, type AncestorOnlyResponse } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { requirePermission } from '@/lib/services/core/access/decide';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { isRecreated } from '@/lib/services/core/journal/recreated';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { visibleStat } from './visible-children';
import { protobufAt } from '../protobuf/schemas';
import { readStat } from '@/lib/services/core/clusters/shown-stat';
import { aclView } from '@/lib/protocol/acl';
import { dataView, provenanceOf, requirePath } from '@/lib/services/core/clusters/views';
import { encodingAt } from '@/lib/services/core/clusters/encodings';

export interface NodeOptions {
  readonly path: string;
  /** Also reads a value larger than `valueBytesEager`. */
  readonly full: boolean;
  /** Replaces `valueBytesEager`. */
  readonly bytesMax?: number;
  /** First waits until the member has caught up with the leader. */
  readonly sync: boolean;
  /** Also returns a masked value. */
  readonly reveal: boolean;
}

type Acl = Pick<NodeResponse, 'acl' | 'aclFault'> & { readonly stat: Stat | null };

/** Returns the ACL, or why it cannot be read. It needs its own permission. */
async function readAcl(client: ZooKeeperClient, path: string): Promise<Acl> {
  try {
    const { acl, stat } = (await client.getACL(path)).value;
    return { acl: aclView(acl), aclFault: null, stat };
  } catch (error) {
    if (!isKeeperError(error, 'NOAUTH')) throw error;
    const message = 'Reading the ACL needs READ or ADMIN on the node.';
    return { acl: null, aclFault: { code: 'NO_AUTH', message }, stat: null };
  }
}

type Value = Pick<NodeResponse, 'stat' | 'data' | 'dataOmitted' | 'provenance'>;

/** Reads the Stat first, to avoid transferring a large value unless requested. The value's own Stat then replaces it. */
async function readValue(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
  { path, full, reveal, bytesMax = valueBytesEager }: NodeOptions,
): Promise<Value> {
  const gate = new ValueGate(cluster, { reveals: reveal ? 'all' : undefined });
  const valueOf = async (read: Awaited<ReturnType<ZooKeeperClient['getData']>>): Promise<Value> => {
    const { data, stat } = read.value;
    const seen = await visibleStat(clusterSession(cluster), path, stat);
    // Check again, because the znode may have received its value after the Stat was read.
    const isTooLarge = !full && stat.dataLength > bytesMax;
    const dataOmitted =
      stat.dataLength > 0 ? ((await gate.refusal(path)) ?? (isTooLarge ? 'tooLarge' : null)) : null;
    const shown = dataOmitted === null ? dataView(data) : null;
    if (dataOmitted === null && stat.dataLength > 0) await gate.noteRevealed(path);
    return { stat: seen, data: shown, dataOmitted, provenance: provenanceOf(read) };
  };
  const found = await readStat(client, path);
  if (found.value === null) {
    // `getData` throws NONODE, or succeeds if the znode was created in the meantime.
    return valueOf(await client.getData(path));
  }
  const stat = await visibleStat(clusterSession(cluster), path, found.value);
  const omitted = { stat, data: null, provenance: provenanceOf(found) };
  const refusal = found.value.dataLength > 0 ? await gate.refusal(path) : null;
  if (refusal !== null) return { ...omitted, dataOmitted: refusal };
  if (!full && found.value.dataLength > bytesMax) return { ...omitted, dataOmitted: 'tooLarge' };
  try {
    return valueOf(await client.getData(path));
  } catch (error) {
    if (!isKeeperError(error, 'NOAUTH')) throw error;
    return { ...omitted, dataOmitted: 'noAuth' };
  }
}

/** Reads a znode's value, Stat and ACL in parallel. Reads nothing if only its name is visible. */
export function readNode(
  cluster: ClusterSettings,
  options: NodeOptions,
): Promise<NodeResponse | AncestorOnlyResponse> {
  const { path } = options;
  requirePath(path);
  if (!requireVisible(cluster, path).sees(path)) return Promise.resolve({ path, isWay: true });
  if (options.reveal) requirePermission(cluster, 'reveal', { at: [path] });
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const client = session.use();
    if (options.sync) await client.sync(path);
    const [value, first, protobuf, masked] = await Promise.all([
      readValue(cluster, client, options),
      readAcl(client, path),
      protobufAt(cluster, path),
      new ValueGate(cluster).isMasked(path),
    ]);
    // The ACL is read again if it does not match the Stat.
    // An old ACL with a new `aversion` would let a save overwrite an unseen change.
    const isOutdated =
      first.stat !== null &&
      (first.stat.aversion !== value.stat.aversion || isRecreated(value.stat.czxid, first.stat));
    const { acl, aclFault } = isOutdated ? await readAcl(client, path) : first;
    const encoding = encodingAt(cluster, path);
    return { path, ...value, masked, acl, aclFault, protobuf, encoding, system: client.isSystem(path) };
  });
}
