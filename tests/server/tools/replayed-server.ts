import fs from 'node:fs';
import path from 'node:path';
import { logsAmong, snapshotsAmong } from '@/server/storage/files';
import { logHeader } from '@/server/storage/log-format';
import type { MemberFolder } from '../source/histories';

/** Writes a finished history again, in arbitrary pieces, as a server that takes snapshots and purges. */

const retainCount = 3;
const preAllocBytes = 4_096;

export class ReplayedServer {
  /** The last transaction that is completely in a log. */
  acknowledged = 0n;
  readonly folder: string;
  private readonly work: Generator<void>;
  private snapshotting: Generator<void> | null = null;

  constructor(
    private readonly history: MemberFolder,
    readonly dataDir: string,
    private seed: number,
  ) {
    this.folder = path.join(dataDir, 'version-2');
    fs.mkdirSync(this.folder, { recursive: true });
    this.work = this.writeLogs();
  }

  random(below: number): number {
    this.seed = (Math.imul(this.seed, 1_103_515_245) + 12_345) >>> 0;
    return (this.seed >>> 8) % below;
  }

  /** Makes one change to the folder. Returns false at the end of the history. */
  step(): boolean {
    if (this.snapshotting === null || this.random(2) === 0) return this.work.next().done !== true;
    if (this.snapshotting.next().done === true) this.snapshotting = null;
    return true;
  }

  private own(file: string): string {
    return path.join(this.folder, path.basename(file));
  }

  private *inPieces(file: string, from: number, to: number, pieceMax: number): Generator<void> {
    const bytes = fs.readFileSync(file);
    for (let at = from; at < Math.min(to, bytes.length);) {
      const fd = fs.openSync(this.own(file), 'r+');
      at += fs.writeSync(fd, bytes, at, Math.min(1 + this.random(pieceMax), to - at, bytes.length - at), at);
      fs.closeSync(fd);
      if (at < Math.min(to, bytes.length)) yield;
    }
  }

  private *writeLogs(): Generator<void> {
    const { steps, folder } = this.history;
    const snapshots = snapshotsAmong(folder, fs.readdirSync(folder));
    yield* this.writeSnapshot(snapshots.shift()!.path);
    for (const [index, { zxid, log, offset }] of steps.entries()) {
      const isFirst = offset === logHeader().length;
      const end = steps[index + 1]?.log === log ? steps[index + 1]!.offset : Infinity;
      if (isFirst) yield fs.writeFileSync(this.own(log), '');
      if (this.random(4) === 0)
        yield fs.truncateSync(this.own(log), fs.statSync(this.own(log)).size + preAllocBytes);
      yield* this.inPieces(log, isFirst ? 0 : offset, end, 120);
      this.acknowledged = zxid;
      yield;
      if (snapshots[0]?.zxid !== zxid) continue;
      while (this.snapshotting !== null) yield;
      this.snapshotting = this.writeSnapshot(snapshots.shift()!.path);
    }
  }

  private *writeSnapshot(file: string): Generator<void> {
    yield fs.writeFileSync(this.own(file), '');
    yield* this.inPieces(file, 0, Infinity, 1_500);
    const names = fs.readdirSync(this.folder);
    const snapshots = snapshotsAmong(this.folder, names);
    const oldest = snapshots.at(-retainCount)?.zxid ?? 0n;
    const logs = logsAmong(this.folder, names).filter(({ zxid }) => zxid <= oldest);
    for (const old of [...logs.slice(0, -1), ...snapshots.slice(0, -retainCount)]) yield fs.rmSync(old.path);
  }
}
