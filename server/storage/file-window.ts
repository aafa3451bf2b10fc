import type { Disk } from './disk';
import { diskError } from './errors';

/** A read from `position` into `target` at index `at`, or a request for the file's size. */
export type FileCall = { readonly target: Buffer; readonly at: number; readonly position: number } | 'size';

/**
 * Work on one file that yields its calls, and gets each one's number of bytes back. So the same parser runs in a
 * server (`readFile`) and in the offline tools (`blocking.ts`).
 */
export type FileWork<Result> = Generator<FileCall, Result, number>;

export async function readFile<Result>(disk: Disk, file: string, work: FileWork<Result>): Promise<Result> {
  const failed = (what: string) => (error: unknown) => {
    throw diskError(what, file, error);
  };
  const open = await disk.open(file, 'read').catch(failed('Opening'));
  try {
    for (let step = work.next(0); ;) {
      if (step.done) return step.value;
      const call = step.value;
      const result = call === 'size' ? open.size() : open.read(call.target, call.at, call.position);
      step = work.next(await result.catch(failed('Reading')));
    }
  } finally {
    await open.close();
  }
}

const windowBytesMin = 4096;
/** A log ends in many megabytes of zeros. They are quick to compare, so they are read in larger steps. */
const zeroRunBytes = 2 << 20;

/** A sliding window over a file that is read sequentially: one buffer, refilled in large reads. */
export class FileWindow {
  /** The current bytes; replaced or shifted by `ensure`. */
  bytes: Buffer;
  /** The number of valid bytes in `bytes`. */
  filled = 0;
  /** The file offset of the first byte of `bytes`. */
  base = 0;

  constructor(
    readonly file: string,
    windowBytes: number,
    fileBytes: number,
  ) {
    this.bytes = Buffer.allocUnsafe(Math.min(windowBytes, Math.max(fileBytes, windowBytesMin)));
  }

  /** Whether `length` bytes from index `at` are buffered. Loops check this first, because `ensure` is a generator. */
  has(at: number, length: number): boolean {
    return at + length <= this.filled;
  }

  /** Buffers `length` bytes from index `at`. Returns their index, which may have moved, or −1 if the file ends. */
  *ensure(at: number, length: number): FileWork<number> {
    if (this.has(at, length)) return at;
    this.base += at;
    const kept = this.filled - at;
    // Grow only if the file is that long, so that a damaged length cannot cause a huge allocation.
    if (length > this.bytes.length && this.base + length <= (yield 'size')) {
      const larger = Buffer.allocUnsafe(Math.max(length, this.bytes.length * 2));
      this.bytes.copy(larger, 0, at, this.filled);
      this.bytes = larger;
    } else {
      this.bytes.copyWithin(0, at, this.filled);
    }
    this.filled = kept;
    while (this.filled < this.bytes.length) {
      const read = yield this.nextRead();
      if (read === 0) break;
      this.filled += read;
    }
    return length <= this.filled ? 0 : -1;
  }

  private nextRead(): FileCall {
    return { target: this.bytes, at: this.filled, position: this.base + this.filled };
  }

  /** Like `ensure`, for any file offset. The bytes then begin at index 0. */
  seek(offset: number, length: number): FileWork<number> {
    this.base = offset;
    this.filled = 0;
    return this.ensure(0, length);
  }

  /** The file offset of the last non-zero byte at or after `offset`; −1 when only zeros follow. */
  *lastNonZeroFrom(offset: number): FileWork<number> {
    let last = -1;
    for (let from = offset; (yield* this.nonZeroFrom(from)) >= 0; from = last + 1)
      last = this.base + this.bytes.subarray(0, this.filled).findLastIndex((byte) => byte !== 0);
    return last;
  }

  /** The file offset of the first non-zero byte at or after `offset`; −1 when only zeros follow. */
  *nonZeroFrom(offset: number): FileWork<number> {
    let zeros = Buffer.alloc(this.bytes.length);
    this.base = offset;
    this.filled = 0;
    for (;;) {
      const read = yield this.nextRead();
      if (read === 0) return -1;
      if (zeros.compare(this.bytes, 0, read, 0, read) !== 0) {
        this.filled = read;
        return this.base + this.bytes.subarray(0, read).findIndex((byte) => byte !== 0);
      }
      this.base += read;
      if (read === zeros.length && this.base - offset > read && read < zeroRunBytes) {
        this.bytes = Buffer.allocUnsafe(zeroRunBytes);
        zeros = Buffer.alloc(zeroRunBytes);
      }
    }
  }
}
