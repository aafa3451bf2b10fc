import type { PeerStorage } from '@/server/peer/peer-storage';
import type { ZabState, ZabStorage } from '@/server/zab/contract';
import type { History } from '@/server/zab/history';
import { zxidEpoch, zxidNone } from '@/lib/protocol/zxid';
import type { TxnApplier } from './txn-applier';

/**
 * The recorder's storage and tree, as the learner uses them. Where a member would truncate or reload from disk, the
 * recorder gets the whole tree from the leader. It first saves its old tree for the comparison.
 */
export class ReplacedTree implements ZabStorage, ZabState {
  constructor(
    private readonly disk: PeerStorage,
    private readonly applier: TxnApplier,
    private readonly history: History,
    private readonly handle: (event: () => void) => void,
    private readonly failed: (error: Error) => void,
    /** Called if the leader may only be lagging. Returns true if the recorder has disconnected to retry later. */
    private readonly deferSync: () => boolean,
    /** Writes the new tree to disk. Unlike a member, it keeps the files of the old one. */
    private readonly install: () => Promise<void>,
  ) {}

  get log() {
    return this.disk.log;
  }

  get epochs() {
    return this.disk.epochs;
  }

  get snapshotBytes(): number {
    return 0;
  }

  get lastApplied(): bigint {
    return this.applier.lastApplied;
  }

  whenSynced(done: () => void): void {
    this.disk.whenSynced(done);
  }

  whenReplaceable(done: () => void): void {
    this.disk.whenReplaceable(() => {
      this.applier.saveTree().then(
        () => this.handle(done),
        (error: unknown) => this.failed(error as Error),
      );
    });
  }

  /**
   * This is called in three cases:
   * - The leader skipped zxids. Everything it sent is committed, and digests show whether anything is missing.
   * - Apache's leader sends commits before it applies them, and asks to truncate those it has not applied yet.
   * - The leader does not share this history.
   */
  truncate(zxid: bigint, _reload: boolean, done: (reached: bigint) => void): void {
    const { lastLogged } = this.history;
    const isLate = zxid < lastLogged && zxidEpoch(zxid) === zxidEpoch(lastLogged) && this.deferSync();
    const isShared = (isLate || zxid === lastLogged) && this.applier.hasTree;
    if (isShared) for (const { payload } of this.history.uncommitted) this.applier.push(payload);
    setImmediate(() => this.handle(() => done(isShared ? lastLogged : zxidNone)));
  }

  installSnapshot(done: () => void): void {
    const installed = this.applier.install();
    const finish = (): void => {
      installed();
      done();
    };
    this.install().then(
      () => this.handle(finish),
      (error: unknown) => this.failed(error as Error),
    );
  }

  readLog(...call: Parameters<ZabStorage['readLog']>): void {
    this.disk.readLog(...call);
  }

  beginSnapshot() {
    return this.applier.beginSnapshot();
  }

  beginRestore() {
    return this.applier.beginRestore('leader');
  }
}
