import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import type { ZnodeImage } from '@/lib/data/history/changes';
import type { ReadChange } from '@/lib/data/history/reader';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { imageOf } from '@/lib/services/core/journal/image';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { laterAclsOf } from '@/lib/services/core/redaction/recorded-acls';
import type { NetZnode } from './net-changes';

/** Loads the states of znodes then and now, as the caller may see them. */

export interface States {
  readonly znode: NetZnode;
  /** Null if it has left the history. */
  readonly last: ReadChange | null;
  /** Null if the znode did not exist, or its state is unknown. */
  readonly before: NodeImage | null;
  readonly after: NodeImage | null;
}

export async function* statesOf(
  cluster: ClusterSettings,
  znodes: readonly NetZnode[],
): AsyncGenerator<States, void> {
  const history = recordedHistoryOf(cluster);
  const gate = new ValueGate(cluster);
  const slice = new TimeSlice();
  const later = await laterAclsOf(
    cluster,
    znodes.map(({ path }) => path),
  );
  for (const znode of znodes) {
    await slice.yieldIfDue();
    const { path, firstId, lastId, existed, isOldKnown } = znode;
    const shown = (image: ZnodeImage | null | undefined): Promise<NodeImage | null> =>
      gate.image(path, image ? imageOf(image) : null, { isRecorded: true, acls: later.get(path) });
    const before = await shown(existed && isOldKnown ? history.get(firstId)?.images().before : null);
    const last = history.get(lastId);
    yield { znode, last, before, after: await shown(last?.images().after) };
  }
}

/** Hidden values count as different, because the caller must not learn that they are equal. */
export function hasSameValue({ before, after }: States): boolean {
  if (before === null || after === null) return false;
  const isHidden = [before, after].some(
    ({ dataOmitted }) => dataOmitted === 'masked' || dataOmitted === 'noAuth',
  );
  return !isHidden && before.dataHash === after.dataHash && before.dataLength === after.dataLength;
}

/** An ACL whose digests are hidden has no hash. It is the same if nobody has set it. */
export function hasSameAcl({ znode, before, after }: States): boolean {
  if (before === null || after === null) return true;
  if (before.aclHash !== null && after.aclHash !== null) return before.aclHash === after.aclHash;
  return znode.wasDeleted
    ? JSON.stringify(before.acl) === JSON.stringify(after.acl)
    : before.aversion === after.aversion;
}
