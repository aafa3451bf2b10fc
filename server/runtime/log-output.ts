import fs from 'node:fs';
import { createLog } from './log';
import { writeToWindowsConsole } from './windows-console';

/**
 * Writes the server's log in order, without blocking the event loop. A pipe or socket takes what fits at once. A file or
 * terminal gets one write at a time in libuv's pool. While the output is stalled or failing, lines are queued up to a
 * limit. Further lines are dropped, and a line in their place says how many. An exit writes the queue first. A process
 * that is killed or runs out of memory loses it.
 */

export const waitingCharsMax = 2 << 20;
const fullRetryMs = 20;
const failedRetryMs = 1_000;
/** At exit: how long a full pipe may take no byte before its reader counts as gone. */
const readerWaitMaxMs = 5_000;
/** At exit: how long the write in the pool may take before later lines overtake it. */
const poolWaitMaxMs = { file: 1_000, other: 50 };

const isFull = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'EAGAIN';
const block = (ms: number): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

/** A Windows console has none. */
function statsOf(fd: number): fs.Stats | null {
  try {
    return fs.fstatSync(fd);
  } catch {
    return null;
  }
}

/** Blocks, so it is only for a process that exits. Returns false if the output fails or nothing reads it. */
export function writeAtExit(fd: number, bytes: Buffer): boolean {
  if (writeToWindowsConsole(fd, bytes)) return true;
  let written = 0;
  let progressMs = performance.now();
  while (written < bytes.length && performance.now() - progressMs < readerWaitMaxMs) {
    try {
      written += fs.writeSync(fd, bytes, written);
      progressMs = performance.now();
    } catch (error) {
      if (!isFull(error)) return false;
      block(fullRetryMs);
    }
  }
  return written === bytes.length;
}

export class LogOutput {
  private waiting: string[] = [];
  private waitingChars = 0;
  private dropped = 0;
  /** The rest of the batch that is being written. */
  private batch: Buffer = Buffer.alloc(0);
  private state: 'idle' | 'inPool' | 'retrying' | 'exiting' | 'abandoned' = 'idle';
  /** The size that the finished writes give the file. Null if the output is not a file. */
  private fileBytes: number | null;

  constructor(
    private readonly fd: number,
    private readonly isNonBlocking: boolean,
  ) {
    const stats = statsOf(fd);
    this.fileBytes = stats?.isFile() ? stats.size : null;
  }

  /** The standard output, which is flushed when the process exits. */
  static ofProcess(): LogOutput {
    const stats = statsOf(1);
    const isStream = process.platform !== 'win32' && stats !== null && (stats.isFIFO() || stats.isSocket());
    // Node makes a pipe or socket non-blocking when it creates `process.stdout`.
    const output = new LogOutput(isStream ? process.stdout.fd : 1, isStream);
    process.on('exit', () => output.flush());
    return output;
  }

  /** `line` must include its line break. */
  write(line: string): void {
    if (this.dropped > 0 || this.waitingChars + line.length > waitingCharsMax) {
      this.dropped += 1;
    } else {
      this.waiting.push(line);
      this.waitingChars += line.length;
    }
    if (this.state === 'idle') this.advance();
    else if (this.state === 'exiting') this.flush();
  }

  /** Returns false if nothing is left to write. */
  private fillBatch(): boolean {
    if (this.batch.length > 0) return true;
    if (this.dropped > 0)
      createLog((line) => this.waiting.push(line)).warn(
        'Lines were left out, because the log could not be written in time.',
        { count: this.dropped },
      );
    this.batch = Buffer.from(this.waiting.join(''));
    this.waiting = [];
    this.waitingChars = this.dropped = 0;
    return this.batch.length > 0;
  }

  private advance(): void {
    this.state = 'idle';
    try {
      while (this.fillBatch()) {
        if (this.isNonBlocking) this.batch = this.batch.subarray(fs.writeSync(this.fd, this.batch));
        else if (writeToWindowsConsole(this.fd, this.batch)) this.batch = Buffer.alloc(0);
        else return this.writeInPool();
      }
    } catch (error) {
      this.retry(error);
    }
  }

  private writeInPool(): void {
    this.state = 'inPool';
    fs.write(this.fd, this.batch, (error, written) => {
      if (this.state !== 'inPool') return;
      if (error !== null) return this.retry(error);
      this.batch = this.batch.subarray(written);
      if (this.fileBytes !== null) this.fileBytes += written;
      this.advance();
    });
  }

  private retry(error: unknown): void {
    this.state = 'retrying';
    const again = (): void => {
      if (this.state === 'retrying') this.advance();
    };
    setTimeout(again, isFull(error) ? fullRetryMs : failedRetryMs).unref();
  }

  /**
   * Writes all lines before it returns, and so does each later `write`. It blocks on purpose: after a fatal error, the
   * server must not handle another event.
   */
  flush(): void {
    if (this.state === 'abandoned') return;
    if (this.state === 'inPool') this.awaitPool();
    this.state = 'exiting';
    while (this.state === 'exiting' && this.fillBatch()) {
      if (!writeAtExit(this.fd, this.batch)) this.state = 'abandoned';
      this.batch = Buffer.alloc(0);
    }
  }

  /**
   * libuv finishes its writes before the process ends, so this wait only keeps the order. The write's callback cannot run
   * now, but a file's size shows its end.
   */
  private awaitPool(): void {
    const { fd, fileBytes, batch } = this;
    if (fileBytes === null) block(poolWaitMaxMs.other);
    else
      for (
        let ms = 0;
        ms < poolWaitMaxMs.file && (statsOf(fd)?.size ?? Infinity) < fileBytes + batch.length;
        ms += 1
      )
        block(1);
    this.batch = Buffer.alloc(0);
  }
}
