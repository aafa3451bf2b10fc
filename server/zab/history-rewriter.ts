import { assert } from '@/lib/base/assert';
import type { ZabState, ZabStorage } from './contract';
import type { History } from './history';
import { SnapshotReceiver } from './snapshot-stream';

/**
 * Carries out a TRUNC or SNAP on a learner, which replaces its log, tree and history and takes time on disk. The role
 * may end meanwhile. A truncation or a complete snapshot is then finished, and a partial snapshot is undone by
 * reloading from disk. Until then the member does not report its history (`History.whenSettled`).
 */
export class HistoryRewriter {
  /** Receives the bytes of a SNAP. Null if none is expected. */
  receiver: SnapshotReceiver | null = null;
  snapshotZxid = 0n;
  /** Set while a snapshot is awaited or being received. */
  private endReceiving: (() => void) | null = null;

  constructor(
    private readonly parts: {
      readonly history: History;
      readonly storage: ZabStorage;
      readonly state: ZabState;
      readonly packetBytesMax: number;
    },
  ) {}

  /** Afterwards the history ends at `zxid`, or earlier if the disk cannot go back to exactly that point. */
  truncate(zxid: bigint, done: () => void): void {
    this.cut(zxid, zxid < this.parts.state.lastApplied, done);
  }

  /** Reloads the state from disk. If transactions are missing, the history is reset to zxid −1. */
  reload(done: () => void): void {
    this.cut(this.parts.history.lastLogged, true, done);
  }

  private cut(zxid: bigint, reload: boolean, done: () => void): void {
    const { history, storage } = this.parts;
    const end = history.beginChange();
    storage.whenSynced(() =>
      storage.truncate(zxid, reload, (reached) => {
        history.truncate(reached, reload || reached < zxid);
        end();
        done();
      }),
    );
  }

  /** Calls `done` once the in-memory state may be replaced. `receiver` then reads the snapshot. */
  expectSnapshot(zxid: bigint, done: () => void): void {
    const { history, storage, state, packetBytesMax } = this.parts;
    this.snapshotZxid = zxid;
    this.endReceiving = history.beginChange();
    storage.whenReplaceable(() => {
      if (this.endReceiving !== null)
        this.receiver = new SnapshotReceiver(state.beginRestore(), zxid, packetBytesMax);
      done();
    });
  }

  /** Persists the complete in-memory snapshot before anything later is logged. */
  install(done: () => void): void {
    const { history, storage } = this.parts;
    const end = this.endReceiving;
    assert(end !== null, 'there is no received snapshot to install');
    this.receiver = this.endReceiving = null;
    storage.installSnapshot(() => {
      history.replaced(this.snapshotZxid);
      end();
      done();
    });
  }

  /** Called when the role ends. If part of the leader's snapshot is in memory, reloads the state from disk. */
  abandon(): void {
    const { history, storage } = this.parts;
    const end = this.endReceiving;
    const isTouched = this.receiver !== null;
    this.receiver = this.endReceiving = null;
    if (end === null) return;
    if (!isTouched) return end();
    storage.whenReplaceable(() => {
      this.cut(history.lastLogged, true, () => {});
      end();
    });
  }
}
