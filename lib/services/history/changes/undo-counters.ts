import 'server-only';
import { nextSequence, sequenceNumberOf } from '@/lib/base/sequence-numbers';
import type { ClusterSettings } from '@/lib/config/settings';
import { advanceCounter } from '@/lib/data/subtree/advance-counter';
import { aclOf } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { nodeKindOf } from '@/lib/protocol/owners';
import { parentPath } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { pathNeedsApproval } from '@/lib/services/core/access/second-person';
import { restorerIn } from '@/lib/services/core/acls/identities';
import { needsTemporaryAcl } from '@/lib/services/core/acls/temporary-acl';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { counterOf, readParts } from '@/lib/services/core/journal/image';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import type { JournalEntry } from '@/lib/services/core/journal/journal-store';

/** The sequence counters that the undo of one deletion advances: the znode's own, and that of a parent which is behind its name. */

/** The request waits for the undo, so anything longer is left to a job. */
const directNumbersMax = 5_000;

interface UndoCounter {
  readonly path: string;
  readonly next: number;
}

export interface UndoCounters {
  readonly parent: UndoCounter | null;
  readonly own: UndoCounter | null;
  /** A counter that needs a job, which advances it or says why it cannot. */
  readonly leftOut: 'parent' | 'own' | null;
}

export async function undoCounters(
  cluster: ClusterSettings,
  { row, before }: JournalEntry,
): Promise<UndoCounters> {
  const client = clusterSession(cluster).use();
  const canAdvance = async (path: string, distance: number, acl: readonly Acl[] | null): Promise<boolean> =>
    distance <= directNumbersMax &&
    acl !== null &&
    currentPermissions(cluster.id).at('edit', path) &&
    !pathNeedsApproval(cluster.id, path) &&
    !needsTemporaryAcl(acl, await restorerIn(cluster, client), true);
  const result: { -readonly [Key in keyof UndoCounters]: UndoCounters[Key] } = {
    parent: null,
    own: null,
    leftOut: null,
  };
  const next = counterOf(before);
  // A container was meant to start again.
  if (next > 0 && nodeKindOf(BigInt(before?.ephemeralOwner ?? '0x0')).kind !== 'container') {
    if (await canAdvance(row.path, next, aclOf(before?.acl ?? []))) result.own = { path: row.path, next };
    else result.leftOut = 'own';
  }
  const number = sequenceNumberOf(row.path);
  const path = parentPath(row.path);
  const { stat = null, acl = null } = (number === null ? null : await readParts(client, path)) ?? {};
  // The create itself advances the counter by one.
  if (number === null || stat === null || nextSequence(stat) >= number) return result;
  if (await canAdvance(path, number - nextSequence(stat), acl)) result.parent = { path, next: number + 1 };
  // A parent that is older than the znode was behind its name before the deletion too, so the name is probably an id.
  else if (stat.czxid > BigInt(before?.czxid ?? 0)) result.leftOut = 'parent';
  return result;
}

export async function advanceForUndo(cluster: ClusterSettings, { path, next }: UndoCounter): Promise<void> {
  const pace = pacesOf(cluster).writes;
  await withJournalEntry(
    cluster,
    { kind: 'counter', path, before: null },
    () => advanceCounter({ run: (work) => withReconnectRetry(cluster, () => false, work), pace }, path, next),
    () => ({}),
  );
}
