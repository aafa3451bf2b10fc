import { getInt } from '@/lib/base/ints';
import { JuteReader } from '@/lib/jute/reader';
import { ops } from '@/lib/protocol/ops';
import type { QuorumPacket } from './quorum-packet';

/** Reconfig is the only transaction that Zab itself inspects. Its data is the text of the new config. */

/** TxnHeader: `long clientId, int cxid, long zxid, long time, int type`. */
export const txnHeaderBytes = 32;
const typeOffset = 28;

/** Returns the config that a reconfig proposes, or null for other types. `payload` must contain at least a header. */
export function reconfigText(payload: Buffer): string | null {
  if (getInt(payload, typeOffset) !== ops.reconfig.code) return null;
  const reader = new JuteReader(payload, txnHeaderBytes);
  reader.ustring();
  return reader.buffer()?.toString('utf8') ?? null;
}

/** Strips the designated leader's id, which precedes the transaction in INFORMANDACTIVATE. */
export function withoutLeader(packet: QuorumPacket): QuorumPacket {
  return { ...packet, data: packet.data?.subarray(8) ?? null };
}
