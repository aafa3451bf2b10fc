import fs from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { isatty } from 'node:tty';
import { promisify } from 'node:util';
import { systemReason } from './sentence';

/**
 * A command's standard output and standard error. Node's own streams drop what a pipe has not yet taken at the exit,
 * and ignore that a full disk took only a part of a write.
 *
 * Lines for a pipe wait in a queue, so that a slow reader cannot expire a session or hold up a signal. A write that
 * fails does not interrupt the work: it is remembered, and decides the exit code.
 */

const bufferCharsMax = 64 << 10;
/** Node makes a pipe non-blocking as soon as a library looks at its streams. A full one is then polled. */
const retryMs = (attempts: number): number => Math.min(0.05 * 2 ** attempts, 50);
const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? '';

function zeroIfFull(error: unknown): number {
  if (codeOf(error) !== 'EAGAIN') throw error;
  return 0;
}

function writeSomeNow(fd: number, bytes: Uint8Array): number {
  try {
    return fs.writeSync(fd, bytes);
  } catch (error) {
    return zeroIfFull(error);
  }
}

const writeSome = (fd: number, bytes: Uint8Array): Promise<number> =>
  promisify(fs.write)(fd, bytes).then(({ bytesWritten }) => bytesWritten, zeroIfFull);

export class OutputError extends Error {
  /** The reader has left, as `head` does. */
  readonly isClosed: boolean;
  /** The message as a part of a sentence. */
  readonly clause: string;

  constructor(fd: number, cause: unknown) {
    const isClosed = ['EPIPE', 'EOF', 'ECONNRESET'].includes(codeOf(cause));
    const reason = isClosed ? 'its reader has closed the pipe' : systemReason(cause);
    const what = `${fd === 2 ? 'error' : 'output'} cannot be written: ${reason}`;
    super(`Standard ${what}.`, { cause });
    this.clause = `standard ${what}`;
    this.isClosed = isClosed;
  }
}

/** A socket counts as a pipe, and a device as a file. */
type Kind = 'terminal' | 'pipe' | 'file';

function kindOf(fd: number): Kind {
  if (isatty(fd)) return 'terminal';
  try {
    const stat = fs.fstatSync(fd);
    return stat.isFIFO() || stat.isSocket() ? 'pipe' : 'file';
  } catch {
    // Wine cannot describe a file that it has inherited, but writes to it.
    return 'file';
  }
}

/** Both streams share the queue and the buffer, so that `2>&1` keeps their order. */
let queue: Promise<void> = Promise.resolve();
let queued = 0;
let buffering: LineOutput | null = null;
let isOnlyPrinting = false;

/**
 * Declares that the command does nothing but print, and has no session. Its writes then block, so that a large file
 * cannot pile up in memory, and throw when they fail. A closed pipe ends it quietly.
 */
export function onlyPrints(): void {
  isOnlyPrinting = true;
}

/** Returns the failure that has ended a command that only prints. A file's reader may have taken it for damage. */
export const printingFailure = (): OutputError | null => (isOnlyPrinting ? out.failure : null);

function beginBuffer(output: LineOutput): void {
  buffering?.flush();
  buffering = output;
  queueMicrotask(() => output.flush());
}

/** Resolves when all lines are written, or have failed. */
export async function drainOutput(): Promise<void> {
  do {
    buffering?.flush();
    await queue;
  } while (queued > 0 || buffering !== null);
}

export class LineOutput {
  failure: OutputError | null = null;
  private buffer = '';
  private knownKind: Kind | undefined;

  constructor(readonly fd: number) {}

  get isTerminal(): boolean {
    return this.kind === 'terminal';
  }

  get isPipe(): boolean {
    return this.kind === 'pipe';
  }

  line(text: string): void {
    this.write(`${text}\n`);
  }

  write(text: string): void {
    if (buffering !== this) beginBuffer(this);
    this.buffer += text;
    if (this.buffer.length > bufferCharsMax || this.isTerminal) this.flush();
    if (isOnlyPrinting && this === out && this.failure !== null) throw this.failure;
  }

  /** Lines are written when the command next waits for something. Call this before it computes for a long time. */
  flush(): void {
    if (buffering !== this) return;
    const text = this.buffer;
    buffering = null;
    this.buffer = '';
    this.send(Buffer.from(text));
  }

  /** Writes output that is the command's work, such as a backup or a token. Rejects if it cannot be written. */
  async deliver(content: string | Uint8Array): Promise<void> {
    buffering?.flush();
    this.send(typeof content === 'string' ? Buffer.from(content) : content);
    await queue;
    if (this.failure !== null) throw this.failure;
  }

  private get kind(): Kind {
    return (this.knownKind ??= kindOf(this.fd));
  }

  private send(bytes: Uint8Array): void {
    if (this.failure !== null) return;
    try {
      if (this.kind === 'terminal') this.writeToTerminal(bytes);
      else if (this.kind === 'file' || (isOnlyPrinting && queued === 0)) this.writeNow(bytes);
      else {
        queued += 1;
        queue = queue
          .then(() => this.writeToPipe(bytes))
          .catch(this.fail)
          .finally(() => (queued -= 1));
      }
    } catch (error) {
      this.fail(error);
    }
  }

  private readonly fail = (error: unknown): void => {
    this.failure ??= new OutputError(this.fd, error);
  };

  /** A Windows console decodes plain writes in its code page, such as GBK. Only Node's streams convert them. */
  private writeToTerminal(bytes: Uint8Array): void {
    const stream = this.fd === 2 ? process.stderr : process.stdout;
    if (stream.listenerCount('error', this.fail) === 0) stream.on('error', this.fail);
    stream.write(bytes);
  }

  private writeNow(bytes: Uint8Array): void {
    let attempts = 0;
    for (let from = 0; from < bytes.length;) {
      const written = writeSomeNow(this.fd, bytes.subarray(from));
      from += written;
      attempts = written > 0 ? 0 : attempts + 1;
      if (written === 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, retryMs(attempts));
    }
  }

  private async writeToPipe(bytes: Uint8Array): Promise<void> {
    let attempts = 0;
    for (let from = 0; from < bytes.length && this.failure === null;) {
      const written = await writeSome(this.fd, bytes.subarray(from));
      from += written;
      attempts = written > 0 ? 0 : attempts + 1;
      if (written === 0) await delay(retryMs(attempts));
    }
  }
}

/** Results, for scripts. */
export const out = new LineOutput(1);
/** All other messages. */
export const errors = new LineOutput(2);

export const print = (line: string): void => out.line(line);

export function printError(line: string): void {
  errors.line(line);
  errors.flush();
}
