/** Adler-32 (RFC 1950), the checksum of log entries and of snapshot seals. Node offers no native one. */

const prime = 65521;
/** Sixteen words, so that the sums of the running sums stay below 2^16. */
const blockBytes = 64;

/** Creating a view costs as much as summing 200 bytes, and the same buffers are used repeatedly. */
const views = new WeakMap<Uint8Array, DataView>();

function viewOf(bytes: Uint8Array): DataView {
  let view = views.get(bytes);
  if (view === undefined)
    views.set(bytes, (view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)));
  return view;
}

/** Continues the checksum `seed` (initially 1) over `bytes` from `from` up to `to`. The result is unsigned. */
export function adler32(bytes: Uint8Array, from = 0, to = bytes.length, seed = 1): number {
  const blocksEnd = to - from < 2 * blockBytes ? from : to - ((to - from) % blockBytes);
  const summed = blocksEnd === from ? seed | 0 : addBlocks(viewOf(bytes), from, blocksEnd, seed | 0);
  let a = summed & 0xffff;
  let b = summed >>> 16;
  for (let at = blocksEnd; at < to; at += 1) b += a += bytes[at]!;
  return (((b % prime) << 16) | (a % prime)) >>> 0;
}

/**
 * Sums four bytes at a time: the halves of `even` sum bytes 0 and 2 of each word, and those of `odd` sum bytes 1 and 3.
 * In the second sum, a byte counts four times for its own word and each later one, minus its index in the word. Literal
 * constants let the compiler avoid divisions.
 */
function addBlocks(view: DataView, from: number, to: number, seed: number): number {
  let a = seed & 0xffff;
  let b = seed >>> 16;
  for (let at = from; at < to;) {
    let even = 0;
    let odd = 0;
    let evens = 0;
    let odds = 0;
    for (const end = at + 64; at < end; at += 8) {
      const first = view.getInt32(at, true);
      const second = view.getInt32(at + 4, true);
      evens = (evens + (even = (even + (first & 0xff00ff)) | 0)) | 0;
      odds = (odds + (odd = (odd + ((first >>> 8) & 0xff00ff)) | 0)) | 0;
      evens = (evens + (even = (even + (second & 0xff00ff)) | 0)) | 0;
      odds = (odds + (odd = (odd + ((second >>> 8) & 0xff00ff)) | 0)) | 0;
    }
    const words = (evens & 0xffff) + (evens >>> 16) + (odds & 0xffff) + (odds >>> 16);
    const offsets = (odd & 0xffff) + 2 * (even >>> 16) + 3 * (odd >>> 16);
    b = ((b + 64 * a + 4 * words - offsets) >>> 0) % 65521;
    a = ((a + (even & 0xffff) + (even >>> 16) + (odd & 0xffff) + (odd >>> 16)) >>> 0) % 65521;
  }
  return (b << 16) | a;
}
