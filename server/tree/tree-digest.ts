import { crcOfBytes, crcOfInt, crcOfText } from './crc32';

/**
 * Apache's tree digest, version 2 (DigestCalculator): the wrapping 64-bit sum over all nodes of the CRC-32 of path, data
 * and the nine persisted Stat fields in an order of their own. Nodes below /zookeeper count nothing, because quota
 * statistics there change on each server by themselves.
 */
export const treeDigestVersion = 2;

/** Stat fields in the order the CRC sees them: czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, owner. */
const digestOrder = [0, 1, 2, 3, 13, 14, 4, 5, 6, 7, 8, 9, 10, 11, 12] as const;

/** Looks at one character first, because nearly every path fails there. */
export function isBelowSystem(path: string): boolean {
  return path.length > 10 && path.charCodeAt(1) === 0x7a && path.startsWith('/zookeeper/');
}

/** The node's part of the sum, as a signed 32-bit int. `base` is where StatPersisted starts in `row`; `from` and `to` bound its data. */
export function nodeCrc(
  path: string,
  data: Uint8Array | null,
  row: Int32Array,
  base: number,
  from = 0,
  to = data?.length ?? 0,
): number {
  if (isBelowSystem(path)) return 0;
  let state = crcOfText(-1, path);
  if (data !== null) state = crcOfBytes(state, data, from, to);
  for (let index = 0; index < digestOrder.length; index += 1)
    state = crcOfInt(state, row[base + digestOrder[index]!]!);
  return ~state;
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
