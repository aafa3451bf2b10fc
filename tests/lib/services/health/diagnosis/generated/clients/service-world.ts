import { type Figures, type Member, type Setup, World } from '../world';

/** A simulated ensemble with its clients: their requests, the members' queues and counters, and what gets through. */

export interface Load {
  /** A writer that waits for each reply sends only pings meanwhile, which are this many seconds apart. */
  readonly writeEverySeconds: number;
  /** On each member. */
  readonly readsPerSecond: number;
}

const newCounters = () => ({
  received: 50,
  sent: 50,
  connects: 2,
  rejected: 0,
  fsyncs: 9,
  reads: 0,
  updates: 0,
  latencyMaxMs: 0,
});

class Server {
  counters = newCounters();
  /** The requests that it has accepted and not answered. */
  waiting = 0;
  /** Since when it has had such requests. */
  waitingSince: number | null = null;
  /** The reads that it is working on at this instant. */
  busy = 0;
  hang: 'disk' | 'pipeline' | null = null;
  /** The counter of the zxid at which its pipeline stopped. */
  stuckAt = 0;
  /** The second of the first proposal that it has not acknowledged. */
  owesSince: number | null = null;
  missingZnodes = 0;
  /** Voters that only its own zoo.cfg has. */
  extraVoters = 0;
}

/** The writer leaves a member that has not replied for this long. */
const patienceSeconds = 20;

export class ServiceWorld extends World {
  /** Why the members turn the clients away. The console's sessions are not affected. */
  refusal: 'clientsAhead' | 'connectionLimit' | 'loginRequired' | 'firewall' | null = null;
  /** On each member. */
  clients = 2;
  /** Each write is by a session of its own, which it opens and closes. */
  hasShortSessions = false;

  /** The second of the writer's last completed write. */
  wroteAt = 0;
  /** The writes that have been accepted and not committed. */
  pending = 0;
  private readonly servers: ReadonlyMap<Member, Server>;
  private writerAt: Member | undefined;
  private heardAt = 0;

  constructor(
    setup: Setup,
    members: readonly Member[],
    leader: Member,
    public load: Load,
    private readonly draw: (below: number) => number,
  ) {
    super({ ...setup, hasWriter: false }, members, leader);
    this.servers = new Map(members.map((member) => [member, new Server()]));
    if (members.length === 1) this.epoch = 0;
  }

  serverOf(member: Member): Server {
    return this.servers.get(member)!;
  }

  hang(member: Member, part: Server['hang']): void {
    Object.assign(this.serverOf(member), { hang: part, stuckAt: this.counter, owesSince: null });
    if (part === null && member.blocker === 'diskHangs') member.blocker = null;
  }

  resetCounters(member: Member): void {
    this.serverOf(member).counters = newCounters();
  }

  /** The leader needs no acknowledgement of its own, but every write passes its pipeline. */
  get commits(): boolean {
    if (this.leader?.process !== 'running' || this.serverOf(this.leader).hang === 'pipeline') return false;
    const writing = [...this.actual().members].filter((one) => this.serverOf(one).hang !== 'disk');
    return this.isQuorum(this.idsOf(writing));
  }

  /** Whether a client could complete a write in this second. */
  get servesClients(): boolean {
    return this.refusal === null && this.commits;
  }

  /** Whether a sync that arrives now has to wait. */
  holdsSync(member: Member): boolean {
    const isOld = this.setup.product === '3.4' || this.setup.product === '3.5';
    if (
      this.serverOf(member).hang === 'pipeline' ||
      [member, this.leader].some((one) => one?.process === 'paused')
    )
      return true;
    if (this.leader !== null && this.serverOf(this.leader).hang === 'pipeline') return true;
    return this.pending > 0 && (member !== this.leader || isOld || this.members.length === 1);
  }

  override step(): void {
    super.step();
    if (this.leader === null) this.pending = 0;
    this.read();
    this.write();
    if (this.pending > 0 && this.commits) this.commit();
    for (const [member, server] of this.servers) {
      // A member resets these counters for each leader that it joins.
      if (!this.joined.has(member)) {
        server.counters.received = 0;
        server.counters.sent = 0;
      }
      if (!this.joined.has(member)) {
        server.waiting = 0;
        server.owesSince = null;
      } else if (server.hang !== 'pipeline' && this.pending === 0 && this.commits) {
        server.counters.sent += server.waiting;
        server.waiting = 0;
        const waitedMs = (this.now - (server.waitingSince ?? this.now)) * 1_000;
        server.counters.latencyMaxMs = Math.max(server.counters.latencyMaxMs, waitedMs);
      }
      // A paused process reads no request, so it does not time that wait.
      const isTiming = server.waiting > 0 && member.process === 'running';
      server.waitingSince = isTiming ? (server.waitingSince ?? this.now) : null;
      this.dropIfSilent(member, server);
    }
  }

  /** The leader drops a follower that acknowledges nothing for syncLimit ticks. It then hangs in its shutdown. */
  private dropIfSilent(member: Member, { owesSince }: Server): void {
    const { tickMs, syncLimit } = this.setup;
    if (owesSince === null || member === this.leader || (this.now - owesSince) * 1_000 < tickMs * syncLimit)
      return;
    this.leave(member);
    member.blocker = 'diskHangs';
  }

  private read(): void {
    const { readsPerSecond } = this.load;
    for (const member of this.joined.keys()) {
      const server = this.serverOf(member);
      // Only in an ensemble of 3.6 or later do reads pass the writes of other sessions.
      const isBlocked = server.hang === 'pipeline' || (this.pending > 0 && this.members.length === 1);
      const count = isBlocked || this.refusal !== null ? 0 : readsPerSecond;
      server.busy = this.draw(1 + count / 100);
      server.counters.received += count;
      server.counters.sent += count;
      server.counters.reads += count;
    }
  }

  private write(): void {
    const serving = this.members.filter((one) => this.joined.has(one) && one.process === 'running');
    if (this.refusal !== null) {
      const { counters } = this.serverOf(serving[this.now % serving.length] ?? this.members[0]!);
      if (this.refusal === 'connectionLimit') counters.rejected += 1;
      else if (this.refusal !== 'firewall') {
        counters.received = counters.received + 1;
        counters.connects = counters.connects + 1;
      }
      // The session is created, and closed after its first request.
      if (this.refusal === 'loginRequired') {
        counters.sent = counters.sent + 1;
        counters.updates = counters.updates + 1;
        this.counter = this.counter + 2;
      }
      return;
    }
    if (!serving.includes(this.writerAt!) || this.now - this.heardAt > patienceSeconds) {
      this.writerAt = serving[(serving.indexOf(this.writerAt!) + 1) % serving.length];
      this.heardAt = this.now;
    }
    if (this.writerAt === undefined || this.now % this.load.writeEverySeconds !== 0) return;
    const server = this.serverOf(this.writerAt);
    server.counters.received += 1;
    server.waiting += 1;
    if (server.hang === 'pipeline') return;
    this.propose();
    if (!this.commits) return;
    server.counters.updates += 1;
    if (this.hasShortSessions) {
      server.counters.connects = server.counters.connects + 1;
      this.counter = this.counter + 2;
    }
    this.wroteAt = this.heardAt = this.now;
  }

  propose(): void {
    this.pending += 1;
    if (this.leader === null || this.serverOf(this.leader).hang === 'pipeline') return;
    for (const member of this.joined.keys()) {
      const server = this.serverOf(member);
      if (server.hang === 'disk') server.owesSince ??= this.now;
      else server.counters.fsyncs += 1;
    }
  }

  commit(): void {
    this.counter += this.pending;
    this.pending = 0;
  }

  override figuresOf(member: Member): Figures {
    const { counters, waiting, busy, hang, stuckAt, missingZnodes, extraVoters } = this.serverOf(member);
    return {
      counter: hang === 'pipeline' ? stuckAt : this.counter,
      znodes: this.znodes - missingZnodes,
      received: counters.received,
      sent: counters.sent,
      connections: this.refusal === null ? this.clients : 0,
      outstanding: waiting + busy,
      latencyMaxMs: counters.latencyMaxMs,
      extraVoters,
      recent: {
        cnt_fsynctime: counters.fsyncs,
        sum_fsynctime: counters.fsyncs,
        connection_rejected: counters.rejected,
        connection_request_count: counters.connects,
        connection_revalidate_count: 0,
        cnt_updatelatency: counters.updates,
        cnt_readlatency: counters.reads,
      },
    };
  }
}
