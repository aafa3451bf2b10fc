import { zxidNone } from '@/lib/protocol/zxid';
import type { LoggedTxn, LogRequest } from '@/server/zab/contract';
import type { Replayable, Snapshotable } from './contract';
import { isMissing, systemDisk, type Disk } from './disk';
import { EpochFiles } from './epochs';
import { StorageError } from './errors';
import { removeUnfinished, snapshotsOn, type Folders, type SnapshotCompression } from './files';
import { FolderSizes } from './folder-sizes';
import { lockFolder, type FolderLock } from './lock';
import { LogWriter, type LogWriterOptions } from './log-writer';
import { readLoggedTxns } from './logged-txns';
import { openFolders } from './open-folders';
import { Purger, type PurgeEvents } from './purger';
import { recover, type Recovered, type RecoveryOptions } from './recovery';
import { SaveQueue } from './save-queue';
import { SmallFiles } from './small-files';
import { SnapshotTrigger } from './snapshot-trigger';
import { SnapshotCancelled, writeSnapshot } from './snapshot-writer';
import { dropAfter, truncateAfter } from './truncation';
import { VoterFile } from './voter-file';
import { DiskWatch, hangCheckEveryMs, type HangingCall } from './watched-disk';

export interface StorageSettings {
  readonly dataDir: string;
  readonly dataLogDir: string;
  readonly dataDirAutocreate: boolean;
  readonly snapshotTrustEmpty: boolean;
  readonly dbAutocreate: boolean;
  /** Null for a standalone server. */
  readonly ensemble: object | null;
  readonly forceSync: boolean;
  readonly preAllocSizeBytes: number;
  readonly txnLogSizeLimitBytes: number;
  readonly fsyncWarningThresholdMs: number;
  readonly snapCount: number;
  readonly snapSizeLimitBytes: number;
  readonly snapshotCompression: SnapshotCompression;
  readonly digestEnabled: boolean;
  readonly autopurgeSnapRetainCount: number;
  readonly autopurgePurgeIntervalHours: number;
}

export interface StorageEvents {
  warn(sentence: string): void;
  /** Called after each group commit. `durationMs` is mntr's fsynctime. */
  readonly onCommit: LogWriterOptions['onCommit'];
  readonly diskDelayMs?: LogWriterOptions['delayMs'];
  readonly crcHelper?: RecoveryOptions['crcHelper'];
  /** A commit took longer than fsync.warningthresholdms. */
  onSlowCommit(): void;
  /** Gets the warning about such a commit, in place of `warn`. */
  readonly warnOfSlowCommit?: (sentence: string, durationMs: number) => void;
  /** Gets the calls that have not returned for several seconds. */
  readonly onHang?: (call: HangingCall) => void;
  onSnapshot(snapshot: { readonly path: string; readonly durationMs: number }): void;
  /** A snapshot could not be written. As with a log error, the server must stop (Apache exits with 10). */
  onSnapshotFailure(error: Error): void;
  readonly onPurge?: PurgeEvents;
}

export interface NewestSnapshot {
  readonly path: string;
  readonly zxid: bigint;
  readonly bytes: number;
  /** By the wall clock. */
  readonly writtenMs: number;
}

/**
 * One server's storage: the folders and their locks, recovery, the log, snapshots and purging. `open` locks the
 * folders, and `recover` must be called before the log is used. `close` makes everything durable and releases the
 * locks.
 */
export class Storage {
  readonly log: LogWriter;
  readonly saves = new SaveQueue((error) => this.log.fail(error));
  readonly sizes: FolderSizes;
  readonly purger: Purger;
  /** Null if there is none. */
  newestSnapshot: NewestSnapshot | null = null;
  private readonly smallFiles: SmallFiles;
  private readonly trigger: SnapshotTrigger;
  private state: (Snapshotable & Replayable) | null = null;
  private snapshotting: Promise<void> | null = null;
  private isCancelled = false;
  /** The last zxid that was on disk before the log writer wrote anything. */
  private baseZxid = 0n;
  /** The logs have every transaction from this zxid on. Before it, a snapshot from a leader may hide a gap. */
  private logFrom = 0n;
  /** The snapshot that was last loaded or written. Purges keep it, and do nothing on a member without data. */
  private readableSnapshot: bigint | null = null;
  private isClosing = false;
  private hangTimer: NodeJS.Timeout | undefined;

  /** The folders must exist and be unused by others. On the real disk, `open` ensures both. */
  constructor(
    private readonly settings: StorageSettings,
    private readonly events: StorageEvents,
    private readonly folders: Folders,
    private readonly locks: readonly FolderLock[],
    random: () => number,
    private readonly disk: Disk,
  ) {
    this.sizes = new FolderSizes(disk, folders);
    const readable = async (): Promise<bigint | null> => this.readableSnapshot;
    this.purger = new Purger(disk, folders, settings.autopurgeSnapRetainCount, events, readable);
    this.smallFiles = new SmallFiles(disk, folders.snapDir, this.saves);
    this.trigger = new SnapshotTrigger(settings.snapCount, settings.snapSizeLimitBytes, random);
    this.log = new LogWriter(
      {
        logDir: folders.logDir,
        forceSync: settings.forceSync,
        preAllocBytes: settings.preAllocSizeBytes,
        fileBytesMax: settings.txnLogSizeLimitBytes,
        onCommit: (commit) => this.committed(commit),
        delayMs: events.diskDelayMs,
        saves: this.saves,
      },
      disk,
    );
  }

  /** Creates or checks the folders and locks them, or throws a StorageError. `random` returns a number in [0, 1). */
  static open(settings: StorageSettings, events: StorageEvents, random: () => number = Math.random): Storage {
    const folders = openFolders(settings.dataDir, settings.dataLogDir, settings.dataDirAutocreate);
    const locks = [lockFolder(folders.snapDir, events.warn)];
    try {
      if (folders.logDir !== folders.snapDir) locks.push(lockFolder(folders.logDir, events.warn));
      const { onHang } = events;
      if (onHang === undefined) return new Storage(settings, events, folders, locks, random, systemDisk);
      const watch = new DiskWatch(systemDisk);
      const storage = new Storage(settings, events, folders, locks, random, watch.disk);
      storage.hangTimer = setInterval(() => watch.check().forEach(onHang), hangCheckEveryMs).unref();
      return storage;
    } catch (error) {
      for (const lock of locks) lock.release();
      throw error;
    }
  }

  /** Restores `state`. Writes the first snapshot of an empty folder, without which its logs could not be recovered. */
  async recover(state: Snapshotable & Replayable): Promise<Recovered> {
    await removeUnfinished(this.disk, this.folders.snapDir);
    const recovered = await recover(state, this.recovery());
    this.state = state;
    this.baseZxid = recovered.zxid;
    this.logFrom = recovered.snapshotZxid ?? 0n;
    this.readableSnapshot = recovered.snapshotZxid;
    this.trigger.add(recovered.txnCount, 0);
    if (recovered.snapshotZxid === null && recovered.zxid !== zxidNone) await this.write(state);
    else await this.findNewestSnapshot();
    this.purger.schedule(this.settings.autopurgePurgeIntervalHours);
    return recovered;
  }

  private committed(commit: Parameters<LogWriterOptions['onCommit']>[0]): void {
    this.events.onCommit(commit);
    if (commit.durationMs > this.settings.fsyncWarningThresholdMs) {
      const { warn, warnOfSlowCommit = (sentence: string): void => warn(sentence) } = this.events;
      warnOfSlowCommit(
        `Writing and syncing ${commit.entries} transactions to ${this.folders.logDir} took ${Math.round(commit.durationMs)} ms, above fsync.warningthresholdms of ${this.settings.fsyncWarningThresholdMs}; every write waits for this disk.`,
        commit.durationMs,
      );
      this.events.onSlowCommit();
    }
    this.trigger.add(commit.entries, commit.bytes);
    // Wait for the end of this turn, so that the synced transactions are applied before the snapshot's zxid is read.
    if (!this.trigger.isDue || this.snapshotting !== null) return;
    this.isCancelled = false;
    this.disk.after(0, () => void (this.isCancelled || this.beginSnapshot()));
  }

  /** Starts a snapshot unless one is being written. Resolves when that snapshot is on disk or has failed. */
  beginSnapshot(): Promise<void> {
    if (this.snapshotting !== null) return this.snapshotting;
    if (this.state === null || this.isClosing) return Promise.resolve();
    this.log.roll();
    this.snapshotting = this.write(this.state)
      .catch((error: unknown) => {
        if (!(error instanceof SnapshotCancelled)) this.events.onSnapshotFailure(error as Error);
      })
      .finally(() => {
        this.snapshotting = null;
      });
    return this.snapshotting;
  }

  private async write(state: Snapshotable): Promise<void> {
    const startedMs = this.disk.nowMs();
    this.trigger.reset();
    this.isCancelled = false;
    const cursor = state.beginSnapshot();
    const path = await writeSnapshot(cursor, {
      snapDir: this.folders.snapDir,
      disk: this.disk,
      compression: this.settings.snapshotCompression,
      hasDigest: this.settings.digestEnabled,
      isCancelled: () => this.isCancelled,
      beforeNaming: () => this.saves.idle(),
    });
    this.readableSnapshot = cursor.zxid;
    await this.findNewestSnapshot();
    this.events.onSnapshot({ path, durationMs: this.disk.nowMs() - startedMs });
  }

  private async findNewestSnapshot(): Promise<void> {
    const newest = (await snapshotsOn(this.disk, this.folders.snapDir)).at(-1);
    const found = newest && (await this.disk.stat(newest.path));
    this.newestSnapshot = found
      ? { path: newest.path, zxid: newest.zxid, bytes: found.size, writtenMs: found.mtimeMs }
      : null;
  }

  /** Opens an ensemble member's epoch files. Call this after `recover`. */
  async epochs(): Promise<EpochFiles> {
    const epochs = await EpochFiles.open(this.smallFiles, this.baseZxid);
    await this.saves.idle();
    return epochs;
  }

  voters(): Promise<VoterFile> {
    return VoterFile.open(this.smallFiles);
  }

  /** Cancels the current or due snapshot, because the state is about to be changed by something other than transactions. */
  async stopSnapshot(): Promise<void> {
    this.isCancelled = true;
    await this.snapshotting;
  }

  /** Runs a change of the history while nothing else changes a file. */
  private async rewrite<Result>(change: () => Promise<Result>): Promise<Result> {
    await this.stopSnapshot();
    await this.log.closeFile();
    await this.saves.idle();
    return this.purger.hold(async () => {
      const result = await change();
      await this.findNewestSnapshot();
      return result;
    });
  }

  /**
   * Truncates the history on disk to `zxid`. Returns the new last zxid, which is lower if the disk cannot go back to
   * exactly `zxid`. The log must be idle. The state is reloaded from disk if `reload` is set, or if more was removed
   * than requested.
   */
  truncate(zxid: bigint, reload: boolean): Promise<bigint> {
    return this.rewrite(() => this.cut(zxid, reload));
  }

  private async cut(zxid: bigint, reload: boolean): Promise<bigint> {
    // A member without usable data has lost its leader during a SNAP. Any files that it has stay for a recovery.
    if (zxid === zxidNone) {
      this.state?.beginRestore().finish(zxidNone);
      this.restartAt(zxidNone);
      return zxidNone;
    }
    const reached = await truncateAfter(this.folders, zxid, this.disk);
    this.restartAt(reached);
    if (this.readableSnapshot !== null && this.readableSnapshot > reached) this.readableSnapshot = null;
    const { state } = this;
    if ((!reload && reached === zxid) || state === null) return reached;
    const recovered = await recover(state, this.recovery());
    this.readableSnapshot = recovered.snapshotZxid;
    if (recovered.zxid !== zxidNone) return reached;
    this.restartAt(zxidNone);
    return zxidNone;
  }

  /**
   * Persists the in-memory state that was received from a leader (SNAP). It writes the snapshot under a temporary name,
   * removes everything later, and then renames the snapshot. So a crash leaves either the old history or the new one.
   * A recorder keeps the old history, so it passes `moveOldFiles`.
   */
  async installSnapshot(moveOldFiles?: () => Promise<void>): Promise<void> {
    const startedMs = this.disk.nowMs();
    const path = await this.rewrite(() => this.install(moveOldFiles));
    this.events.onSnapshot({ path, durationMs: this.disk.nowMs() - startedMs });
  }

  private async install(moveOldFiles?: () => Promise<void>): Promise<string> {
    const { state, settings, folders } = this;
    const cursor = state!.beginSnapshot();
    const path = await writeSnapshot(cursor, {
      snapDir: folders.snapDir,
      disk: this.disk,
      compression: settings.snapshotCompression,
      hasDigest: settings.digestEnabled,
      isUrgent: true,
      beforeNaming: moveOldFiles ?? (async () => void (await dropAfter(folders, cursor.zxid, this.disk))),
    });
    this.logFrom = cursor.zxid;
    this.readableSnapshot = cursor.zxid;
    this.restartAt(cursor.zxid);
    this.trigger.reset();
    return path;
  }

  private restartAt(zxid: bigint): void {
    this.baseZxid = zxid;
    this.log.lastSynced = -1n;
  }

  /** Returns null if the log files cannot provide the range. The learner then gets a snapshot. */
  async readLog(request: LogRequest): Promise<Iterable<LoggedTxn> | null> {
    const { lastSynced } = this.log;
    // The local disk may lag behind what a quorum has committed.
    const synced = lastSynced < 0n ? this.baseZxid : lastSynced;
    if (request.after < this.logFrom || request.upTo > synced) return null;
    try {
      return await readLoggedTxns(this.disk, this.folders.logDir, request);
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      // A purge may have removed a file meanwhile.
      if (!isMissing(error.cause)) this.events.warn(error.message);
      return null;
    }
  }

  private recovery(): RecoveryOptions {
    return {
      ...this.folders,
      disk: this.disk,
      crcHelper: this.settings.digestEnabled ? this.events.crcHelper : undefined,
      trustEmpty: this.settings.snapshotTrustEmpty,
      autocreate: this.settings.dbAutocreate,
      isMember: this.settings.ensemble !== null,
      warn: this.events.warn,
    };
  }

  /** Waits for all writes, then releases the locks. */
  async close(): Promise<void> {
    this.isClosing = true;
    await this.purger.close();
    await this.snapshotting;
    await this.log.close();
    // `onFailure` has reported an error.
    await this.saves.idle().catch(() => {});
    this.unlock();
  }

  /** For a start that fails and cannot wait for `close`. Once the log was used, a write may still be under way. */
  abandon(): void {
    if (this.log.lastSynced >= 0n || this.log.pending > 0 || this.snapshotting !== null) return;
    try {
      this.unlock();
    } catch {
      // The caller reports the first error, and the next start takes the lock over.
    }
  }

  private unlock(): void {
    clearInterval(this.hangTimer);
    for (const lock of this.locks) lock.release();
  }
}
