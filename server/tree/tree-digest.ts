import { crcOfBytes, crcOfInts, crcOfText } from './crc32';

/**
 * Apache's tree digest, version 2 (DigestCalculator): the wrapping 64-bit sum of each node's CRC-32 over path, data and
 * the nine persisted Stat fields (in `digestOrder`). Nodes below /zookeeper are excluded, because each server updates
 * the quota statistics there independently.
 */
export const treeDigestVersion = 2;

/** The CRC's order of Stat fields: czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, owner. */
const digestOrder = Uint8Array.of(0, 1, 2, 3, 13, 14, 4, 5, 6, 7, 8, 9, 10, 11, 12);

/** Checks a single character first, which rules out nearly every path. */
export function isBelowSystem(path: string): boolean {
  return path.length > 10 && path.charCodeAt(1) === 0x7a && path.startsWith('/zookeeper/');
}

/** Encodes a path in another charset than UTF-8 (path-charsets.ts). Returns null if the bytes are the same. */
export type PathEncoder = (path: string) => Uint8Array | null;

/** Returns the node's CRC as a signed int. StatPersisted starts at `base` in `row`. `from` and `to` delimit the data. */
export function nodeCrc(
  path: string,
  data: Uint8Array | null,
  row: Int32Array,
  base: number,
  encoder: PathEncoder | null = null,
  from = 0,
  to = data?.length ?? 0,
): number {
  if (isBelowSystem(path)) return 0;
  const encoded = encoder === null ? null : encoder(path);
  let state = encoded === null ? crcOfText(-1, path) : crcOfBytes(-1, encoded, 0, encoded.length);
  if (data !== null) state = crcOfBytes(state, data, from, to);
  return ~crcOfInts(state, row, base, digestOrder);
}

const wrap = 0x1_0000_0000;

/** The running sum, as two halves below 2^32 each. */
export class TreeDigest {
  private high = 0;
  private low = 0;

  get highHalf(): number {
    return this.high | 0;
  }

  get lowHalf(): number {
    return this.low | 0;
  }

  add(crc: number): void {
    this.low += crc >>> 0;
    if (this.low < wrap) return;
    this.low -= wrap;
    this.high = (this.high + 1) % wrap;
  }

  remove(crc: number): void {
    this.low -= crc >>> 0;
    if (this.low >= 0) return;
    this.low += wrap;
    this.high = this.high === 0 ? wrap - 1 : this.high - 1;
  }

  clear(): void {
    this.high = this.low = 0;
  }

  copyFrom(other: TreeDigest): void {
    this.high = other.high;
    this.low = other.low;
  }

  /** As ZooKeeper writes it: a signed long. */
  get value(): bigint {
    return BigInt.asIntN(64, (BigInt(this.high) << 32n) | BigInt(this.low));
  }
}
