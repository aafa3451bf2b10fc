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
import { Lag, type Writes } from './lag';

/**
 * The recorder's connection to a leader: an observer's that serves no client. It names no config and no epoch of its own, because a leader
 * that is not established yet would take the highest epoch it hears of.
 */

/** Forgotten with the connection. */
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
  /** A leader has named its epoch. It begins the sync unless the connection is closed now. */
  offered(epoch: number): void;
  /** The leader has begun to send its whole tree. */
  snapshotBegins(): void;
  /** Bytes arrived. Transactions of the last `unconfirmedMs` may still be on their way. */
  heard(unconfirmedMs: number): void;
  committed(payload: Buffer): void;
  /** All that the leader had is here. */
  level(syncBytes: number): void;
  /** The leader's queue for this connection is too long. */
  tooSlow(reason: string): void;
  ended(reason: string): void;
}

const dialMs = 5_000;
/** A leader names its epoch as soon as a quorum has connected. A forwarder that leads nowhere may stay silent forever. */
const offerMs = 15_000;
const noSessions: readonly (readonly [bigint, number])[] = [];
/** A probe asks whether a session is valid. No session has this id, so the leader changes nothing. */
const probeSession = 0n;

export class FollowedLeader implements LearnerHost {
  private learner: Learner | null = null;
  private lag: Lag | null = null;
  private dialling: Dialling;
  /** The address of this connection, and those that were connected to before it. */
  private address: HostPort | null = null;
  private readonly tried = new Set<HostPort>();
  private isOffered = false;
  private hasSnapshotBegun = false;
  private isLevel = false;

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
    const lag = new Lag(nowMs);
    [this.learner, this.lag, this.address] = [learner, lag, address];
    return {
      bytes: (chunk, atMs) => {
        lag.heard(chunk.length, atMs);
        learner.bytes(chunk, atMs);
        if (learner.syncMode === 'SNAP' && !this.hasSnapshotBegun) {
          this.hasSnapshotBegun = true;
          this.events.snapshotBegins();
        }
        if (learner.phase === 'ended') return;
        this.events.heard(lag.unconfirmedMs(atMs));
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

  observe(writes: Writes): void {
    this.lag?.observe(writes);
  }

  /** More may be queued behind UPTODATE, so the recorder is level only with the answer to the first probe. */
  serving(_epoch: number, nowMs: number): void {
    this.lag!.synced();
    this.probe(nowMs);
  }

  private probe(nowMs: number): void {
    if (this.lag!.takeProbe(nowMs)) this.learner!.revalidate(probeSession, 0);
  }

  revalidated(): void {
    this.lag!.answered();
    if (this.isLevel) return;
    this.isLevel = true;
    this.events.level(this.lag!.syncBytes);
  }

  commit(_zxid: bigint, payload: Buffer): void {
    this.events.committed(payload);
  }

  takeTouched(): typeof noSessions {
    return noSessions;
  }

  /** Port forwarders accept first, and close when they find no leader behind them. */
  ended(reason: string): void {
    const { addresses, tried } = this;
    const address = this.address!;
    const isRepeated = tried.has(address);
    tried.add(address);
    if (this.isOffered || isRepeated || tried.size === addresses.length) return this.events.ended(reason);
    this.learner = this.lag = null;
    this.dialling = this.dial(startingAfter(addresses, address));
  }

  // No client is served, and the console says who leads.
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
    const { excess } = lag;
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
