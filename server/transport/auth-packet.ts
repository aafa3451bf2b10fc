/**
 * QuorumAuthPacket, in which members exchange SASL tokens: `long magic, int status, buffer token`. It precedes all
 * other data on a connection, and nothing else on these ports begins with its magic number.
 */

const magic = 0x5f2435013501edccn;
export const magicBytes = 8;
const headBytes = magicBytes + 8;
/** Active Directory tickets list all groups of their owner, but its size limit is lower than this. */
const tokenBytesMax = 65_536;

export const authStatus = { inProgress: 0, success: 1, error: -1 } as const;

export interface AuthPacket {
  readonly status: number;
  readonly token: Buffer;
  readonly bytes: number;
}

/** `bytes` must have at least `magicBytes` bytes. */
export function isAuthPacket(bytes: Buffer): boolean {
  return bytes.readBigInt64BE(0) === magic;
}

/** Returns null if more bytes are needed, or an error message if the bytes are invalid. */
export function readAuthPacket(bytes: Buffer): AuthPacket | string | null {
  if (bytes.length < headBytes) return null;
  if (!isAuthPacket(bytes)) return 'it sent something other than an authentication packet';
  const length = bytes.readInt32BE(headBytes - 4);
  if (length < -1 || length > tokenBytesMax)
    return `its token has ${length} bytes, but the limit is ${tokenBytesMax}`;
  const end = headBytes + Math.max(length, 0);
  if (bytes.length < end) return null;
  return { status: bytes.readInt32BE(magicBytes), token: bytes.subarray(headBytes, end), bytes: end };
}

export function authPacket(status: number, token: Buffer): Buffer {
  const bytes = Buffer.alloc(headBytes + token.length);
  bytes.writeBigInt64BE(magic);
  bytes.writeInt32BE(status, magicBytes);
  bytes.writeInt32BE(token.length, headBytes - 4);
  token.copy(bytes, headBytes);
  return bytes;
}
