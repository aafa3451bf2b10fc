import fs from 'node:fs';
import { access, rename, rm } from 'node:fs/promises';
import { promisify } from 'node:util';

/**
 * Appends lines to a file in order, in the background, one write at a time. A full file becomes `.1`, `.1` becomes
 * `.2`, and so on, and the oldest is deleted. While the disk is slow or failing, lines are queued up to a limit.
 * Further lines are dropped, and their number is written to the file after it recovers.
 */
export interface RotatingFileOptions {
  readonly path: string;
  /** The file is rotated before a line would exceed this size. A single line may exceed it. */
  readonly fileBytesMax: number;
  /** The number of rotated files to keep, at least 1. */
  readonly backups: number;
  readonly waitingBytesMax: number;
  readonly retryMs: number;
  /** Returns the line that reports dropped lines in the file. */
  readonly lostLine: (lines: number) => string;
  /** Called once per outage. */
  readonly onFailure: (error: Error) => void;
  /** Called when the outage ends, with the number of dropped lines. */
  readonly onRecovery: (lostLines: number) => void;
}

export class RotatingFile {
  private waiting: Buffer[] = [];
  /** The size of the queued lines, including those being written. */
  private bytes = 0;
  private lost = 0;
  private isBusy = false;
  private isFailing = false;
  private isClosed = false;
  private retry: NodeJS.Timeout | null = null;
  private whenIdle: (() => void) | null = null;

  private constructor(
    private readonly options: RotatingFileOptions,
    private fd: number,
    private size: number,
  ) {}

  /** Opens or creates the file for appending. Throws the system's error on failure. */
  static open(options: RotatingFileOptions): RotatingFile {
    const fd = fs.openSync(options.path, 'a');
    return new RotatingFile(options, fd, fs.fstatSync(fd).size);
  }

  /** `line` must include its line break. */
  write(line: string): void {
    const bytes = Buffer.from(line, 'utf8');
    if (this.isClosed) return;
    if (this.bytes + bytes.length > this.options.waitingBytesMax) return this.dropLine();
    this.push(bytes);
    this.begin();
  }

  private push(line: Buffer): void {
    this.waiting.push(line);
    this.bytes += line.length;
  }

  private dropLine(): void {
    this.lost += 1;
    this.reportFailure(new Error(`${this.options.waitingBytesMax} bytes are waiting to be written`));
  }

  private begin(): void {
    if (this.isBusy || this.retry !== null) return;
    this.isBusy = true;
    // Wait for the end of the event loop turn, so that all its lines go into one write.
    setImmediate(() => void this.drain());
  }

  private async drain(): Promise<void> {
    try {
      while (this.waiting.length > 0) await this.writeSome();
    } catch (error) {
      this.failed(error as Error);
    }
    this.isBusy = false;
    this.whenIdle?.();
  }

  /** Writes as many lines as fit into the file. Rotates first if none fits. */
  private async writeSome(): Promise<void> {
    if (this.size > 0 && this.size + this.waiting[0]!.length > this.options.fileBytesMax) await this.rotate();
    const lines: Buffer[] = [];
    let length = 0;
    for (const line of this.waiting) {
      if (length > 0 && this.size + length + line.length > this.options.fileBytesMax) break;
      lines.push(line);
      length += line.length;
    }
    await this.append(Buffer.concat(lines, length));
    this.waiting.splice(0, lines.length);
    this.bytes -= length;
    if (this.isFailing) this.recovered();
  }

  /** Undoes a partial write on failure, because the lines will be written again. */
  private async append(bytes: Buffer): Promise<void> {
    let written = 0;
    try {
      while (written < bytes.length) written += await writeTo(this.fd, bytes.subarray(written));
    } catch (error) {
      if (written > 0) await promisify(fs.ftruncate)(this.fd, this.size);
      throw error;
    }
    this.size += bytes.length;
  }

  private async rotate(): Promise<void> {
    const { path, backups } = this.options;
    let older = 0;
    while (older < backups && (await exists(`${path}.${older + 1}`))) older += 1;
    if (older === backups) await rm(`${path}.${backups}`);
    for (let number = Math.min(older, backups - 1); number >= 1; number -= 1)
      await rename(`${path}.${number}`, `${path}.${number + 1}`);
    // Another program may have moved the file.
    if (await exists(path)) await rename(path, `${path}.1`);
    const before = this.fd;
    this.fd = await promisify(fs.open)(path, 'a');
    this.size = 0;
    await promisify(fs.close)(before);
  }

  private reportFailure(error: Error): void {
    if (!this.isFailing) this.options.onFailure(error);
    this.isFailing = true;
  }

  private failed(error: Error): void {
    this.reportFailure(error);
    if (this.isClosed) return;
    this.retry = setTimeout(() => {
      this.retry = null;
      this.begin();
    }, this.options.retryMs);
    this.retry.unref();
  }

  private recovered(): void {
    const { lost } = this;
    this.isFailing = false;
    this.lost = 0;
    this.options.onRecovery(lost);
    // This precedes any later line, because the queue had no space until now.
    if (lost > 0) this.push(Buffer.from(this.options.lostLine(lost), 'utf8'));
  }

  /** Resolves once the queued lines are written, or writing has failed. */
  async close(): Promise<void> {
    if (this.retry !== null) clearTimeout(this.retry);
    this.retry = null;
    this.begin();
    this.isClosed = true;
    await new Promise<void>((resolve) => (this.whenIdle = resolve));
    await promisify(fs.close)(this.fd);
  }
}

const exists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );

function writeTo(fd: number, bytes: Buffer): Promise<number> {
  return new Promise((resolve, reject) => {
    fs.write(fd, bytes, 0, bytes.length, null, (error, written) =>
      error === null ? resolve(written) : reject(error),
    );
  });
}
