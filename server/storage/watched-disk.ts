import type { Disk, DiskFile, Done } from './disk';

/** Finds the calls of a disk that do not return. A slow write is otherwise reported only after it has ended. */

export interface HangingCall {
  /** Such as "Writing". */
  readonly doing: string;
  readonly path: string;
  readonly waitedMs: number;
}

interface Call extends Omit<HangingCall, 'waitedMs'> {
  readonly sinceMs: number;
  /** The number of checks that have seen it. Unlike time, this does not grow while the whole process is paused. */
  checks: number;
}

/** At one check per second, a call is reported after 3 s, and again every 10 s. */
export const hangCheckEveryMs = 1_000;
const firstReport = 4;
const reportEvery = 10;

export class DiskWatch {
  /** Use this in place of the watched disk. */
  readonly disk: Disk;
  private readonly calls = new Set<Call>();

  constructor(private readonly inner: Disk) {
    this.disk = {
      ...inner,
      open: async (path, mode) =>
        this.file(path, await this.awaited('Opening', path, inner.open(path, mode))),
      list: (path) => this.awaited('Listing', path, inner.list(path)),
      stat: (path) => this.awaited('Reading', path, inner.stat(path)),
      remove: (path) => this.awaited('Removing', path, inner.remove(path)),
      rename: (from, to) => this.awaited('Renaming', from, inner.rename(from, to)),
      syncFile: (path) => this.awaited('Syncing', path, inner.syncFile(path)),
      syncFolder: (path, done) => inner.syncFolder(path, this.syncing(path, done)),
    };
  }

  /** Returns the calls that are due for a report, oldest first. */
  check(): HangingCall[] {
    const due: HangingCall[] = [];
    for (const call of this.calls) {
      call.checks += 1;
      if (call.checks < firstReport || (call.checks - firstReport) % reportEvery !== 0) continue;
      due.push({ doing: call.doing, path: call.path, waitedMs: this.inner.nowMs() - call.sinceMs });
    }
    return due;
  }

  private file(path: string, file: DiskFile): DiskFile {
    return {
      ...file,
      read: (target, at, position) => this.awaited('Reading', path, file.read(target, at, position)),
      write: (bytes, position, done) => {
        const call = this.begin('Writing', path);
        file.write(bytes, position, (error, written) => {
          this.calls.delete(call);
          done(error, written);
        });
      },
      resize: (bytes) => this.awaited('Resizing', path, file.resize(bytes)),
      sync: (done) => file.sync(this.syncing(path, done)),
      close: () => this.awaited('Closing', path, file.close()),
    };
  }

  private begin(doing: string, path: string): Call {
    const call = { doing, path, sinceMs: this.inner.nowMs(), checks: 0 };
    this.calls.add(call);
    return call;
  }

  private awaited<Result>(doing: string, path: string, result: Promise<Result>): Promise<Result> {
    const call = this.begin(doing, path);
    return result.finally(() => this.calls.delete(call));
  }

  private syncing(path: string, done: Done): Done {
    const call = this.begin('Syncing', path);
    return (error) => {
      this.calls.delete(call);
      done(error);
    };
  }
}
