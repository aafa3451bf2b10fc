/**
 * Allocates zeroed memory that lives as long as the tree, from blocks that grow with it. V8 marks the whole heap
 * whenever buffers have grown by 64 MiB, so a few large blocks avoid most of these collections. A page becomes resident
 * only when it is used.
 */

const blockBytesMax = 512 << 20;
/** A smaller tree allocates exactly what it needs. */
const growsFromBytes = 32 << 20;

export class Arena {
  private block = new ArrayBuffer(0);
  private used = 0;
  private total = 0;

  /** `bytes` is a multiple of 4. */
  take(bytes: number): Buffer {
    if (this.used + bytes > this.block.byteLength) {
      this.block = new ArrayBuffer(this.total < growsFromBytes ? bytes : Math.min(this.total, blockBytesMax));
      this.used = 0;
    }
    this.used += bytes;
    this.total += bytes;
    return Buffer.from(this.block, this.used - bytes, bytes);
  }

  ints(count: number): Int32Array {
    const { buffer, byteOffset } = this.take(count * 4);
    return new Int32Array(buffer, byteOffset, count);
  }
}
