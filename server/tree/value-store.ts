import type { JuteWriter } from '@/lib/jute/writer';
import { Arena } from './arena';

/**
 * Stores the data of all znodes without an object per znode. Values up to 4 KiB are in slabs of equal cells, with one
 * list of slabs per size class. Larger values have their own buffers. A cell is addressed by the value's length (which
 * gives the class) and an index, so a node stores two ints. Values are copied in and out, and no caller retains a view,
 * so a cell can be overwritten or reused at any time.
 *
 * Free cells are linked through their first four bytes. A slab is never freed, but reused for values of its class.
 */

const slabBytes = 128 * 1024;
const cellBytesMax = 4096;
/** A longer value takes a noticeable time to send. */
export const hugeAboveBytes = 64 * 1024;

/** Cell sizes: steps of 16 up to 256, then steps of about an eighth. */
const cellSizes: readonly number[] = (() => {
  const sizes: number[] = [];
  for (let size = 16; size <= 256; size += 16) sizes.push(size);
  for (let size = 288; size < cellBytesMax; size = Math.ceil((size * 1.125) / 16) * 16) sizes.push(size);
  sizes.push(cellBytesMax);
  return sizes;
})();

/** The size class for each length in units of 16 bytes. */
const classOfUnits = Uint8Array.from({ length: cellBytesMax / 16 + 1 }, (_, units) =>
  cellSizes.findIndex((size) => size >= units * 16),
);

class SizeClass {
  private readonly slabs: Buffer[] = [];
  private readonly views: DataView[] = [];
  private readonly cellsPerSlab: number;
  private cellCount = 0;
  private firstFree = -1;

  constructor(
    private readonly cellBytes: number,
    private readonly arena: Arena,
  ) {
    this.cellsPerSlab = Math.floor(slabBytes / cellBytes);
  }

  allocate(): number {
    const free = this.firstFree;
    if (free >= 0) {
      this.firstFree = this.slabOf(free).readInt32LE(this.offsetOf(free));
      return free;
    }
    if (this.cellCount === this.slabs.length * this.cellsPerSlab) {
      const slab = this.arena.take(this.cellsPerSlab * this.cellBytes);
      this.slabs.push(slab);
      this.views.push(new DataView(slab.buffer, slab.byteOffset, slab.length));
    }
    return this.cellCount++;
  }

  /** Copies into a new cell, four bytes at a time. */
  putShort(source: DataView, from: number, length: number): number {
    const index = this.allocate();
    const view = this.views[(index / this.cellsPerSlab) | 0]!;
    const start = this.offsetOf(index);
    let at = 0;
    for (; at + 4 <= length; at += 4) view.setInt32(start + at, source.getInt32(from + at, true), true);
    for (; at < length; at += 1) view.setUint8(start + at, source.getUint8(from + at));
    return index;
  }

  free(index: number): void {
    this.slabOf(index).writeInt32LE(this.firstFree, this.offsetOf(index));
    this.firstFree = index;
  }

  slabOf(index: number): Buffer {
    return this.slabs[(index / this.cellsPerSlab) | 0]!;
  }

  offsetOf(index: number): number {
    return (index % this.cellsPerSlab) * this.cellBytes;
  }
}

/** Up to this length a loop copies faster than a view and a call. */
const shortBytesMax = 128;

export class ValueStore {
  private readonly classes: readonly SizeClass[];
  private readonly large: (Buffer | null)[] = [];
  private readonly freeLarge: number[] = [];
  /** The number of values above `hugeAboveBytes`. */
  hugeCount = 0;

  constructor(arena = new Arena()) {
    this.classes = cellSizes.map((size) => new SizeClass(size, arena));
  }

  private classOf(length: number): SizeClass {
    return this.classes[classOfUnits[(length + 15) >> 4]!]!;
  }

  /** Stores a copy of `value`. The index is valid only with its length. An empty value uses no space and has index 0. */
  put(value: Uint8Array): number {
    const length = value.length;
    if (length === 0) return 0;
    if (length > cellBytesMax) return this.putLarge(Buffer.allocUnsafeSlow(length), value);
    const sizeClass = this.classOf(length);
    const index = sizeClass.allocate();
    sizeClass.slabOf(index).set(value, sizeClass.offsetOf(index));
    return index;
  }

  /** Like `put`, for `length` bytes of `source`. */
  putPart(source: DataView, from: number, length: number): number {
    if (length === 0) return 0;
    if (length > shortBytesMax)
      return this.put(new Uint8Array(source.buffer, source.byteOffset + from, length));
    return this.classOf(length).putShort(source, from, length);
  }

  private putLarge(own: Buffer, value: Uint8Array): number {
    own.set(value);
    if (value.length > hugeAboveBytes) this.hugeCount += 1;
    const index = this.freeLarge.pop() ?? this.large.length;
    this.large[index] = own;
    return index;
  }

  /** Replaces a value, in place if the new one has the same size class. Returns the new index. */
  replace(index: number, length: number, value: Uint8Array): number {
    if (length > 0 && value.length > 0 && length <= cellBytesMax && value.length <= cellBytesMax) {
      const sizeClass = this.classOf(length);
      if (sizeClass === this.classOf(value.length)) {
        sizeClass.slabOf(index).set(value, sizeClass.offsetOf(index));
        return index;
      }
    }
    this.free(index, length);
    return this.put(value);
  }

  /** `length` is the value's length. Below 1, there is nothing to free. */
  free(index: number, length: number): void {
    if (length <= 0) return;
    if (length <= cellBytesMax) return this.classOf(length).free(index);
    if (length > hugeAboveBytes) this.hugeCount -= 1;
    this.large[index] = null;
    this.freeLarge.push(index);
  }

  /** Appends the value's bytes, without a length. */
  writeTo(writer: JuteWriter, index: number, length: number): void {
    if (length <= 0) return;
    if (length > cellBytesMax) return writer.raw(this.large[index]!);
    const sizeClass = this.classOf(length);
    const start = sizeClass.offsetOf(index);
    writer.section(sizeClass.slabOf(index), start, start + length);
  }

  /** A view valid until the next change of the store. */
  view(index: number, length: number): Buffer {
    if (length <= 0) return emptyValue;
    if (length > cellBytesMax) return this.large[index]!;
    const sizeClass = this.classOf(length);
    const start = sizeClass.offsetOf(index);
    return sizeClass.slabOf(index).subarray(start, start + length);
  }
}

export const emptyValue = Buffer.alloc(0);
