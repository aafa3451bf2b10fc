import type { JuteReader } from '@/lib/jute/reader';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { ops, type Op } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';

/**
 * Restores one-time watches by reading, for members without setWatches (older ClickHouse Keeper releases). Missed
 * changes are detected by the zxids in the reply, as setWatches does. A watch whose event is synthesised here remains
 * set on the member: an extra event is harmless, but a missed one is not.
 */

export type OneTimeKind = 'data' | 'exist' | 'child';

export interface OneTimeWatch {
  readonly kind: OneTimeKind;
  readonly path: string;
}

export interface WatchRead {
  readonly op: Op;
  readonly path: string;
  readonly body: Uint8Array;
  readonly read: (body: JuteReader) => Stat;
}

export function readOf({ kind, path }: OneTimeWatch): WatchRead {
  const body = proto.existsRequest.encode({ path, watch: true });
  return kind === 'child'
    ? { op: ops.getChildren2, path, body, read: (reply) => proto.getChildren2Response.read(reply).stat }
    : { op: ops.exists, path, body, read: (reply) => proto.existsResponse.read(reply).stat };
}

/** Returns the event that was missed since the zxid, or null. `stat` is null if the znode does not exist. */
export function missedEvent(kind: OneTimeKind, stat: Stat | null, since: bigint): proto.EventName | null {
  if (stat === null) return kind === 'exist' ? null : 'NodeDeleted';
  if (kind === 'exist') return 'NodeCreated';
  if (kind === 'child') return stat.pzxid > since ? 'NodeChildrenChanged' : null;
  return stat.mzxid > since ? 'NodeDataChanged' : null;
}

const batchSize = 100;

/** Calls `onMissed` for each missed event. Rejects if the connection is lost meanwhile. */
export async function watchByReading(
  watches: readonly OneTimeWatch[],
  since: bigint,
  ask: (read: WatchRead) => Promise<Stat>,
  onMissed: (event: proto.EventName, path: string) => void,
): Promise<void> {
  const one = async (watch: OneTimeWatch): Promise<void> => {
    const stat = await ask(readOf(watch)).catch((error: unknown) => {
      if (isKeeperError(error, 'NONODE')) return null;
      if (isKeeperError(error)) return undefined;
      throw error;
    });
    const event = stat === undefined ? null : missedEvent(watch.kind, stat, since);
    if (event !== null) onMissed(event, watch.path);
  };
  for (let at = 0; at < watches.length; at += batchSize)
    await Promise.all(watches.slice(at, at + batchSize).map(one));
}
