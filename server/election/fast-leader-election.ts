import { formatZxid, zxidNone } from '@/lib/protocol/zxid';
import type { QuorumConfig, ServerId } from '@/server/quorum/contract';
import { isBetterVote } from './vote-order';
import { noServer, writeNotification, type Notification, type ServerState, type Vote } from './notification';

/**
 * FastLeaderElection: servers exchange votes, and change their vote when they learn of a better candidate (higher
 * epoch, then higher zxid, then higher id). A candidate wins when a quorum agrees and no better vote arrives within
 * `finalizeWaitMs`. A late server joins the leader that a quorum already follows. Pure: all effects go through
 * `ElectionPorts`.
 */

export interface ElectionPorts {
  /** Replaces any unsent message to the same server. Connects if necessary. */
  send(to: ServerId, notification: Buffer): void;
  connectAll(): void;
  after(ms: number, event: (nowMs: number) => void): { cancel(): void };
}

export interface ElectionSettings {
  readonly serverId: ServerId;
  readonly minNotificationIntervalMs: number;
  readonly maxNotificationIntervalMs: number;
}

/** This server's state at the start of an election. */
export interface Candidacy {
  /** False for observers, which learn the result but cannot be elected. */
  readonly isVoter: boolean;
  readonly lastLogged: bigint;
  readonly currentEpoch: number;
}

/** With `safeResizeEnabled`, replaces this server's own list in deciding who votes and who has won. */
export interface Electorate {
  readonly voters: ReadonlySet<ServerId>;
  /** The text for notifications. */
  readonly configText: string;
  /** How long a vote may stay without a result before that is reported. A new round begins after twice this time. */
  readonly undecidedMaxMs: number;
  /** Takes the text of a notification. Returns true if it added voters. */
  heard(from: ServerId, configText: string): boolean;
  /** `empty` are the servers that look for a leader, but have no data and so no vote. */
  canLead(leader: ServerId, supporters: ReadonlySet<ServerId>, empty: ReadonlySet<ServerId>): boolean;
  /** The votes have settled, and elect no leader. */
  stalled(leader: ServerId, supporters: ReadonlySet<ServerId>, empty: ReadonlySet<ServerId>): void;
}

export interface ElectionHost {
  readonly electorate?: Electorate | null;
  readonly config: QuorumConfig;
  /** The last proposed config. If it is newer than `config`, its quorum must also agree. */
  readonly lastSeen: QuorumConfig | null;
  elected(vote: Vote, nowMs: number): void;
  /** Offers another server's config. Returns true if it is newer and was adopted, which ends this election. */
  newerConfig(text: string): boolean;
}

/** How long to wait for a better vote after a quorum agrees. */
const finalizeWaitMs = 200;

interface Received extends Vote {
  readonly state: ServerState;
  readonly version: number;
}

export class FastLeaderElection {
  /** The current round. It increases with each election and is not persisted. */
  electionEpoch = 0n;
  private state: ServerState = 'LOOKING';
  /** The vote sent to others: the proposed leader while LOOKING, otherwise the current leader. */
  private vote: Vote;
  private candidacy: Candidacy | null = null;
  /** Votes of this round. */
  private readonly received = new Map<ServerId, Received>();
  /** Votes of servers that are already FOLLOWING or LEADING. */
  private readonly settled = new Map<ServerId, Received>();
  private readonly empty = new Set<ServerId>();
  /** The time of the last reply to each non-voter. */
  private readonly answeredMs = new Map<ServerId, number>();
  private resend: { cancel(): void } | null = null;
  private finalize: { cancel(): void } | null = null;
  private undecidedTimer: { cancel(): void } | null = null;
  private intervalMs: number;

  constructor(
    private readonly settings: ElectionSettings,
    private readonly ports: ElectionPorts,
    private readonly host: ElectionHost,
  ) {
    this.intervalMs = settings.minNotificationIntervalMs;
    this.vote = { leader: settings.serverId, zxid: 0n, electionEpoch: 0n, peerEpoch: 0n };
  }

  get isLooking(): boolean {
    return this.candidacy !== null;
  }

  get current(): Vote {
    return this.vote;
  }

  /** Starts an election. The result is passed to `host.elected`. */
  lookForLeader(candidacy: Candidacy): void {
    this.stop();
    this.candidacy = candidacy;
    this.state = 'LOOKING';
    this.electionEpoch += 1n;
    this.received.clear();
    this.settled.clear();
    this.empty.clear();
    if (candidacy.lastLogged === zxidNone) this.empty.add(this.settings.serverId);
    this.intervalMs = this.settings.minNotificationIntervalMs;
    this.propose(this.ownVote(candidacy));
    this.ports.connectAll();
    this.sendAll();
    this.scheduleResend();
    // This server may be a quorum by itself, and then no vote will arrive.
    this.checkQuorum();
  }

  /** Ends the election without a result. */
  stop(): void {
    this.resend?.cancel();
    this.finalize?.cancel();
    this.undecidedTimer?.cancel();
    this.resend = this.finalize = this.undecidedTimer = null;
    this.candidacy = null;
  }

  /** Sets the state that notifications report. `peerEpoch` changes once the leader's epoch is known. */
  setState(state: ServerState, peerEpoch: number): void {
    this.state = state;
    this.vote = { ...this.vote, peerEpoch: BigInt(peerEpoch) };
  }

  /** Sets the leader that a reconfig designated, without an election or a new round. */
  appoint(leader: ServerId, zxid: bigint): void {
    this.stop();
    this.vote = { ...this.vote, leader, zxid };
  }

  private ownVote({ isVoter, lastLogged, currentEpoch }: Candidacy): Vote {
    const { electionEpoch } = this;
    if (!isVoter) return { leader: noServer, zxid: -(1n << 63n), electionEpoch, peerEpoch: -(1n << 63n) };
    return {
      leader: this.settings.serverId,
      zxid: lastLogged,
      electionEpoch,
      peerEpoch: BigInt(currentEpoch),
    };
  }

  private propose(vote: Vote): void {
    this.vote = vote;
    this.scheduleNewRound();
    // A server without data does not vote for itself, even if it is the only server.
    if (this.candidacy?.lastLogged === zxidNone) return;
    // Others also count a voter of the proposed config, so it must count its own vote in case they need it.
    const { serverId } = this.settings;
    if (this.candidacy?.isVoter || this.host.lastSeen?.voters.has(serverId))
      this.received.set(this.settings.serverId, { ...vote, state: 'LOOKING', version: 2 });
  }

  /** A vote is never withdrawn within a round. Its candidate may be gone, together with the voters that it needs. */
  private scheduleNewRound(): void {
    const { electorate } = this.host;
    if (!electorate) return;
    this.undecidedTimer?.cancel();
    this.undecidedTimer = this.ports.after(electorate.undecidedMaxMs, () => {
      const { candidacy } = this;
      if (candidacy === null || this.finalize !== null) return;
      if (candidacy.lastLogged !== zxidNone && this.settled.size === 0)
        electorate.stalled(this.vote.leader, this.agreeing(), this.empty);
      this.undecidedTimer = this.ports.after(electorate.undecidedMaxMs, () => {
        if (this.finalize === null) this.lookForLeader(candidacy);
      });
    });
  }

  private recipients(): Set<ServerId> {
    const { config, lastSeen, electorate } = this.host;
    const ids = new Set([...(electorate ?? config).voters, ...(lastSeen?.voters ?? [])]);
    ids.delete(this.settings.serverId);
    return ids;
  }

  private sendAll(): void {
    for (const serverId of this.recipients()) this.sendTo(serverId);
  }

  private sendTo(serverId: ServerId): void {
    const { config, electorate } = this.host;
    this.ports.send(
      serverId,
      writeNotification(this.state, this.vote, electorate?.configText ?? config.toText()),
    );
  }

  /**
   * Resends the vote with exponential backoff. Apache resends only after a silence, but then two servers that keep
   * sending can prevent a third from ever repeating its lost vote. The vote goes to every voter, connected or not,
   * because a server that was not LOOKING yet has dropped the earlier one.
   */
  private scheduleResend(): void {
    this.resend?.cancel();
    this.resend = this.ports.after(this.intervalMs, () => {
      this.sendAll();
      this.intervalMs = Math.min(this.intervalMs * 2, this.settings.maxNotificationIntervalMs);
      this.scheduleResend();
    });
  }

  receive(from: ServerId, notification: Notification, nowMs: number): void {
    const { host, candidacy } = this;
    if (host.electorate?.heard(from, notification.config) && candidacy !== null) this.sendAll();
    const isVoter =
      (host.electorate ?? host.config).voters.has(from) || (host.lastSeen?.voters.has(from) ?? false);
    if (candidacy !== null && notification.config !== '' && host.newerConfig(notification.config)) return;
    // Observers and servers that are in no config yet get a reply, but their votes do not count.
    if (!isVoter) return this.answerNonVoter(from, nowMs);
    if (candidacy === null) {
      if (notification.state === 'LOOKING') this.sendTo(from);
      return;
    }
    if (notification.state === 'LOOKING' && notification.electionEpoch < this.electionEpoch)
      this.sendTo(from);
    if (notification.state === 'LOOKING' && notification.zxid === zxidNone) this.empty.add(from);
    else this.empty.delete(from);
    if (notification.state === 'LOOKING' && host.electorate) this.settled.delete(from);
    if (notification.state === 'LOOKING') this.onLookingVote(from, notification, candidacy);
    else if (notification.state !== 'OBSERVING') this.onSettledVote(from, notification, nowMs);
  }

  private onLookingVote(from: ServerId, theirs: Notification, candidacy: Candidacy): void {
    // A server without data can neither lead nor vote.
    if (candidacy.lastLogged === zxidNone) return;
    if (theirs.zxid === zxidNone) return this.host.electorate ? this.checkQuorum() : undefined;
    if (theirs.electionEpoch < this.electionEpoch) return;
    if (theirs.electionEpoch > this.electionEpoch) {
      this.electionEpoch = theirs.electionEpoch;
      this.received.clear();
      // As in a round that this server begins. A server that is gone must not hide why no leader is elected.
      if (this.host.electorate) this.settled.clear();
      const own = this.ownVote(candidacy);
      this.adopt(this.isBetter(theirs, own) ? theirs : own);
    } else if (this.isBetter(theirs, this.vote)) {
      this.adopt(theirs);
    }
    this.received.set(from, theirs);
    this.checkQuorum();
  }

  /**
   * Rate-limited: two servers that are not voters in each other's config would otherwise reply to each other in an
   * endless loop. A server that misses a reply asks again.
   */
  private answerNonVoter(from: ServerId, nowMs: number): void {
    const before = this.answeredMs.get(from);
    if (before !== undefined && nowMs - before < this.settings.minNotificationIntervalMs / 2) return;
    this.answeredMs.set(from, nowMs);
    this.sendTo(from);
  }

  private adopt({ leader, zxid, peerEpoch }: Vote): void {
    this.propose({ leader, zxid, peerEpoch, electionEpoch: this.electionEpoch });
    this.finalize?.cancel();
    this.finalize = null;
    this.sendAll();
  }

  private isBetter(a: Vote, b: Vote): boolean {
    return isBetterVote(a, b, (server) => (this.host.electorate ? 1 : this.host.config.weight(server)));
  }

  private canLead(leader: ServerId, supporters: ReadonlySet<ServerId>): boolean {
    const { config, electorate } = this.host;
    return electorate ? electorate.canLead(leader, supporters, this.empty) : config.hasQuorum(supporters);
  }

  private agreeing(): ReadonlySet<ServerId> {
    const agreeing = new Set<ServerId>();
    for (const [serverId, vote] of this.received) if (this.isSame(vote, this.vote)) agreeing.add(serverId);
    return agreeing;
  }

  private isQuorum(serverIds: ReadonlySet<ServerId>): boolean {
    const { config, lastSeen } = this.host;
    if (!this.canLead(this.vote.leader, serverIds)) return false;
    return lastSeen === null || lastSeen.version <= config.version || lastSeen.hasQuorum(serverIds);
  }

  /** If a quorum agrees with this server's vote, decides after `finalizeWaitMs`, unless a better vote arrives. */
  private checkQuorum(): void {
    if (!this.isQuorum(this.agreeing())) return;
    this.finalize ??= this.ports.after(finalizeWaitMs, (nowMs) => this.decide(this.vote, nowMs));
  }

  private isSame(a: Received, b: Vote): boolean {
    return (
      a.leader === b.leader &&
      a.zxid === b.zxid &&
      a.electionEpoch === b.electionEpoch &&
      a.peerEpoch === b.peerEpoch
    );
  }

  /**
   * Handles a vote from a LEADING or FOLLOWING server. Joins that leader if a quorum follows it and it confirms that it
   * leads. A proposed config is not checked: its quorum may need this server, or it may never be committed. The leader
   * knows which.
   */
  private onSettledVote(from: ServerId, theirs: Notification, nowMs: number): void {
    const isChosen = (votes: ReadonlyMap<ServerId, Received>): boolean =>
      this.canLead(theirs.leader, this.supporters(votes, theirs)) && this.isLeading(votes, theirs);
    if (theirs.electionEpoch === this.electionEpoch) {
      this.received.set(from, theirs);
      if (isChosen(this.received)) return this.decide(theirs, nowMs);
    }
    this.settled.set(from, theirs);
    if (!isChosen(this.settled)) return;
    this.electionEpoch = theirs.electionEpoch;
    this.decide(theirs, nowMs);
  }

  /** Returns the servers with the same leader and epoch. Zxids and rounds may differ, as they date from the election. */
  private supporters(votes: ReadonlyMap<ServerId, Received>, theirs: Vote): ReadonlySet<ServerId> {
    const serverIds = new Set<ServerId>();
    for (const [serverId, vote] of votes) {
      const same = vote.leader === theirs.leader && vote.peerEpoch === theirs.peerEpoch;
      if (same && vote.state !== 'OBSERVING') serverIds.add(serverId);
    }
    return serverIds;
  }

  /** Whether that leader itself reported LEADING. If it is this server: whether it was elected in this round. */
  private isLeading(votes: ReadonlyMap<ServerId, Received>, { leader, electionEpoch }: Vote): boolean {
    if (leader === this.settings.serverId) return electionEpoch === this.electionEpoch;
    return votes.get(leader)?.state === 'LEADING';
  }

  private decide({ leader, zxid, peerEpoch }: Vote, nowMs: number): void {
    if (this.candidacy === null) return;
    this.stop();
    this.vote = { leader, zxid, peerEpoch, electionEpoch: this.electionEpoch };
    this.host.elected(this.vote, nowMs);
  }

  describe(): string {
    const { leader, zxid, electionEpoch, peerEpoch } = this.vote;
    const who = leader === noServer ? 'nobody' : `server ${leader}`;
    return `${this.state} for ${who}, electionEpoch=${electionEpoch} peerEpoch=${peerEpoch} zxid=${formatZxid(zxid)}`;
  }
}
