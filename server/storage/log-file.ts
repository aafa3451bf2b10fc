import { fileHeaderBytes } from '@/lib/protocol/txn';
import { writeWhole, type Disk, type DiskFile, type Done } from './disk';
import { diskError } from './errors';

/**
 * The log file being written. A write is durable when its callback runs.
 *
 * Medians on the development machine (ext4, 1.2 KB, one outstanding write): a positioned write with O_DSYNC takes 0.13
 * ms and 79 µs of CPU; a buffered write plus fdatasync on the thread pool, 0.14 ms and 94 µs; both on the pool, 0.16 ms
 * and 129 µs. So Linux uses O_DSYNC, and other systems use write and fdatasync. Overwriting allocated blocks avoids a
 * journal commit: 0.18 instead of 0.30 ms for batches of 70 KB (see `zeroAhead`).
 */

/** Apache extends a file when less than this is left. */
const roomBytesMin = 4096;

/** How many steps of written zeros to keep ahead of the entries. */
const zeroStepsAhead = 2;
/**
 * Linux caches a file in units as large as the write that created them, and processes the whole unit on each later
 * write into it. So if batches are small, the zeros are written in pieces of this size.
 */
const zeroPieceBytes = 64 << 10;
const smallBatchBytes = 4096;
/**
 * The zeros double the bytes that the disk writes. Above this mean size of a batch, that costs more than the journal
 * commit that they save. The mean follows about the last `meanBatches`, and a few huge ones do not dominate it.
 */
const meanBatchBytesMax = 128 << 10;
const meanBatches = 16;
const countedBatchBytesMax = 4 * meanBatchBytesMax;
let zeros = Buffer.alloc(0);

export class LogFile {
  /** The offset of the next write. */
  position = 0;
  /** Starts at the end of the header, so that the file sizes match Apache's. */
  private size = fileHeaderBytes;
  /** All bytes below this offset have been written, as entries or zeros. */
  private zeroedTo = 0;
  private zeroing: Promise<void> | null = null;
  private canZero: boolean;
  private meanBatchBytes = 0;

  private constructor(
    readonly path: string,
    private readonly disk: Disk,
    private readonly file: DiskFile,
    /** The same file, opened for writes that do not sync. */
    private readonly zeroFile: DiskFile,
    private readonly forceSync: boolean,
    private readonly preAllocBytes: number,
  ) {
    this.canZero = forceSync && preAllocBytes >= zeroStepsAhead * disk.zeroStepBytes;
  }

  /** Creates the file, which must not exist. */
  static async create(disk: Disk, path: string, forceSync: boolean, preAllocBytes: number): Promise<LogFile> {
    try {
      const file = await disk.open(path, forceSync && disk.hasDurableWrites ? 'createDurable' : 'create');
      return new LogFile(path, disk, file, await disk.open(path, 'update'), forceSync, preAllocBytes);
    } catch (error) {
      throw diskError('Creating the transaction log', path, error);
    }
  }

  /** Appends `bytes`, which must stay unchanged until `done`. They are then on disk, unless forceSync is off. */
  append(bytes: Buffer, done: Done): void {
    const end = this.position + bytes.length;
    if (this.preAllocBytes <= 0 || end + roomBytesMin < this.size) return this.write(bytes, done);
    this.makeRoom(end).then(
      () => this.write(bytes, done),
      (error: unknown) => done(this.failure(error)),
    );
  }

  private failure(error: unknown): Error {
    return diskError('Writing the transaction log', this.path, error);
  }

  private write(bytes: Buffer, done: Done): void {
    const at = this.position;
    const end = at + bytes.length;
    const fail = (error: unknown): void => done(this.failure(error));
    const write = (): void => {
      writeWhole(this.file, bytes, at, (error) => {
        if (error) return fail(error);
        if (!this.forceSync || this.disk.hasDurableWrites) return done(null);
        this.file.sync((syncError) => (syncError ? fail(syncError) : done(null)));
      });
    };
    this.position = end;
    // Zeros that are still being written must never overwrite entries.
    if (this.zeroing !== null && end > this.zeroedTo) void this.zeroing.then(write);
    else write();
    this.zeroAhead(bytes.length);
  }

  /** Extends the file by preAllocSize, because the write would come near its end (Apache's FilePadding). */
  private makeRoom(end: number): Promise<void> {
    const next = this.size + this.preAllocBytes;
    this.size = end + roomBytesMin < next ? next : end + 2 * this.preAllocBytes - (end % this.preAllocBytes);
    return this.file.resize(this.size);
  }

  /**
   * Preallocates blocks for later writes by writing zeros in the background. This is only an optimization: it stops on
   * failure (a full disk), and the entry that finds no space reports the error.
   */
  private zeroAhead(batchBytes: number): void {
    this.meanBatchBytes += (Math.min(batchBytes, countedBatchBytesMax) - this.meanBatchBytes) / meanBatches;
    if (!this.canZero || this.zeroing !== null || this.meanBatchBytes > meanBatchBytesMax) return;
    const { zeroStepBytes } = this.disk;
    const from = Math.max(this.zeroedTo, this.position + roomBytesMin);
    if (from - this.position >= zeroStepsAhead * zeroStepBytes || from + zeroStepBytes > this.size) return;
    if (zeros.length !== zeroStepBytes) zeros = Buffer.alloc(zeroStepBytes);
    this.zeroedTo = from;
    this.zeroing = new Promise((resolve) => {
      const settle = (error: Error | null): void => {
        if (error) this.canZero = false;
        else this.zeroedTo = from + zeroStepBytes;
        this.zeroing = null;
        resolve();
      };
      const write = (at: number): void => {
        if (at === from + zeroStepBytes) return this.zeroFile.sync(settle);
        // If the entries are close, write the rest at once, because they would have to wait for all pieces.
        const hasTime = batchBytes < smallBatchBytes && from - this.position > zeroStepBytes / 2;
        const piece = zeros.subarray(at - from, hasTime ? at - from + zeroPieceBytes : zeroStepBytes);
        this.zeroFile.write(piece, at, (error) => (error ? settle(error) : write(at + piece.length)));
      };
      write(from);
    });
  }

  /** Closes the descriptors after any background zeroing has finished. */
  async close(): Promise<void> {
    await this.zeroing;
    // Everything that matters is synced already.
    for (const file of [this.file, this.zeroFile]) await file.close().catch(() => {});
  }
}
