import path from 'node:path';
import { assert } from '@/lib/base/assert';
import { JuteWriter } from '@/lib/jute/writer';
import { adler32 } from './adler32';
import type { TxnLog } from './contract';
import { systemDisk, type Disk } from './disk';
import { diskError } from './errors';
import { logFileName } from './files';
import { LogFile } from './log-file';
import { entryHeadBytes, entryMarker, logHeader } from './log-format';
import type { SaveQueue } from './save-queue';

export interface LogWriterOptions {
  readonly logDir: string;
  /** If false, a power loss may lose acknowledged writes, as with Apache's forceSync=no. */
  readonly forceSync: boolean;
  readonly preAllocBytes: number;
  /** The size above which a new file is started. −1 means no limit. */
  readonly fileBytesMax: number;
  /** An artificial delay per write, to simulate a slow disk. */
  readonly delayMs?: () => number;
  /** No batch is written while these are. */
  readonly saves?: Pick<SaveQueue, 'isBusy' | 'whenIdle'>;
  readonly onCommit: (commit: {
    readonly entries: number;
    readonly bytes: number;
    readonly durationMs: number;
    /** How long its oldest entry waited before the write began. */
    readonly waitedMs: number;
    /** The number of entries queued behind it. */
    readonly behind: number;
  }) => void;
}

interface Batch {
  readonly writer: JuteWriter;
  entries: number;
  firstZxid: bigint;
  lastZxid: bigint;
  firstMs: number;
  readonly startsFile: boolean;
}

/** Above this size, the next entry starts a new batch. */
const batchBytesMax = 4 << 20;
const batchBytesFirst = 64 << 10;

/**
 * Writes the transaction log with group commit and at most one outstanding write (Apache's SyncRequestProcessor and
 * FileTxnLog.append/commit). Entries are sealed into the current batch, which is written as soon as the previous write
 * returns, so batches grow with the load. If no write is outstanding, the batch is written at the end of the event loop
 * turn. That groups the requests that arrived together, and does not delay a single one.
 *
 * Invariants: batches reach the file in the order sealed; a batch never spans two files; nothing is reported as synced
 * before its bytes, and the folder entry of its file, are on disk; after a failure nothing is written or reported.
 */
export class LogWriter implements TxnLog {
  onSynced: (count: number) => void = () => {};
  onFailure: (error: Error) => void = () => {};
  pending = 0;
  /** The last zxid that this writer has synced, or −1 before the first. */
  lastSynced = -1n;

  private filling: Batch;
  private readonly sealed: Batch[] = [];
  private readonly spare: JuteWriter[] = [];
  private entryStart = -1;
  private rollNext = true;
  private isScheduled = false;
  private isWriting = false;
  private hasFailed = false;
  private file: LogFile | null = null;
  private whenIdle: (() => void) | null = null;
  private readonly waiting: { left: number; readonly done: () => void }[] = [];

  constructor(
    private readonly options: LogWriterOptions,
    private readonly disk: Disk = systemDisk,
  ) {
    this.filling = this.newBatch();
  }

  private newBatch(): Batch {
    const writer = this.spare.pop() ?? new JuteWriter(batchBytesFirst);
    const startsFile = this.rollNext;
    this.rollNext = false;
    if (startsFile) writer.raw(logHeader());
    return { writer, entries: 0, firstZxid: 0n, lastZxid: 0n, firstMs: 0, startsFile };
  }

  begin(): JuteWriter {
    assert(this.entryStart < 0, 'a log entry was begun before the last one was ended');
    if (this.filling.entries > 0 && (this.rollNext || this.filling.writer.size > batchBytesMax)) {
      this.sealed.push(this.filling);
      this.filling = this.newBatch();
    } else if (this.rollNext) {
      this.spare.push(this.filling.writer);
      this.filling.writer.reset();
      this.filling = this.newBatch();
    }
    const { writer } = this.filling;
    this.entryStart = writer.size;
    writer.int(0);
    writer.int(0);
    writer.int(0);
    return writer;
  }

  end(zxid: bigint): void {
    const { writer } = this.filling;
    const start = this.entryStart;
    assert(start >= 0, 'a log entry was ended that was not begun');
    this.entryStart = -1;
    const payloadStart = start + entryHeadBytes;
    const payloadEnd = writer.size;
    // The checksum is a long whose upper half stays 0.
    writer.patchInt(start + 4, adler32(writer.target, payloadStart, payloadEnd) | 0);
    writer.patchInt(start + 8, payloadEnd - payloadStart);
    writer.byte(entryMarker);
    if (this.filling.entries === 0) {
      this.filling.firstZxid = zxid;
      this.filling.firstMs = this.disk.nowMs();
    }
    this.filling.lastZxid = zxid;
    this.filling.entries += 1;
    this.pending += 1;
    if (this.isWriting || this.isScheduled || this.hasFailed) return;
    this.isScheduled = true;
    this.disk.after(0, this.writeScheduled);
  }

  private readonly writeScheduled = (): void => {
    this.isScheduled = false;
    this.writeNext();
  };

  roll(): void {
    this.rollNext = true;
  }

  private takeBatch(): Batch | null {
    const oldest = this.sealed.shift();
    if (oldest !== undefined) return oldest;
    if (this.filling.entries === 0) return null;
    const batch = this.filling;
    this.filling = this.newBatch();
    return batch;
  }

  private writeNext(): void {
    if (this.isWriting || this.isScheduled || this.hasFailed) return;
    const { saves } = this.options;
    if (saves?.isBusy === true && this.pending > 0) {
      this.isScheduled = true;
      return saves.whenIdle(this.writeScheduled);
    }
    const batch = this.takeBatch();
    if (batch === null) {
      this.whenIdle?.();
      return;
    }
    this.isWriting = true;
    const startedMs = this.disk.nowMs();
    const finish = (error: Error | null): void => {
      if (error) return this.fail(error);
      if (!this.hasFailed) this.committed(batch, startedMs, this.disk.nowMs());
    };
    const delayMs = this.options.delayMs?.() ?? 0;
    const done =
      delayMs === 0 ? finish : (error: Error | null) => this.disk.after(delayMs, () => finish(error));
    if (!batch.startsFile) return this.file!.append(batch.writer.view(), done);
    this.startFile(batch, done);
  }

  /** Creates the file named after the batch's first zxid, writes the batch, and syncs the folder before `done`. */
  private startFile(batch: Batch, done: (error: Error | null) => void): void {
    const { logDir, forceSync, preAllocBytes } = this.options;
    const name = path.join(logDir, logFileName(batch.firstZxid));
    const write = (file: LogFile): void => {
      void this.file?.close();
      this.file = file;
      file.append(batch.writer.view(), (error) => {
        if (error || !forceSync) return done(error);
        this.disk.syncFolder(logDir, (folderError) =>
          done(folderError === null ? null : diskError('Syncing the folder', logDir, folderError)),
        );
      });
    };
    LogFile.create(this.disk, name, forceSync, preAllocBytes).then(write, done);
  }

  private committed(batch: Batch, startedMs: number, endedMs: number): void {
    const { entries, writer, firstMs } = batch;
    const bytes = writer.size;
    writer.reset();
    if (bytes <= batchBytesMax && this.spare.length < 2) this.spare.push(writer);
    this.isWriting = false;
    this.pending -= entries;
    this.lastSynced = batch.lastZxid;
    const { fileBytesMax } = this.options;
    if (fileBytesMax >= 0 && this.file!.position > fileBytesMax) this.rollNext = true;
    // Start the next write before processing this one's replies, so that the disk never waits for them.
    this.writeNext();
    const behind = this.pending;
    const durationMs = endedMs - startedMs;
    this.options.onCommit({ entries, bytes, durationMs, waitedMs: startedMs - firstMs, behind });
    this.onSynced(entries);
    this.notifyWaiters(entries);
  }

  /** Calls `done` in a later event, once all entries sealed so far are on disk and reported to `onSynced`. */
  whenSynced(done: () => void): void {
    if (this.pending === 0) this.disk.after(0, () => !this.hasFailed && done());
    else this.waiting.push({ left: this.pending, done });
  }

  private notifyWaiters(entries: number): void {
    for (const one of this.waiting) one.left -= entries;
    while (this.waiting.length > 0 && this.waiting[0]!.left <= 0) this.waiting.shift()!.done();
  }

  /** Closes the file, so that the next entry starts a new one. Nothing may be pending. */
  async closeFile(): Promise<void> {
    assert(this.pending === 0, 'the log file was closed while entries were pending');
    this.rollNext = true;
    const { file } = this;
    this.file = null;
    await file?.close();
  }

  /** Stops writing for good, and reports the error. */
  fail(error: Error): void {
    this.hasFailed = true;
    this.isWriting = false;
    this.onFailure(error);
    this.whenIdle?.();
  }

  async close(): Promise<void> {
    if (!this.hasFailed && (this.isWriting || this.pending > 0)) {
      await new Promise<void>((resolve) => {
        this.whenIdle = resolve;
      });
    }
    await this.file?.close();
    this.file = null;
  }
}
