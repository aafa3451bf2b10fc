import { DerReader, objectId } from './der';
import { checksum, findType, isChecksum, unseal, type Key } from './encryption';

/** Tokens of the Kerberos mechanism of GSS-API: RFC 4121. */

export class GssError extends Error {
  override readonly name = 'GssError';
}

/** 1.2.840.113554.1.2.2 */
const mechanism = objectId(Buffer.from('2a864886f712010202', 'hex'));

export const tokenKinds = { request: 0x0100, reply: 0x0200, error: 0x0300 } as const;

/** Adds the framing of context establishment tokens. */
export function framed(kind: number, message: Buffer): Buffer {
  const head = Buffer.alloc(2);
  head.writeUInt16BE(kind);
  const content = Buffer.concat([mechanism, head, message]);
  const { length } = content;
  const digits =
    length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  if (length > 0xffff) throw new GssError('a token is too long');
  return Buffer.concat([Buffer.of(0x60, ...digits), content]);
}

/** Throws a DerError or GssError. */
export function unframed(token: Buffer): { readonly kind: number; readonly message: Buffer } {
  const whole = new DerReader(token);
  // The frame is a constructed element, but does not contain a sequence.
  const body = whole.application(0);
  const named = body.raw();
  if (!named.equals(mechanism)) throw new GssError('the mechanism of the token is not Kerberos');
  const rest = body.rest();
  if (rest.length < 2) throw new GssError('a token ends too early');
  return { kind: rest.readUInt16BE(0), message: rest.subarray(2) };
}

export const contextFlags = { mutual: 2, replay: 4, sequence: 8, integrity: 32 } as const;
export const contextChecksum = 0x8003;

/** Builds the authenticator's checksum field, which carries the requested context flags. */
export function contextFlagsChecksum(flags: number): Buffer {
  const bytes = Buffer.alloc(24);
  bytes.writeUInt32LE(16, 0);
  bytes.writeUInt32LE(flags, 20);
  return bytes;
}

const headBytes = 16;
const wrapKind = 0x0504;
const bits = { fromAcceptor: 1, isSealed: 2, hasAcceptorKey: 4 } as const;
/** Key usage numbers by sender. */
const usages = { acceptor: 22, initiator: 24 } as const;

export interface GssKeys {
  readonly isInitiator: boolean;
  readonly key: Key;
  /** Whether the key is the acceptor's subkey. */
  readonly isAcceptorKey: boolean;
  readonly sendFrom: number;
  readonly receiveFrom: number;
}

export class GssContext {
  private sendNext: bigint;
  private receiveNext: bigint;

  constructor(private readonly keys: GssKeys) {
    this.sendNext = BigInt(keys.sendFrom);
    this.receiveNext = BigInt(keys.receiveFrom);
  }

  /** Adds an integrity checksum, without encryption. */
  wrap(data: Buffer): Buffer {
    const { key, isInitiator, isAcceptorKey } = this.keys;
    const head = Buffer.alloc(headBytes);
    head.writeUInt16BE(wrapKind, 0);
    head[2] = (isInitiator ? 0 : bits.fromAcceptor) | (isAcceptorKey ? bits.hasAcceptorKey : 0);
    head[3] = 0xff;
    head.writeBigUInt64BE(this.sendNext, 8);
    this.sendNext += 1n;
    const sum = checksum(key, isInitiator ? usages.initiator : usages.acceptor, data, head);
    head.writeUInt16BE(sum.length, 4);
    return Buffer.concat([head, data, sum]);
  }

  /** Throws a GssError. */
  unwrap(token: Buffer): Buffer {
    const { key, isInitiator } = this.keys;
    if (token.length < headBytes || token.readUInt16BE(0) !== wrapKind)
      throw new GssError('it sent no wrapped token');
    const flags = token[2]!;
    if (((flags & bits.fromAcceptor) !== 0) !== isInitiator)
      throw new GssError('it sent a token of ours back');
    const extra = token.readUInt16BE(4);
    const rotation = token.readUInt16BE(6);
    const number = token.readBigUInt64BE(8);
    const body = unrotate(token.subarray(headBytes), rotation);
    const head = Buffer.from(token.subarray(0, headBytes));
    const usage = isInitiator ? usages.acceptor : usages.initiator;
    let data: Buffer;
    if ((flags & bits.isSealed) !== 0) {
      head.writeUInt16BE(0, 6);
      const plain = unseal(key, usage, body);
      const end = (plain?.length ?? 0) - headBytes - extra;
      if (plain === null || end < 0 || !plain.subarray(end + extra).equals(head))
        throw new GssError('its token was made with another key');
      data = plain.subarray(0, end);
    } else {
      head.writeUInt32BE(0, 4);
      const end = body.length - extra;
      if (extra !== findType(key.type)?.macBytes || end < 0) throw new GssError('its token cannot be read');
      data = body.subarray(0, end);
      if (!isChecksum(body.subarray(end), key, usage, data, head))
        throw new GssError('its token was made with another key');
    }
    if (number !== this.receiveNext) throw new GssError('its tokens are out of order');
    this.receiveNext += 1n;
    return data;
  }
}

/** Undoes the right rotation (RRC) that Windows applies. */
function unrotate(body: Buffer, by: number): Buffer {
  if (by === 0 || body.length === 0) return body;
  const at = by % body.length;
  return Buffer.concat([body.subarray(at), body.subarray(0, at)]);
}
