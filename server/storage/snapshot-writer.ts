import path from 'node:path';
import { JuteWriter } from '@/lib/jute/writer';
import { adler32 } from './adler32';
import type { SnapshotCursor } from './contract';
import { systemDisk, whenDone, withFile, writeWhole, type Disk, type DiskFile } from './disk';
import { diskError, StorageError } from './errors';
import { snapshotFileName, unfinishedSnapshotName, type SnapshotCompression } from './files';
import { compressorFor, type Compressor } from './snapshot-compression';
import { digestVersion, endMark, snapshotHeader } from './snapshot-format';
import { writePreamble } from '@/lib/protocol/snapshot';

/**
 * Writes a snapshot while the server keeps running. Nodes are read from the cursor in short slices, and the event loop
 * serves requests in between. So nodes may reflect later transactions (a fuzzy snapshot, as in Apache), and replay from
 * the file's zxid makes the state consistent.
 *
 * Apache writes directly to the final name and does not sync. Here the file gets its name only when it is complete and
 * on disk, so a crash never leaves a partial snapshot for the next start to reject.
 */

/**
 * The limits on how long one slice blocks the server. A write waits for up to three slices, so they are short. Within
 * these limits a slice lasts as long as the server's other work did, so a busy server still finishes its snapshot.
 */
const sliceMsMin = 0.4;
const sliceMsMax = 2;
const nodesPerCall = 64;
const sliceBytesMax = 512 << 10;
/**
 * The file is synced as it grows, with a short pause after each sync, because one sync at the end would stall the log's
 * syncs. Measured p95 of single log writes during a snapshot: 4.6 ms when syncing every 8 MiB, 2.0 ms every 1 MiB, and
 * 1.8 ms (the same as without a snapshot) with the pause.
 */
const syncEveryBytes = 1 << 20;
const pauseAfterSyncMs = 5;

class SnapshotSinkFile {
  /** The duration of the last write, including everything that the server did meanwhile. */
  lastWriteMs = 0;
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

  /** Writes the content of `writer`, and empties it. */
  async flush(writer: JuteWriter): Promise<void> {
    const bytes = writer.view();
    this.adler = adler32(bytes, 0, bytes.length, this.adler);
    if (this.compressor === null) await this.writeAll(bytes);
    else for (const chunk of await this.compressor.add(bytes)) await this.writeAll(chunk);
    writer.reset();
  }

  /** Writes a seal with the checksum so far. The checksum then continues, and includes the seal. */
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
    this.lastWriteMs = this.disk.nowMs() - beganMs;
    this.position += bytes.length;
    this.sinceSync += bytes.length;
    if (this.isUrgent || this.sinceSync < syncEveryBytes) return;
    this.sinceSync = 0;
    await whenDone((done) => this.file.sync(done));
    await new Promise<void>((resolve) => this.disk.after(pauseAfterSyncMs, resolve));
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
  /** Checked between slices. True cancels the snapshot. */
  readonly isCancelled?: () => boolean;
  /** Nothing else needs the disk, so there are no pauses, and only one sync. */
  readonly isUrgent?: boolean;
  /** Called when everything is on disk, just before the file is renamed. */
  readonly beforeNaming?: () => Promise<void>;
}

/** The snapshot was cancelled because its state is being replaced. */
export class SnapshotCancelled extends Error {}

/** Writes the snapshot and returns its path. On a disk error, removes the partial file and throws a StorageError. */
export async function writeSnapshot(cursor: SnapshotCursor, options: SnapshotWriteOptions): Promise<string> {
  const { snapDir, compression, disk = systemDisk } = options;
  const unfinished = path.join(snapDir, unfinishedSnapshotName(cursor.zxid));
  const final = path.join(snapDir, snapshotFileName(cursor.zxid, compression));
  // The sessions and ACLs are those of the cursor's zxid, so they are read before anything is awaited.
  const writer = new JuteWriter();
  writer.raw(snapshotHeader());
  writePreamble(writer, cursor);
  try {
    await withFile(disk, unfinished, 'replace', (file) => {
      const sink = new SnapshotSinkFile(disk, file, compression, options.isUrgent ?? false);
      return writeContents(cursor, options, sink, writer);
    });
    await options.beforeNaming?.();
    await disk.rename(unfinished, final);
    await whenDone((done) => disk.syncFolder(snapDir, done));
    return final;
  } catch (error) {
    // Report the original error, which may also make this fail. The next start then removes the file.
    await disk.remove(unfinished).catch(() => {});
    if (error instanceof SnapshotCancelled || error instanceof StorageError) throw error;
    throw diskError('Writing the snapshot', final, error);
  }
}

async function writeContents(
  cursor: SnapshotCursor,
  options: SnapshotWriteOptions,
  file: SnapshotSinkFile,
  writer: JuteWriter,
): Promise<void> {
  await file.flush(writer);
  for (let more = true; more;) {
    if (options.isCancelled?.()) throw new SnapshotCancelled();
    const sliceMs = options.isUrgent
      ? sliceMsMax
      : Math.min(Math.max(file.lastWriteMs, sliceMsMin), sliceMsMax);
    const stopMs = file.disk.nowMs() + sliceMs;
    do more = cursor.writeNodes(writer, nodesPerCall);
    while (more && writer.size < sliceBytesMax && file.disk.nowMs() < stopMs);
    await file.flush(writer);
  }
  writer.raw(endMark);
  await file.seal(writer);
  if (options.isCancelled?.()) throw new SnapshotCancelled();
  const digest = options.hasDigest ? cursor.digest() : null;
  if (digest !== null) {
    const { zxid, treeDigest } = digest;
    writer.long(zxid);
    writer.int(digestVersion);
    writer.long(treeDigest);
    await file.seal(writer);
    writer.long(zxid);
    await file.seal(writer);
  }
  await file.finish();
}
