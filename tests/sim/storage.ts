import type { JuteWriter } from '@/lib/jute/writer';
import { zxidNone } from '@/lib/protocol/zxid';
import { PeerStorage } from '@/server/peer/peer-storage';
import type { PeerPorts } from '@/server/peer/ports';
import type { Database } from '@/server/processors/database';
import type { Replayable, Snapshotable } from '@/server/storage/contract';
import type { EpochFiles } from '@/server/storage/epochs';
import type { SaveQueue } from '@/server/storage/save-queue';
import { Storage, type StorageEvents, type StorageSettings } from '@/server/storage/storage';
import type { EpochStore, LoggedTxn, VoterStore, ZabStorage } from '@/server/zab/contract';
import { History } from '@/server/zab/history';
import type { Checker } from './checker';
import { SimDisk } from './disk';
import type { Faults } from './faults';
import type { SimMember } from './member';
import { Violation, type World } from './world';

/** The real storage of one process on a simulated disk. This class connects it to the member and checks its guarantees. */
export class SimStorage {
  readonly disk: SimDisk;
  /** Set by `recover`. */
  voters!: VoterStore;
  private epochFiles!: EpochFiles;
  private storage!: Storage;
  private history: History | null = null;
  private recent: LoggedTxn[] = [];
  /** The zxid after which the next transaction is appended. */
  private last = 0n;
  private readonly unsynced: bigint[] = [];

  constructor(
    private readonly world: World,
    private readonly member: SimMember,
    private readonly database: Database,
    private readonly faults: Faults,
    private readonly checker: Checker,
  ) {
    this.disk = new SimDisk(world, member.platter.files, faults, (event) => member.handle(event));
  }

  private settings(): StorageSettings {
    const { random, seed } = this.world;
    return {
      dataDir: '/data',
      dataLogDir: '/logs',
      dataDirAutocreate: true,
      snapshotTrustEmpty: false,
      dbAutocreate: this.member.platter.dbAutocreate,
      ensemble: {},
      forceSync: true,
      preAllocSizeBytes: this.faults.hasRoomyLogs ? 16_384 : random.pick([0, 1024, 16_384]),
      txnLogSizeLimitBytes: random.pick([-1, -1, 300]),
      fsyncWarningThresholdMs: Infinity,
      snapCount: this.faults.snapshotEvery,
      snapSizeLimitBytes: 0,
      snapshotCompression: seed % 10 === 0 ? 'snappy' : 'none',
      digestEnabled: true,
      autopurgeSnapRetainCount: 3,
      autopurgePurgeIntervalHours: 0,
    };
  }

  /** Throws inside an event of the member, which crashes on an injected error and reports any other. */
  private readonly failed = (error: unknown): void =>
    this.disk.after(0, () => {
      throw error;
    });

  private events(): StorageEvents {
    const { world, member, disk } = this;
    return {
      warn: (sentence) => {
        world.log(() => `${member.name} ${sentence}`);
        // This disk never corrupts synced data.
        if (sentence.includes('is damaged')) this.failed(new Violation(`${member.name}: ${sentence}`));
      },
      onCommit: () => {},
      onSlowCommit: () => {},
      onSnapshot: ({ path }) => {
        world.log(() => `${member.name} wrote ${path}`);
        if (world.random.chance(0.3)) disk.after(1, () => void this.storage.purger.run());
      },
      onSnapshotFailure: this.failed,
    };
  }

  private state(): Snapshotable & Replayable {
    const { database, checker, member } = this;
    return {
      beginSnapshot: () => {
        const cursor = database.beginSnapshot();
        const digest = (): ReturnType<typeof cursor.digest> => {
          const stored = cursor.digest();
          if (stored !== null && !checker.fitsDigest(stored.zxid, stored.treeDigest))
            this.disk.after(0, () => database.onDigestMismatch(stored.zxid));
          return stored;
        };
        return { ...cursor, digest, writeNodes: (writer) => cursor.writeNodes(writer, 3) };
      },
      beginRestore: () => {
        this.recent = [];
        return database.beginRestore();
      },
      drift: () => database.drift(),
      replay: (payload) => {
        const before = database.lastApplied;
        database.replay(payload);
        const txn = { zxid: database.lastApplied, payload: Buffer.from(payload) };
        checker.logged(member, txn, before);
        if (this.history === null) this.recent.push(txn);
        else this.history.remember(txn);
      },
    };
  }

  /** Runs the recovery of a server start. */
  recover(done: (history: History) => void): void {
    const { world, member, disk } = this;
    const { platter } = member;
    const random = (): number => world.random.next();
    this.storage = new Storage(this.settings(), this.events(), platter.folders, [], random, disk);
    this.storage.log.onFailure = this.failed;
    this.storage.log.onSynced = (count) => {
      platter.atLeast = this.unsynced.splice(0, count).at(-1) ?? platter.atLeast;
      member.peer?.logSynced(count, member.nowMs);
    };
    world.hasPromises = true;
    this.open().then((zxid) => disk.after(0, () => done(this.recovered(zxid))), this.failed);
  }

  private async open(): Promise<bigint> {
    const { zxid } = await this.storage.recover(this.state());
    this.epochFiles = await this.storage.epochs();
    this.voters = await this.storage.voters();
    return zxid;
  }

  get saves(): SaveQueue {
    return this.storage.saves;
  }

  /** A message to another member may depend on the sender's epochs and config, so they must be on disk. */
  checkSaved(): void {
    const { platter, name, peer } = this.member;
    for (const file of ['acceptedEpoch', 'currentEpoch'] as const)
      if ((platter.durableText(file) ?? '-1') !== String(this.epochFiles[file]))
        this.world.fail(`${name} sends with ${file} ${this.epochFiles[file]}, which is not on its disk`);
    if (peer === null || (peer.config.version === 0n && peer.lastSeen === null)) return;
    const { config, lastSeen } = platter.readConfigs();
    if (config.version !== peer.config.version || lastSeen?.version !== peer.lastSeen?.version)
      this.world.fail(`${name} sends with a config that is not on its disk`);
  }

  private recovered(zxid: bigint): History {
    const { world, member } = this;
    const { atLeast, atMost } = member.platter;
    const found = zxid === zxidNone ? 0n : zxid;
    if (found < atLeast || found > atMost)
      world.fail(
        `${member.name} starts at ${zxid.toString(16)}, outside ${atLeast.toString(16)} to ${atMost.toString(16)}`,
      );
    if (this.disk.readers > 0) world.fail(`${member.name} leaves files open that it has read`);
    this.endsAt(found);
    this.database.recovered();
    this.history = new History(
      this.log(),
      zxid,
      this.faults.hasRoomyLogs ? 3 : world.random.pick([3, 10, 500]),
    );
    for (const txn of this.recent) this.history.remember(txn);
    return this.history;
  }

  /** The storage reports that its history ends here, and a power loss must not change that. */
  private endsAt(zxid: bigint): void {
    const { platter, name } = this.member;
    if (platter.last !== zxid)
      this.world.fail(
        `${name} goes on from ${zxid.toString(16)}, its disk from ${platter.last.toString(16)}`,
      );
    this.last = platter.atLeast = platter.atMost = zxid;
  }

  private log(): ZabStorage['log'] {
    const { log } = this.storage;
    let writer: JuteWriter;
    let start = 0;
    return {
      begin: () => {
        writer = log.begin();
        start = writer.size;
        return writer;
      },
      end: (zxid) => {
        const payload = Buffer.from(writer.view().subarray(start));
        this.checker.logged(this.member, { zxid, payload }, this.last);
        this.last = this.member.platter.atMost = zxid;
        this.unsynced.push(zxid);
        log.end(zxid);
      },
      get pending() {
        return log.pending;
      },
    };
  }

  private epochs(): EpochStore {
    const { storage, member, world, epochFiles: files } = this;
    return {
      get acceptedEpoch() {
        return files.acceptedEpoch;
      },
      get currentEpoch() {
        return files.currentEpoch;
      },
      setAcceptedEpoch: (epoch) => {
        files.setAcceptedEpoch(epoch);
        storage.saves.add(async () => this.checker.accepted(member, epoch));
      },
      setCurrentEpoch: (epoch) => {
        // The data that belongs to the epoch (the leader's history, or a vote's) must be on disk before the epoch is.
        const { pending } = storage.log;
        if (pending > 0)
          world.fail(`currentEpoch ${epoch} is set with ${pending} transactions on their way to the disk`);
        files.setCurrentEpoch(epoch);
      },
    };
  }

  /** Call it after `recover`. */
  forPeer(): PeerPorts['storage'] {
    const { world, disk, database, faults } = this;
    const { platter } = this.member;
    const real = new PeerStorage(this.storage, this.epochs(), (event) => disk.after(0, event), this.failed);
    /** Until the change is done, a start may find any earlier history. */
    const changeTo = (zxid: bigint): void => {
      world.hasPromises = true;
      if (zxid < platter.atLeast) platter.atLeast = 0n;
      if (zxid > platter.atMost) platter.atMost = zxid;
    };
    return {
      log: this.log(),
      epochs: real.epochs,
      get snapshotBytes() {
        // Pretends that the tree is larger, so that leaders also sync from their log files.
        return real.snapshotBytes * (world.seed % 2 === 0 || faults.hasRoomyLogs ? 100 : 1);
      },
      beginSnapshot: () => {
        world.hasPromises = true;
        real.beginSnapshot();
      },
      whenSynced: (done) => real.whenSynced(done),
      whenReplaceable: (done) => real.whenReplaceable(done),
      get isSaving() {
        return real.isSaving;
      },
      whenSaved: (done) => {
        world.hasPromises = true;
        real.whenSaved(done);
      },
      readLog: (request, done) => {
        world.hasPromises = true;
        real.readLog(request, done);
      },
      truncate: (zxid, reload, done) => {
        changeTo(zxid);
        real.truncate(zxid, reload, (reached) => {
          this.endsAt(reached === zxidNone ? 0n : reached);
          done(reached);
        });
      },
      installSnapshot: (done) => {
        const zxid = database.lastApplied;
        changeTo(zxid);
        real.installSnapshot(() => {
          this.endsAt(zxid);
          done();
        });
      },
    };
  }

  /** The process dies. Usually the power fails too; otherwise the page cache survives. */
  die(): void {
    const { world, member } = this;
    this.disk.die();
    if (world.random.chance(0.3)) return;
    world.log(() => `${member.name} loses power`);
    member.platter.files.losePower();
  }
}
