import type { Storage } from '@/server/storage/storage';
import type { EpochStore, LoggedTxn, LogRequest, SaveState, ZabStorage } from '@/server/zab/contract';

/** Adapts a member's storage to server/zab. Each completion is delivered as a separate event. */
export class PeerStorage implements ZabStorage, SaveState {
  constructor(
    private readonly storage: Storage,
    readonly epochs: EpochStore,
    private readonly handle: (event: () => void) => void,
    /** A disk error stops the member. */
    private readonly failed: (error: Error) => void,
  ) {}

  get log() {
    return this.storage.log;
  }

  get snapshotBytes(): number {
    return this.storage.newestSnapshot?.bytes ?? 0;
  }

  get isSaving(): boolean {
    return this.storage.saves.isBusy;
  }

  whenSaved(done: () => void): void {
    this.after(this.storage.saves.idle(), done);
  }

  whenSynced(done: () => void): void {
    this.storage.log.whenSynced(() => this.handle(done));
  }

  whenReplaceable(done: () => void): void {
    this.storage.log.whenSynced(() => this.after(this.storage.stopSnapshot(), done));
  }

  truncate(zxid: bigint, reload: boolean, done: (reached: bigint) => void): void {
    this.after(this.storage.truncate(zxid, reload), done);
  }

  installSnapshot(done: () => void): void {
    this.after(this.storage.installSnapshot(), done);
  }

  beginSnapshot(): void {
    void this.storage.beginSnapshot();
  }

  readLog(request: LogRequest, done: (txns: Iterable<LoggedTxn> | null) => void): void {
    this.after(this.storage.readLog(request), done);
  }

  private after<Result>(work: Promise<Result>, done: (result: Result) => void): void {
    work.then(
      (result) => this.handle(() => done(result)),
      (error: unknown) => this.failed(error as Error),
    );
  }
}
