import { getInt, getLong } from '@/lib/base/ints';
import { txnHeaderBytes } from '@/lib/protocol/txn';
import { adler32 } from '@/server/storage/adler32';
import { BlockingFile } from '@/server/storage/blocking';
import { entryHeadBytes, entryMarker, zxidOffsetInPayload } from '@/server/storage/log-format';

/** Finds the intact entries of a damaged log by their checksums, wherever they begin. */

const windowBytes = 1 << 20;
export const entryBytesMin = entryHeadBytes + txnHeaderBytes + 1;
/** After this many zeros, the rest is likely to be preallocated space. */
const zeroRunBytes = 4_096;
/** The codes of all transactions are closer to 0. */
const typeMax = 128;

/** Rules out nearly every position before a long entry is read and summed. */
const isPlausible = (bytes: Buffer, at: number): boolean =>
  getInt(bytes, at) === 0 &&
  getInt(bytes, at + 8) >= txnHeaderBytes &&
  Math.abs(getInt(bytes, at + entryHeadBytes + txnHeaderBytes - 4)) < typeMax &&
  getLong(bytes, at + entryHeadBytes + zxidOffsetInPayload) > 0n;

/** Visits the entries from `from` on, like `readLog`. Returns the offset after the last byte that is not zero. */
export function searchLog(
  file: string,
  from: number,
  visit: (payload: Buffer, zxid: bigint, endOffset: number) => void,
): number {
  using open = new BlockingFile(file);
  const window = open.window(windowBytes);
  const indexOf = (offset: number, length: number): number =>
    offset >= window.base && offset <= window.base + window.filled
      ? open.ensure(window, offset - window.base, length)
      : open.run(window.seek(offset, length));
  let offset = from;
  let written = from;
  for (let at = indexOf(offset, entryBytesMin); at >= 0; at = indexOf(offset, entryBytesMin)) {
    if (isPlausible(window.bytes, at)) {
      const length = entryHeadBytes + getInt(window.bytes, at + 8);
      const start = indexOf(offset, length + 1);
      const { bytes } = window;
      const isIntact =
        start >= 0 &&
        bytes[start + length] === entryMarker &&
        (adler32(bytes, start + entryHeadBytes, start + length) | 0) === getInt(bytes, start + 4);
      if (isIntact) {
        const payload = bytes.subarray(start + entryHeadBytes, start + length);
        written = offset += length + 1;
        visit(payload, getLong(payload, zxidOffsetInPayload), offset);
        continue;
      }
    } else if (window.bytes[at] !== 0) {
      written = offset + 1;
    } else if (offset - written > zeroRunBytes) {
      const next = open.run(window.nonZeroFrom(offset));
      if (next < 0) return written;
      written = next + 1;
      // An entry begins with up to seven zeros.
      offset = Math.max(offset, next - 8);
    }
    offset += 1;
  }
  return Math.max(written, open.run(window.lastNonZeroFrom(offset)) + 1);
}
