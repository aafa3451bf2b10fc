import type { HostPort } from '@/server/quorum/contract';
import type { Dialling, QuorumNetwork } from '@/server/peer/ports';
import type {
  EpochStore,
  LearnerHost,
  LinkHandler,
  PeerLink,
  ZabState,
  ZabStorage,
} from '@/server/zab/contract';
import { startingAfter } from '@/server/transport/transport';
import type { History } from '@/server/zab/history';
import { Learner } from '@/server/zab/learner';
import type { ZabSettings } from '@/server/zab/options';
import { LeaderLag, type WriteProgress } from './lag';

/**
 * The recorder's connection to a leader, as an observer that serves no clients. It announces no config or epoch of its
 * own, because a leader that is not established yet would adopt the highest epoch that it receives.
 */

/** An in-memory epoch store that lasts for one connection. */
export function noEpochs(): EpochStore {
  const epochs = { acceptedEpoch: 0, currentEpoch: 0 };
  return {
    get acceptedEpoch() {
      return epochs.acceptedEpoch;
    },
    get currentEpoch() {
      return epochs.currentEpoch;
    },
    setAcceptedEpoch: (epoch) => void (epochs.acceptedEpoch = epoch),
    setCurrentEpoch: (epoch) => void (epochs.currentEpoch = epoch),
  };
}

export interface FollowedParts {
  readonly serverId: number;
  readonly settings: ZabSettings;
  readonly network: QuorumNetwork;
  readonly history: History;
  readonly storage: ZabStorage;
  readonly state: ZabState;
  readonly warn: (sentence: string) => void;
}

export interface FollowedEvents {
  /** A leader has sent its epoch. It begins the sync unless the connection is closed now. */
  offered(epoch: number): void;
  snapshotBegins(): void;
  /** Bytes arrived. Transactions of the last `unconfirmedMs` may still be in transit. */
  onData(unconfirmedMs: number): void;
  committed(payload: Buffer): void;
  /** The recorder has received everything that the leader had. */
  caughtUp(syncBytes: number): void;
  /** The leader's queue for this connection is too long. */
  tooSlow(reason: string): void;
  ended(reason: string): void;
}

type Confirmed = (lastCommitted: bigint) => void;

const dialMs = 5_000;
/** A leader sends its epoch as soon as a quorum has connected. A port forwarder without a target may never reply. */
const offerMs = 15_000;
const noSessions: readonly (readonly [bigint, number])[] = [];
/** A probe asks whether a session is valid. No session has this id, so the leader changes nothing. */
const probeSession = 0n;

export class FollowedLeader implements LearnerHost {
  private learner: Learner | null = null;
  private lag: LeaderLag | null = null;
  private dialling: Dialling;
  /** The address of this connection, and the addresses already tried. */
  private address: HostPort | null = null;
  private readonly tried = new Set<HostPort>();
  private isOffered = false;
  private hasSnapshotBegun = false;
  private isInSync = false;
  private lastCommitted = 0n;
  /** The callers of `confirm`: those whose probe is not sent yet, and those of each unanswered probe. */
  private unprobed: Confirmed[] = [];
  private readonly probed: Confirmed[][] = [];

  constructor(
    private readonly parts: FollowedParts,
    private readonly addresses: readonly HostPort[],
    private readonly events: FollowedEvents,
  ) {
    this.dialling = this.dial(addresses);
  }

  private dial(addresses: readonly HostPort[]): Dialling {
    return this.parts.network.dial(
      addresses,
      dialMs,
      (link, nowMs, address) => this.connected(link, nowMs, address),
      (reason) => this.events.ended(`the leader cannot be reached: ${reason}`),
    );
  }

  private connected(link: PeerLink, nowMs: number, address: HostPort): LinkHandler {
    const { serverId, settings, history, storage, state, warn } = this.parts;
    const fixed = { isObserver: true, configVersion: 0n, host: this, nowMs };
    const learner = new Learner({ serverId, settings, history, storage, state, warn, ...fixed }, link);
    const lag = new LeaderLag(nowMs);
    this.learner = learner;
    this.lag = lag;
    this.address = address;
    return {
      bytes: (chunk, atMs) => {
        lag.onData(chunk.length, atMs);
        learner.bytes(chunk, atMs);
        if (learner.syncMode === 'SNAP' && !this.hasSnapshotBegun) {
          this.hasSnapshotBegun = true;
          this.events.snapshotBegins();
        }
        if (learner.phase === 'ended') return;
        this.events.onData(lag.unconfirmedMs(atMs));
        if (this.isOffered || learner.phase === 'DISCOVERY') return;
        this.isOffered = true;
        this.events.offered(learner.epoch);
      },
      closed: (reason, atMs) => learner.closed(reason, atMs),
    };
  }

  behindMs(nowMs: number): number {
    return this.lag?.behindMs(nowMs) ?? 0;
  }

  observe(writes: WriteProgress): void {
    this.lag?.observe(writes);
  }

  /** More packets may be queued after UPTODATE, so the recorder is in sync only when the first probe is answered. */
  serving(_epoch: number, nowMs: number): void {
    this.lag!.synced();
    this.probe(nowMs);
  }

  private probe(nowMs: number): void {
    if (!this.lag!.takeProbe(nowMs, this.unprobed.length > 0)) return;
    this.probed.push(this.unprobed);
    this.unprobed = [];
    // Each probe raises the leader's `revalidate_count`.
    this.learner!.revalidate(probeSession, 0);
  }

  /** Calls `done` once everything has arrived that the leader has committed by now. Only for a connection in sync. */
  confirm(nowMs: number, done: Confirmed): void {
    this.unprobed.push(done);
    this.probe(nowMs);
  }

  get epoch(): number {
    return this.learner?.epoch ?? 0;
  }

  revalidated(): void {
    this.lag!.answered();
    for (const done of this.probed.shift() ?? []) done(this.lastCommitted);
    if (this.isInSync) return;
    this.isInSync = true;
    this.events.caughtUp(this.lag!.syncBytes);
  }

  commit(zxid: bigint, payload: Buffer): void {
    this.lastCommitted = zxid;
    this.events.committed(payload);
  }

  takeTouched(): typeof noSessions {
    return noSessions;
  }

  /** Tries the next address, because a port forwarder accepts first, and closes if it finds no leader. */
  ended(reason: string): void {
    const { addresses, tried } = this;
    const address = this.address!;
    const isRepeated = tried.has(address);
    tried.add(address);
    if (this.isOffered || isRepeated || tried.size === addresses.length) return this.events.ended(reason);
    this.learner = this.lag = null;
    this.dialling = this.dial(startingAfter(addresses, address));
  }

  // The recorder serves no clients, and learns the leader from the console.
  syncDone(): void {}
  configProposed(): void {}
  reconfigCommitted(): void {}

  logSynced(zxid: bigint, nowMs: number): void {
    this.learner?.logSynced(zxid, nowMs);
  }

  tick(nowMs: number): void {
    const { learner, lag } = this;
    if (learner === null || lag === null) return;
    if (!this.isOffered && lag.behindMs(nowMs) > offerMs) {
      const reason = `the leader did not answer within ${offerMs / 1000} s`;
      learner.close(reason);
      return this.ended(reason);
    }
    const { dropReason: excess } = lag;
    if (excess !== null) return this.events.tooSlow(excess);
    this.probe(nowMs);
    learner.tick(nowMs);
  }

  flush(): void {
    this.learner?.flush();
  }

  close(reason: string): void {
    this.dialling.cancel();
    this.learner?.close(reason);
  }
}
