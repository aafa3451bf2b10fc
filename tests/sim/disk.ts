import {
  whenDone,
  type Disk,
  type DiskFile,
  type Done,
  type FileStat,
  type OpenMode,
} from '@/server/storage/disk';
import type { Faults } from './faults';
import { Inode, type DiskCall, type FileSystem } from './file-system';
import type { World } from './world';

/**
 * The `Disk` interface of server/storage for one simulated process. Any call may fail or crash the process, a write may
 * be short, and asynchronous calls can complete out of order.
 */

/** An error that the simulation injected. Only such errors may terminate the process. */
class Planted extends Error {
  constructor(readonly code: string) {
    super(code);
  }
}

/** Thrown at the point where the process crashes, and caught by the member. */
class Crash extends Planted {
  constructor() {
    super('ECRASH');
  }
}

export function isPlanted(error: unknown): boolean {
  return error instanceof Planted || (error instanceof Error && isPlanted(error.cause));
}

const refusal = (code: string, file: string): Error => Object.assign(new Error(`${code}: ${file}`), { code });

export class SimDisk implements Disk {
  readonly hasDurableWrites: boolean;
  readonly zeroStepBytes = 4096;
  /** Whether a call has failed, so that the process may still crash because of it. */
  isFaulty = false;
  /** Files that are open for reading. */
  readers = 0;
  private hasCrashed = false;
  private isGone = false;
  private workedMs = 0;

  constructor(
    private readonly world: World,
    private readonly files: FileSystem,
    private readonly faults: Faults,
    private readonly handle: (event: () => void) => void,
  ) {
    this.hasDurableWrites = world.seed % 3 !== 0;
  }

  /** The process is dead: its pending operations never complete. */
  die(): void {
    this.hasCrashed = this.isGone = true;
  }

  requireAlive(): void {
    if (this.hasCrashed) throw new Crash();
  }

  private mayCrash(): void {
    if (!this.hasCrashed && this.faults.crashesHere()) {
      this.hasCrashed = this.isFaulty = true;
      // The program may catch the error, but it receives no further events.
      this.after(0, () => {});
    }
    this.requireAlive();
  }

  private fail(code: string): never {
    this.isFaulty = true;
    throw new Planted(code);
  }

  /** One system call. */
  private call<Result>(work: () => Result): Result {
    this.mayCrash();
    if (this.faults.failsHere()) this.fail('EIO');
    const result = work();
    this.mayCrash();
    return result;
  }

  /** One asynchronous system call, which takes up to `msMax` unless it stalls. */
  private later(call: DiskCall, msMax: number, work: () => void, done: Done): void {
    this.after(
      this.world.random.next() * msMax + this.files.stallMs(call) + this.faults.stallMs(call),
      () => {
        try {
          this.call(work);
        } catch (error) {
          this.requireAlive();
          return done(error as Error);
        }
        done(null);
      },
    );
  }

  /** A system call that usually needs only the cache. */
  async quickly<Result>(call: DiskCall, work: () => Result): Promise<Result> {
    let result!: Result;
    await whenDone((done) => this.later(call, 0.2, () => (result = work()), done));
    return result;
  }

  private get syncMsMax(): number {
    return 3 * this.files.slowness;
  }

  private find(name: string): Inode {
    const file = this.files.names.get(name);
    if (file === undefined) throw refusal('ENOENT', name);
    return file;
  }

  async open(name: string, mode: OpenMode): Promise<DiskFile> {
    const file = await this.quickly(['open', name], () => {
      if (mode === 'read' || mode === 'update') return this.find(name);
      if (!this.files.names.has(name)) this.files.change({ file: new Inode(), to: name });
      else if (mode === 'replace') this.find(name).resize(0);
      else throw refusal('EEXIST', name);
      return this.find(name);
    });
    if (mode === 'read') this.readers += 1;
    return {
      size: () => this.quickly(['stat', name], () => file.cached.length),
      read: (target, at, position) =>
        this.quickly(['read', name], () => file.cached.subarray(position).copy(target, at)),
      write: (bytes, position, done) => this.write(name, file, bytes, position, mode, done),
      resize: (bytes) => this.quickly(['resize', name], () => file.resize(bytes)),
      sync: (done) => this.later(['sync', name], this.syncMsMax, () => file.sync(), done),
      close: () => {
        if (mode === 'read') this.readers -= 1;
        return new Promise((resolve) => this.after(this.files.stallMs(['close', name]), resolve));
      },
    };
  }

  private write(
    name: string,
    file: Inode,
    bytes: Buffer,
    position: number,
    mode: OpenMode,
    done: (error: Error | null, written: number) => void,
  ): void {
    const { random } = this.world;
    const taken = random.chance(0.02) ? bytes.subarray(0, random.int(1, bytes.length)) : bytes;
    let written = 0;
    const finish: Done = (error) => done(error, written);
    const store = (): void => void (written = this.store(file, taken, position));
    // A large write may wait long for free pages.
    const stalls = this.faults.isOn && bytes.length >= this.zeroStepBytes && random.chance(0.1);
    // Transactions can run between the first two writes of a snapshot, as if the tree were large.
    const usualMs = name.endsWith('.unfinished') && position === 0 ? 100 : 0.5;
    this.later(['write', name], stalls ? 3_000 : usualMs, store, (error) => {
      if (error || mode !== 'createDurable') finish(error);
      else this.later(['sync', name], this.syncMsMax, () => file.sync(position, position + written), finish);
    });
  }

  /** Returns how many bytes fit on the disk. */
  private store(file: Inode, bytes: Buffer, position: number): number {
    const count = Math.min(bytes.length, this.files.freeBytes);
    if (count === 0 && bytes.length > 0) this.fail('ENOSPC');
    this.files.freeBytes -= count;
    file.write(bytes.subarray(0, count), position);
    return count;
  }

  async list(folder: string): Promise<string[]> {
    const names = await this.quickly(['list', folder], () => [...this.files.names.keys()]);
    return names.filter((name) => name.startsWith(folder)).map((name) => name.slice(folder.length + 1));
  }

  stat(name: string): Promise<FileStat | null> {
    return this.quickly(['stat', name], () => {
      const file = this.files.names.get(name);
      return file === undefined ? null : { size: file.cached.length, mtimeMs: 0, isFolder: false };
    });
  }

  remove(from: string): Promise<void> {
    return this.quickly(['remove', from], () => {
      if (this.files.names.has(from)) this.files.change({ file: this.find(from), from });
    });
  }

  rename(from: string, to: string): Promise<void> {
    return this.quickly(['rename', to], () => this.files.change({ file: this.find(from), from, to }));
  }

  syncFile(name: string): Promise<void> {
    return whenDone((done) => this.later(['sync', name], this.syncMsMax, () => this.find(name).sync(), done));
  }

  syncFolder(folder: string, done: Done): void {
    this.later(['sync', folder], this.syncMsMax, () => this.files.syncFolder(folder), done);
  }

  /** Each call advances the time, so that a snapshot is written in several slices. */
  nowMs(): number {
    this.workedMs += 1;
    return this.world.nowMs + this.workedMs;
  }

  after(ms: number, event: () => void): void {
    this.world.after(ms, () => {
      if (this.isGone) return;
      this.handle(() => {
        this.world.hasPromises = true;
        event();
      });
    });
  }
}
