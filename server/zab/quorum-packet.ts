import { JuteWriter } from '@/lib/jute/writer';
import type { Id } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';

/**
 * QuorumPacket (module `org.apache.zookeeper.server.quorum`): every message between leaders and learners. On the wire
 * it is a jute record without a length prefix: `int type, long zxid, buffer data, vector<Id> authinfo`.
 */
export const packetTypes = {
  REQUEST: 1,
  PROPOSAL: 2,
  ACK: 3,
  COMMIT: 4,
  PING: 5,
  REVALIDATE: 6,
  SYNC: 7,
  INFORM: 8,
  COMMITANDACTIVATE: 9,
  NEWLEADER: 10,
  FOLLOWERINFO: 11,
  UPTODATE: 12,
  DIFF: 13,
  TRUNC: 14,
  SNAP: 15,
  OBSERVERINFO: 16,
  LEADERINFO: 17,
  ACKEPOCH: 18,
  INFORMANDACTIVATE: 19,
} as const;

/** The version that 3.4 and later send in LEADERINFO and LearnerInfo. Older versions skip discovery. */
export const protocolVersion = 0x10000;

export interface QuorumPacket {
  readonly type: number;
  readonly zxid: bigint;
  /** A view of the received bytes. */
  readonly data: Buffer | null;
  readonly authInfo: readonly Id[] | null;
}

/** Appends a packet. As in Apache, a null `authInfo` is written as −1. */
export function writePacket(
  writer: JuteWriter,
  type: number,
  zxid: bigint,
  data: Buffer | null = null,
  authInfo: readonly Id[] | null = null,
): void {
  writer.int(type);
  writer.long(zxid);
  writer.buffer(data);
  writeAuthInfo(writer, authInfo);
}

export function writeAuthInfo(writer: JuteWriter, authInfo: readonly Id[] | null): void {
  if (authInfo === null) return writer.int(-1);
  writer.int(authInfo.length);
  for (const entry of authInfo) {
    writer.ustring(entry.scheme);
    writer.ustring(entry.id);
  }
}

export function packetBytes(
  type: number,
  zxid: bigint,
  data: Buffer | null = null,
  authInfo: readonly Id[] | null = null,
): Buffer {
  const writer = new JuteWriter(24 + (data?.length ?? 0));
  writePacket(writer, type, zxid, data, authInfo);
  return writer.view();
}

const names = new Map<number, string>(Object.entries(packetTypes).map(([name, type]) => [type, name]));

/** Formats a packet for logs and messages: `PROPOSAL 0x100000007, 120 B`. */
export function describePacket(packet: QuorumPacket): string {
  const name = names.get(packet.type) ?? `type ${packet.type}`;
  return `${name} ${formatZxid(packet.zxid)}${packet.data === null ? '' : `, ${packet.data.length} B`}`;
}

/** The data of FOLLOWERINFO and OBSERVERINFO. */
export interface LearnerInfo {
  /** Null for an anonymous observer, to which the leader assigns an id. */
  readonly serverId: number | null;
  readonly protocolVersion: number;
  readonly configVersion: bigint;
}

export function learnerInfoBytes(serverId: number, configVersion: bigint): Buffer {
  const bytes = Buffer.alloc(20);
  bytes.writeBigInt64BE(BigInt(serverId));
  bytes.writeInt32BE(protocolVersion, 8);
  bytes.writeBigInt64BE(configVersion, 12);
  return bytes;
}

/** Also accepts the shorter forms of 3.3 (server id only) and 3.4 (no config version). Returns null if invalid. */
export function readLearnerInfo(data: Buffer | null): LearnerInfo | null {
  if (data === null || data.length === 0) return { serverId: null, protocolVersion: 0, configVersion: 0n };
  if (data.length !== 8 && data.length !== 12 && data.length !== 20) return null;
  const serverId = data.readBigInt64BE(0);
  if (serverId < BigInt(Number.MIN_SAFE_INTEGER) || serverId > BigInt(Number.MAX_SAFE_INTEGER)) return null;
  return {
    serverId: Number(serverId),
    protocolVersion: data.length >= 12 ? data.readInt32BE(8) : 0,
    configVersion: data.length === 20 ? data.readBigInt64BE(12) : 0n,
  };
}

/** Encodes the reply to REVALIDATE: a long and one byte. */
export function revalidatedBytes(sessionId: bigint, valid: boolean): Buffer {
  const bytes = Buffer.alloc(9);
  bytes.writeBigInt64BE(sessionId);
  bytes[8] = valid ? 1 : 0;
  return bytes;
}

export function intBytes(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

export function longBytes(value: bigint): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(value);
  return bytes;
}
