import { highHalf, lowHalf } from '@/lib/base/ints';

/**
 * The meaning of a znode's owner field (Apache's EphemeralType and EphemeralTypeEmulate353), given as two 32-bit
 * halves. It is 0 for a plain znode, a session id, or one of these markers:
 *
 *   0x8000000000000000          container
 *   0xFF | 16 bits 0 | 40 bits  TTL in ms, with extendedTypesEnabled
 *   1 bit set | 63 bits         TTL in ms as 3.5.3 wrote it, with emulate353TTLNodes too
 *
 * Without extended types the last two are session ids, because server ids can then go up to 255.
 */
export type ExtendedTypes = 'off' | 'on' | 'emulate353';

export type OwnerKind = 'none' | 'session' | 'container' | 'ttl';

export const containerOwner = -(1n << 63n);
const containerHigh = 0x8000_0000 | 0;
export const ttlTop = 0xff00_0000 | 0;

export function ownerKind(high: number, low: number, types: ExtendedTypes): OwnerKind {
  if (high === 0 && low === 0) return 'none';
  if (high === containerHigh && low === 0) return 'container';
  if (types === 'off') return 'session';
  if (types === 'emulate353' && high < 0) return 'ttl';
  return looksLikeTtl(high) ? 'ttl' : 'session';
}

/** Whether an owner has the format of a TTL, regardless of the server's settings. */
export function looksLikeTtl(high: number): boolean {
  return (high & 0xffff_ff00) === ttlTop;
}

/** Whether a znode can have this TTL: 40 bits of milliseconds, about 34 years. */
export function isTtlMs(ttlMs: bigint): boolean {
  return ttlMs > 0n && ttlMs < 1n << 40n;
}

/** `ttlMs` must satisfy `isTtlMs`. */
export function ttlOwner(ttlMs: bigint): bigint {
  return (-1n << 56n) | ttlMs;
}

/** Returns the TTL in ms of a TTL owner. Apache reads the 3.5.3 format through the same 40 bits. */
export function ttlMsOf(high: number, low: number): number {
  return (high & 0xff) * 0x1_0000_0000 + (low >>> 0);
}

/** A client derives this from the owner's format, because it does not know whether extended types are enabled. */
export type NodeKind =
  | { readonly kind: 'persistent' | 'ephemeral' | 'container' }
  | { readonly kind: 'ttl'; readonly ttlMs: number };

/** Whether the znode belongs to a session. Containers and TTL znodes also have a non-zero owner. */
export const isEphemeral = (owner: bigint): boolean => nodeKindOf(owner).kind === 'ephemeral';

export function nodeKindOf(owner: bigint): NodeKind {
  const high = highHalf(owner);
  const low = lowHalf(owner);
  const kind = ownerKind(high, low, 'on');
  if (kind === 'ttl') return { kind, ttlMs: ttlMsOf(high, low) };
  return { kind: kind === 'none' ? 'persistent' : kind === 'session' ? 'ephemeral' : kind };
}
