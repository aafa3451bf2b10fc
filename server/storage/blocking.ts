import fs from 'node:fs';
import { diskError } from './errors';
import { FileWindow, type FileWork } from './file-window';
import { logsAmong, snapshotsAmong, type DataFile, type SnapshotFile } from './files';
import { heldFile, heldNames, heldPart, type HeldFile } from './held-files';
import { LogWalk } from './loader';
import { logReading, type EntryVisitor, type LogEnd } from './log-reader';

/**
 * Reads data folders with calls that block. They are for the offline tools and the start, never for a server that serves.
 * They respect `held-files.ts`.
 */

function attempt<Result>(what: string, file: string, call: () => Result): Result {
  try {
    return call();
  } catch (error) {
    throw diskError(what, file, error);
  }
}

/** Throws the system's error, as do `statOf` and `readAt`. */
export const listNames = (folder: string): readonly string[] => heldNames(folder) ?? fs.readdirSync(folder);

export const statOf = (file: string): fs.Stats => heldFile(file)?.stats ?? fs.statSync(file);

const namesIn = (folder: string): readonly string[] => attempt('Listing', folder, () => listNames(folder));

function readInto(
  fd: number,
  held: HeldFile | undefined,
  target: Buffer,
  at: number,
  position: number,
): number {
  const read = fs.readSync(fd, target, at, target.length - at, position);
  return held === undefined ? read : heldPart(held, target, at, position, read);
}

/** Lists the logs, oldest first. */
export const listLogs = (logDir: string): DataFile[] => logsAmong(logDir, namesIn(logDir));

/** Lists the snapshots, oldest first. */
export const listSnapshots = (snapDir: string): SnapshotFile[] => snapshotsAmong(snapDir, namesIn(snapDir));

/** Fills `target` from `position`, and returns the number of bytes. */
export function readAt(file: string, target: Buffer, position: number): number {
  const held = heldFile(file);
  const fd = held?.fd ?? fs.openSync(file, 'r');
  try {
    return readInto(fd, held, target, 0, position);
  } finally {
    if (held === undefined) fs.closeSync(fd);
  }
}

export class BlockingFile {
  private readonly held: HeldFile | undefined;
  private readonly fd: number;

  constructor(private readonly file: string) {
    this.held = heldFile(file);
    this.fd = this.held?.fd ?? attempt('Opening', file, () => fs.openSync(file, 'r'));
  }

  private size(): number {
    return (this.held?.stats ?? fs.fstatSync(this.fd)).size;
  }

  window(windowBytes: number): FileWindow {
    return new FileWindow(this.file, windowBytes, this.size());
  }

  run<Result>(work: FileWork<Result>): Result {
    const { fd, held, file } = this;
    for (let step = work.next(0); ;) {
      if (step.done) return step.value;
      const call = step.value;
      const count = attempt('Reading', file, () =>
        call === 'size' ? this.size() : readInto(fd, held, call.target, call.at, call.position),
      );
      step = work.next(count);
    }
  }

  /** `FileWindow.ensure`. */
  ensure(window: FileWindow, at: number, length: number): number {
    return window.has(at, length) ? at : this.run(window.ensure(at, length));
  }

  [Symbol.dispose](): void {
    if (this.held === undefined) fs.closeSync(this.fd);
  }
}

function runOnFile<Result>(file: string, work: FileWork<Result>): Result {
  using open = new BlockingFile(file);
  return open.run(work);
}

/** Like `readLogOn`. */
export function readLog(file: string, visit: EntryVisitor, isNewest = false): LogEnd {
  return runOnFile(file, logReading(file, visit, isNewest));
}

export class BlockingLogWalk<Log extends DataFile> extends LogWalk<Log> {
  run(): void {
    for (const log of this.needed) if (!this.read(log)) return;
  }

  /** Reads one of the logs. Returns false if the visitor stopped. */
  read(log: Log): boolean {
    let end: LogEnd;
    try {
      end = runOnFile(log.path, this.reading(log));
    } catch (error) {
      return this.failed(log, error);
    }
    return this.ended(log, end);
  }
}
