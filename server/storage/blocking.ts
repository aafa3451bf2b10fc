import fs from 'node:fs';
import { diskError } from './errors';
import { FileWindow, type FileWork } from './file-window';
import { logsAmong, snapshotsAmong, type DataFile, type SnapshotFile } from './files';
import { LogWalk } from './loader';
import { logReading, type EntryVisitor, type LogEnd } from './log-reader';

/** Reads data folders with calls that block. They are for the offline tools and the start, never for a server that serves. */

function attempt<Result>(what: string, file: string, call: () => Result): Result {
  try {
    return call();
  } catch (error) {
    throw diskError(what, file, error);
  }
}

const namesIn = (folder: string): string[] => attempt('Listing', folder, () => fs.readdirSync(folder));

/** Lists the logs, oldest first. */
export const listLogs = (logDir: string): DataFile[] => logsAmong(logDir, namesIn(logDir));

/** Lists the snapshots, oldest first. */
export const listSnapshots = (snapDir: string): SnapshotFile[] => snapshotsAmong(snapDir, namesIn(snapDir));

/** Fills `target` from `position`, and returns the number of bytes. Throws the system's error. */
export function readAt(file: string, target: Buffer, position: number): number {
  const fd = fs.openSync(file, 'r');
  try {
    return fs.readSync(fd, target, 0, target.length, position);
  } finally {
    fs.closeSync(fd);
  }
}

export class BlockingFile {
  private readonly fd: number;

  constructor(private readonly file: string) {
    this.fd = attempt('Opening', file, () => fs.openSync(file, 'r'));
  }

  window(windowBytes: number): FileWindow {
    return new FileWindow(this.file, windowBytes, fs.fstatSync(this.fd).size);
  }

  run<Result>(work: FileWork<Result>): Result {
    const { fd, file } = this;
    for (let step = work.next(0); ;) {
      if (step.done) return step.value;
      const call = step.value;
      const count = attempt('Reading', file, () =>
        call === 'size'
          ? fs.fstatSync(fd).size
          : fs.readSync(fd, call.target, call.at, call.target.length - call.at, call.position),
      );
      step = work.next(count);
    }
  }

  /** `FileWindow.ensure`. */
  ensure(window: FileWindow, at: number, length: number): number {
    return window.has(at, length) ? at : this.run(window.ensure(at, length));
  }

  close(): void {
    fs.closeSync(this.fd);
  }
}

function runOnFile<Result>(file: string, work: FileWork<Result>): Result {
  const open = new BlockingFile(file);
  try {
    return open.run(work);
  } finally {
    open.close();
  }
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
