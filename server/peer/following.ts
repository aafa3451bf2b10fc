import type { QuorumConfig, ServerId } from '@/server/quorum/contract';
import type { VoterLists } from '@/server/quorum/voter-lists';
import { LearnerPath } from '@/server/processors/learner-path';
import { connectException, javaAddress } from '@/server/transport/connect-phrases';
import type { LearnerHost, PeerLink } from '@/server/zab/contract';
import { Learner, type LearnerOptions } from '@/server/zab/learner';
import { ObserverMaster } from '@/server/zab/observer-master';
import type { MasterEndpoint } from './observer-masters';
import type { PeerOptions } from './options';

export interface Target {
  readonly endpoints: readonly MasterEndpoint[];
  readonly delayMs: number;
  reached(serverId: ServerId): void;
}

/** The FOLLOWING or OBSERVING role: connects to the leader, then links server/zab/learner to the request pipeline. */
export class Following implements LearnerHost {
  learner: Learner | null = null;
  /** The server that it is connected to: the leader, or an observer master. */
  masterId: ServerId | null = null;
  private path: LearnerPath | null = null;
  private dialling: { cancel(): void };
  private listener: { close(): void } | null = null;
  private listenKey = '';
  private isClosed = false;

  constructor(
    private readonly options: PeerOptions,
    private readonly zab: Omit<LearnerOptions, 'host' | 'nowMs'>,
    private readonly target: Target,
    private readonly events: {
      config(): QuorumConfig;
      synchronizing(epoch: number, lists: VoterLists | null): void;
      serving(epoch: number): void;
      configProposed(text: string): void;
      reconfigCommitted(text: string, designatedLeader: ServerId): void;
      ended(reason: string, phrase: string): void;
    },
  ) {
    const { timers } = options.ports;
    this.dialling = target.delayMs === 0 ? this.dial() : timers.after(target.delayMs, () => this.dial());
  }

  private dial(): { cancel(): void } {
    const { ports, settings } = this.options;
    const { endpoints } = this.target;
    const connected = (link: PeerLink, nowMs: number, { serverId }: MasterEndpoint): Learner => {
      this.masterId = serverId;
      this.target.reached(serverId);
      const warn = (sentence: string): void => this.options.limitedLog.warn(sentence);
      this.learner = new Learner({ ...this.zab, nowMs, warn, host: this }, link);
      return this.learner;
    };
    this.dialling = ports.quorum.dial(endpoints, settings.connectLimitMs, connected, (reason) =>
      this.unreachable(reason),
    );
    return this.dialling;
  }

  private unreachable(reason: string): void {
    const where = this.target.endpoints.map((one) => `${javaAddress(one)} (server ${one.serverId})`);
    this.ended(
      `${this.targetName} cannot be reached: ${reason}`,
      `${connectException(reason)}. Failed connect to ${where.join(', ')}`,
    );
  }

  private get targetName(): string {
    const ids = [...new Set(this.target.endpoints.map(({ serverId }) => serverId))];
    return ids.length > 1 ? `an observer master at servers ${ids.join(', ')}` : 'the leader';
  }

  synchronizing(epoch: number, lists: VoterLists | null): void {
    this.events.synchronizing(epoch, lists);
  }

  configProposed(text: string): void {
    this.events.configProposed(text);
  }

  serving(epoch: number, nowMs: number): void {
    const { pipeline, database, ports } = this.options;
    // Restarts every session's timer, and clears its owner and closing flag: a closing session may still reconnect.
    database.sessions.restartTimers(ports.clock.monotonicMs());
    this.path = new LearnerPath(this.learner!, pipeline);
    pipeline.serve(this.path);
    this.events.serving(epoch);
    if (!this.isClosed) this.serveObservers(epoch, nowMs);
  }

  private serveObservers(epoch: number, nowMs: number): void {
    const { settings, limitedLog } = this.options;
    const { observerMasterPort: port, observerMasterSizeLimitBytes: heldBackBytesMax } = settings;
    if (port === 0 || this.zab.isObserver) return;
    const { upstream } = this.learner!;
    const master = new ObserverMaster({
      ...this.zab,
      epoch,
      upstream,
      heldBackBytesMax,
      nowMs,
      config: () => this.events.config(),
      warn: (sentence) => limitedLog.warn(sentence),
    });
    this.learner!.observerMaster = master;
    this.listenForObservers();
  }

  /** Listens for observers. Called at first, and after each config change, which may change the host. */
  listenForObservers(): void {
    const { ports, settings } = this.options;
    const master = this.learner?.observerMaster;
    if (!master) return;
    const self = this.events.config().servers.get(this.zab.serverId);
    const port = settings.observerMasterPort;
    const addresses = (self?.addresses ?? []).map(({ host }) => ({ host, port }));
    const key = JSON.stringify(addresses);
    if (key === this.listenKey) return;
    this.listener?.close();
    this.listenKey = key;
    this.listener = ports.quorum.listen(addresses, (link, atMs) => master.connected(link, atMs));
  }

  commit(_zxid: bigint, payload: Buffer, nowMs: number): void {
    if (this.path !== null) return this.path.committed(payload, nowMs);
    this.options.pipeline.applyLearned(payload, nowMs);
  }

  syncDone(nowMs: number): void {
    this.path?.syncDone(nowMs);
  }

  revalidated(sessionId: bigint, valid: boolean, nowMs: number): void {
    this.options.pipeline.revalidated(sessionId, valid, nowMs);
  }

  takeTouched(): Iterable<readonly [sessionId: bigint, timeoutMs: number]> {
    return this.options.pipeline.takeTouched();
  }

  reconfigCommitted(text: string, designatedLeader: ServerId): void {
    this.events.reconfigCommitted(text, designatedLeader);
  }

  ended(reason: string, exception?: string): void {
    const phrase = `Exception when ${this.zab.isObserver ? 'observing' : 'following'} the leader`;
    this.events.ended(reason, exception === undefined ? `${phrase}.` : `${phrase}: ${exception}.`);
  }

  close(reason: string): void {
    this.isClosed = true;
    this.dialling.cancel();
    this.listener?.close();
    this.learner?.observerMaster?.close(reason);
    this.learner?.close(reason);
  }
}
