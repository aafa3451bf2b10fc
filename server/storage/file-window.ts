import { systemDisk, type Disk, type DiskFile } from './disk';
import { diskError } from './errors';

const windowBytesMin = 4096;

/** A sliding window over a file that is read sequentially: one buffer, refilled in large reads. */
export class FileWindow {
  private readonly open: DiskFile;
  /** The current bytes; replaced or shifted by `ensure`. */
  bytes: Buffer;
  /** The number of valid bytes in `bytes`. */
  filled = 0;
  /** The file offset of the first byte of `bytes`. */
  base = 0;

  constructor(
    readonly file: string,
    windowBytes: number,
    disk: Disk = systemDisk,
  ) {
    try {
      this.open = disk.open(file, 'read');
      this.bytes = Buffer.allocUnsafe(Math.min(windowBytes, Math.max(this.open.size(), windowBytesMin)));
    } catch (error) {
      throw diskError('Opening', file, error);
    }
  }

  /** Buffers `length` bytes from index `at`. Returns their index, which may have moved, or −1 if the file ends. */
  ensure(at: number, length: number): number {
    if (at + length <= this.filled) return at;
    this.base += at;
    const kept = this.filled - at;
    // Grow only if the file is that long, so that a damaged length cannot cause a huge allocation.
    if (length > this.bytes.length && this.base + length <= this.open.size()) {
      const larger = Buffer.allocUnsafe(Math.max(length, this.bytes.length * 2));
      this.bytes.copy(larger, 0, at, this.filled);
      this.bytes = larger;
    } else {
      this.bytes.copyWithin(0, at, this.filled);
    }
    this.filled = kept;
    while (this.filled < this.bytes.length) {
      const read = this.read();
      if (read === 0) break;
      this.filled += read;
    }
    return length <= this.filled ? 0 : -1;
  }

  private read(): number {
    try {
      return this.open.read(this.bytes, this.filled, this.base + this.filled);
    } catch (error) {
      throw diskError('Reading', this.file, error);
    }
  }

  /** Like `ensure`, for any file offset. The bytes then begin at index 0. */
  seek(offset: number, length: number): number {
    this.base = offset;
    this.filled = 0;
    return this.ensure(0, length);
  }

  /** The file offset of the last non-zero byte at or after `offset`; −1 when only zeros follow. */
  lastNonZeroFrom(offset: number): number {
    let last = -1;
    for (let next = this.nonZeroFrom(offset); next >= 0; next = this.nonZeroFrom(next + 1)) {
      last = this.base + this.bytes.subarray(0, this.filled).findLastIndex((byte) => byte !== 0);
      next = last;
    }
    return last;
  }

  /** The file offset of the first non-zero byte at or after `offset`; −1 when only zeros follow. */
  nonZeroFrom(offset: number): number {
    const zeros = Buffer.alloc(this.bytes.length);
    this.base = offset;
    this.filled = 0;
    for (;;) {
      const read = this.read();
      if (read === 0) return -1;
      if (zeros.compare(this.bytes, 0, read, 0, read) !== 0) {
        this.filled = read;
        return this.base + this.bytes.subarray(0, read).findIndex((byte) => byte !== 0);
      }
      this.base += read;
    }
  }

  close(): void {
    this.open.closeNow();
  }
}
