import path from 'node:path';
import { JuteWriter } from '@/lib/jute/writer';
import { adler32 } from './adler32';
import type { SnapshotCursor } from './contract';
import { systemDisk, whenDone, writeWhole, type Disk, type DiskFile } from './disk';
import { diskError, StorageError } from './errors';
import { snapshotFileName, unfinishedSnapshotName, type SnapshotCompression } from './files';
import { compressorFor, type Compressor } from './snapshot-compression';
import { digestVersion, endMark, snapshotHeader } from './snapshot-format';
import { writePreamble } from '@/lib/protocol/snapshot';

/**
 * Writes a snapshot while the server goes on: nodes are taken from the cursor in short slices, and
 * between slices the event loop serves whoever waits. Nodes may therefore show later transactions ("fuzzy", as
 * Apache's); replay from the file's zxid on makes them whole.
 *
 * Apache writes straight to the final name and does not sync. Here the file appears under its name only when it is
 * complete and on disk, so that a crash never leaves half a snapshot for the next start to reject.
 */

/**
 * How long the server stands still for the snapshot at a time. A write waits for up to three slices, so they are short. Between
 * these limits a slice is as long as the server's other work was, so that a busy server still finishes.
 */
const sliceMsMin = 0.4;
const sliceMsMax = 2;
const nodesPerCall = 64;
const sliceBytesMax = 512 << 10;
/**
 * Dirty pages are pushed out as the file grows, and the disk is left to the log for a moment after each push: one sync at
 * the end would hold up the log's for long. Measured on this project's machine, single log writes beside a snapshot, p95:
 * 4.6 ms pushing every 8 MiB, 2.0 ms every 1 MiB, and as without a snapshot (1.8 ms) with a pause between.
 */
const syncEveryBytes = 1 << 20;
const pauseAfterSyncMs = 5;

/** Where bytes go: checksummed here, compressed or not on the way to the file. */
class SnapshotSinkFile {
  /** How long the last write took, with all that the server did meanwhile. */
  awayMs = 0;
  private adler = 1;
  private position = 0;
  private sinceSync = 0;
  private readonly compressor: Compressor | null;

  constructor(
    readonly disk: Disk,
    private readonly file: DiskFile,
    compression: SnapshotCompression,
    private readonly isUrgent: boolean,
  ) {
    this.compressor = compressorFor(compression);
  }

  /** Sends what `writer` holds, and empties it. */
  async flush(writer: JuteWriter): Promise<void> {
    const bytes = writer.view();
    this.adler = adler32(bytes, 0, bytes.length, this.adler);
    if (this.compressor === null) await this.writeAll(bytes);
    else for (const chunk of await this.compressor.add(bytes)) await this.writeAll(chunk);
    writer.reset();
  }

  /** The checksum of everything so far, as a seal; later bytes, the seal included, count on. */
  async seal(writer: JuteWriter): Promise<void> {
    await this.flush(writer);
    writer.int(0);
    writer.int(this.adler);
    writer.raw(endMark);
    await this.flush(writer);
  }

  private async writeAll(bytes: Buffer): Promise<void> {
    const beganMs = this.disk.nowMs();
    await whenDone((done) => writeWhole(this.file, bytes, this.position, done));
    this.awayMs = this.disk.nowMs() - beganMs;
    this.position += bytes.length;
    this.sinceSync += bytes.length;
    if (this.sinceSync < syncEveryBytes) return;
    this.sinceSync = 0;
    await whenDone((done) => this.file.sync(done));
    if (!this.isUrgent) await new Promise<void>((resolve) => this.disk.after(pauseAfterSyncMs, resolve));
  }

  async finish(): Promise<void> {
    if (this.compressor !== null) for (const chunk of await this.compressor.end()) await this.writeAll(chunk);
    await whenDone((done) => this.file.sync(done));
  }
}

export interface SnapshotWriteOptions {
  readonly disk?: Disk;
  readonly snapDir: string;
  readonly compression: SnapshotCompression;
  /** Whether the digest trailer is written (digest.enabled). */
  readonly hasDigest: boolean;
  /** Asked between slices: true gives the snapshot up. */
  readonly isCancelled?: () => boolean;
  /** Nobody else needs the disk: no pauses. */
  readonly isUrgent?: boolean;
  /** Called when everything is on disk, right before the file gets its name. */
  readonly beforeNaming?: () => void;
}

/** The snapshot was given up because the state it is taken of goes away. */
export class SnapshotCancelled extends Error {}

/** Writes the whole snapshot and returns its path; throws a StorageError for a failing disk, leaving nothing behind. */
export async function writeSnapshot(cursor: SnapshotCursor, options: SnapshotWriteOptions): Promise<string> {
  const { snapDir, compression, disk = systemDisk } = options;
  const unfinished = path.join(snapDir, unfinishedSnapshotName(cursor.zxid));
  const final = path.join(snapDir, snapshotFileName(cursor.zxid, compression));
  try {
    const file = disk.open(unfinished, 'replace');
    try {
      await writeContents(
        cursor,
        options,
        new SnapshotSinkFile(disk, file, compression, options.isUrgent ?? false),
      );
    } finally {
      await whenDone((done) => file.close(done));
    }
    options.beforeNaming?.();
    await disk.rename(unfinished, final);
    await whenDone((done) => disk.syncFolder(snapDir, done));
    return final;
  } catch (error) {
    try {
      disk.remove(unfinished);
    } catch {
      // What made the writing fail may forbid this too, and is what to tell; the next start removes the rest.
    }
    if (error instanceof SnapshotCancelled || error instanceof StorageError) throw error;
    throw diskError('Writing the snapshot', final, error);
  }
}

async function writeContents(
  cursor: SnapshotCursor,
  options: SnapshotWriteOptions,
  file: SnapshotSinkFile,
): Promise<void> {
  const writer = new JuteWriter();
  writer.raw(snapshotHeader());
  writePreamble(writer, cursor);
  await file.flush(writer);
  for (let more = true; more;) {
    if (options.isCancelled?.()) throw new SnapshotCancelled();
    const sliceMs = options.isUrgent ? sliceMsMax : Math.min(Math.max(file.awayMs, sliceMsMin), sliceMsMax);
    const stopMs = file.disk.nowMs() + sliceMs;
    do more = cursor.writeNodes(writer, nodesPerCall);
    while (more && writer.size < sliceBytesMax && file.disk.nowMs() < stopMs);
    await file.flush(writer);
  }
  writer.raw(endMark);
  await file.seal(writer);
  if (options.isCancelled?.()) throw new SnapshotCancelled();
  if (options.hasDigest) {
    const { zxid, treeDigest } = cursor.digest();
    writer.long(zxid);
    writer.int(digestVersion);
    writer.long(treeDigest);
    await file.seal(writer);
    writer.long(zxid);
    await file.seal(writer);
  }
  await file.finish();
}
