import 'server-only';
import { connectionsBytes } from '@/lib/api/member-facts/reading-costs';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { parseSessionId } from '@/lib/protocol/session-id';
import type { ChangeDraft } from '@/lib/data/history/changes';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { clusterConnections, type ConnectionReading } from '@/lib/services/ensemble/sessions/session-reading';

/**
 * Attributes changes that a watch reported to sessions. The console knows its own writes. For others, members report
 * each connection's last reply: if that is the write itself, its session made the change.
 */

const writes = /^(CREA|DELE|SETD|SETA|MULT|Create|Remove|Set|Multi)/;
const readBytesMax = 100_000;
const readBytesPerMs = 50;

export function writerOf({ connections }: Pick<ConnectionReading, 'connections'>, zxid: bigint): bigint {
  for (const [session, { lastOp, lastZxid }] of connections)
    if (lastZxid === zxid && writes.test(lastOp ?? '')) return BigInt.asIntN(64, session);
  return 0n;
}

function listBytes(cluster: ClusterSettings): number {
  const members = clusterProber(cluster).list();
  return connectionsBytes(members.map(({ reading }) => reading?.connections ?? null));
}

/** The shortest time between two lookups. Longer lists of connections are read less often. */
export function authorsEveryMs(cluster: ClusterSettings): number {
  const bytes = listBytes(cluster);
  return bytes > readBytesMax ? 0 : Math.max(150, bytes / readBytesPerMs);
}

export async function withAuthorSessions(
  cluster: ClusterSettings,
  changes: readonly ChangeDraft[],
  asksMembers: boolean,
): Promise<readonly ChangeDraft[]> {
  const { writes: own, view } = ownSession(cluster);
  // A member sends the watch event before its reply to the writer.
  await own.whenSettled();
  const session = view === null ? 0n : (parseSessionId(view) ?? 0n);
  const isOpen = ({ session: known, zxid }: ChangeDraft): boolean => known === 0n && zxid !== 0n;
  const first = changes.map((change) =>
    isOpen(change) && own.has(change.zxid) ? { ...change, session } : change,
  );
  if (!asksMembers || !first.some(isOpen) || listBytes(cluster) > readBytesMax) return first;
  const reading = await clusterConnections(cluster)
    .fresh(clock.now())
    .catch(() => null);
  if (reading === null) return first;
  return first.map((change) =>
    isOpen(change) ? { ...change, session: writerOf(reading, change.zxid) } : change,
  );
}

function ownSession(cluster: ClusterSettings) {
  const session = clusterSession(cluster);
  return { writes: session.writes, view: session.view().sessionId };
}
