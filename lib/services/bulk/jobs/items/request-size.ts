import type { NamedAcl } from '@/lib/protocol/acl';
import type { NewItem } from './item';

/** The sizes of requests, as members compare them with jute.maxbuffer. Pure. */

const headerBytes = 8;
/** Other clients' writes wait behind a transaction, and the members' own packets are larger than the request. */
export const transactionBytesMax = 262_144;

export const transactionRoom = (requestLimit: number): number =>
  Math.min(transactionBytesMax, requestLimit / 2);

export interface Write extends Pick<NewItem, 'op' | 'path'> {
  readonly valueBytes: number;
  readonly acl?: readonly Pick<NamedAcl, 'scheme' | 'id'>[] | null | undefined;
  readonly hasTtl?: boolean;
}

/** Returns the size of the request that makes only this write. */
export function requestBytes({ op, path, valueBytes, acl, hasTtl }: Write, chroot: string): number {
  // The length of the path, and a version or the flags.
  let bytes = headerBytes + 8 + Buffer.byteLength(chroot + path);
  if (op === 'create' || op === 'set') bytes += 4 + valueBytes;
  if (op !== 'create' && op !== 'acl') return bytes;
  for (const { scheme, id } of acl ?? []) bytes += 12 + Buffer.byteLength(scheme + id);
  return bytes + 4 + (hasTtl === true ? 8 : 0);
}
