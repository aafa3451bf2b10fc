/**
 * A model of an ensemble with faults. It tracks both the actual state and the state that its members believe. One step
 * is one second.
 */

export type Product = '3.4' | '3.5' | '3.8' | '3.9' | 'keeper' | 'zoodeck';
export type Blocker = 'diskFull' | 'foreignData' | 'serverLines' | 'peerAuth' | 'slowSync' | 'diskHangs';

export interface Member {
  /** The number of its server line. Its host is `zk<line>`. */
  readonly line: number;
  readonly isObserver: boolean;
  readonly isListed: boolean;
  myid: number;
  process: 'running' | 'stopped' | 'paused' | 'hostOff';
  /** Why the member cannot join although it is running. */
  blocker: Blocker | null;
  isStandalone: boolean;
  /** What happens to the console's new connections. `drop` and `relay` also stop its old ones. */
  link: 'open' | 'drop' | 'relay' | 'reject' | 'dns';
  limit: 'connectionLimit' | 'openFiles' | null;
  /** The member is close to its limit of open files. */
  isCrowded: boolean;
  /** The second at which it took its current role. */
  since: number;
  elections: number;
}

export interface Setup {
  readonly product: Product;
  readonly whitelist: readonly string[] | null;
  readonly hasReadOnlyMode: boolean;
  /** Server ids by group, and weights by server id. */
  readonly groups: readonly (readonly number[])[];
  readonly weights: Readonly<Record<number, number>>;
  readonly hasWriter: boolean;
  readonly tickMs: number;
  readonly syncLimit: number;
  readonly maxClientCnxns: number;
}

/** The members that form the quorum, and the resulting availability. */
export interface State {
  readonly members: ReadonlySet<Member>;
  readonly canCommit: boolean;
  readonly votes: number;
  readonly canLose: number;
}

/** The figures in a member's replies. */
export interface Figures {
  /** The lower half of its zxid. */
  readonly counter: number;
  readonly znodes: number;
  readonly received: number;
  readonly sent: number;
  readonly connections: number;
  readonly outstanding: number;
  readonly latencyMaxMs?: number;
  /** The voters that only its own zoo.cfg has. */
  readonly extraVoters: number;
  /** More keys of mntr, which exist since 3.6. */
  readonly recent: Readonly<Record<string, number>>;
}

export const memberOf = (line: number, isObserver = false, isListed = true): Member => ({
  line,
  isObserver,
  isListed,
  myid: line,
  process: 'running',
  blocker: null,
  isStandalone: false,
  link: 'open',
  limit: null,
  isCrowded: false,
  since: -3_600 - 60 * line,
  elections: 1,
});

const electionSeconds = 2;

export class World {
  now = 0;
  epoch = 3;
  counter = 500;
  znodes = 2_000;
  /** The second at which the members restarted with older data. */
  lostDataAt: number | null = null;
  leader: Member | null;
  /** The members that believe that they are in the quorum, each with the second at which it lost contact. */
  readonly joined = new Map<Member, number | null>();
  readonly cuts = new Set<string>();
  private leaderlessSince = 0;

  constructor(
    readonly setup: Setup,
    readonly members: readonly Member[],
    leader: Member,
  ) {
    this.leader = leader;
    for (const member of members) this.joined.set(member, null);
  }

  get voterIds(): number[] {
    return this.members.filter(({ isObserver }) => !isObserver).map(({ line }) => line);
  }

  figuresOf(_member: Member): Figures {
    const { counter, znodes } = this;
    return {
      counter,
      znodes,
      received: 2,
      sent: 1,
      connections: 1,
      outstanding: 0,
      extraVoters: 0,
      recent: {},
    };
  }

  /** Implemented independently of the console's rule, so that each checks the other. */
  isQuorum(ids: ReadonlySet<number>): boolean {
    const { groups, weights } = this.setup;
    if (groups.length === 0) return ids.size > this.voterIds.length / 2;
    const sum = (some: readonly number[]) => some.reduce((total, id) => total + (weights[id] ?? 1), 0);
    return (
      groups.filter((group) => sum(group.filter((id) => ids.has(id))) > sum(group) / 2).length >
      groups.length / 2
    );
  }

  idsOf(members: Iterable<Member>): Set<number> {
    return new Set([...members].filter(({ isObserver }) => !isObserver).map(({ myid }) => myid));
  }

  private toleranceOf(ids: ReadonlySet<number>): number {
    if (!this.isQuorum(ids)) return -1;
    const without = (id: number) => new Set([...ids].filter((other) => other !== id));
    const some = this.setup.groups.length === 0 ? [...ids].slice(0, 1) : [...ids];
    return 1 + Math.min(...some.map((id) => this.toleranceOf(without(id))));
  }

  private readonly tolerances = new Map<string, number>();

  private stateOf(members: readonly Member[]): State {
    const ids = this.idsOf(members);
    const key = [...ids].sort().join();
    if (!this.tolerances.has(key)) this.tolerances.set(key, Math.max(0, this.toleranceOf(ids)));
    const canCommit = this.isQuorum(ids);
    return {
      members: new Set(canCommit ? members : []),
      canCommit,
      votes: ids.size,
      canLose: this.tolerances.get(key)!,
    };
  }

  /** The actual state. */
  actual(): State {
    return this.stateOf([...this.joined.keys()].filter((one) => this.reach(one, this.leader!)));
  }

  /** The state that the members report until syncLimit has passed. */
  believed(): State {
    return this.stateOf([...this.joined.keys()]);
  }

  cut(one: Member, other: Member): void {
    this.cuts.add(`${one.line} ${other.line}`).add(`${other.line} ${one.line}`);
  }

  isAble = (one: Member): boolean => one.process === 'running' && one.blocker === null && !one.isStandalone;

  reach(one: Member, other: Member): boolean {
    return this.isAble(one) && this.isAble(other) && !this.cuts.has(`${one.line} ${other.line}`);
  }

  /** Returns the member that would win an election, if any can. */
  winner(): Member | undefined {
    const peers = (one: Member) => this.members.filter((other) => this.reach(one, other));
    return this.members.findLast(
      (one) => !one.isObserver && this.isAble(one) && this.isQuorum(this.idsOf(peers(one))),
    );
  }

  /** The member's process exits or closes its connections, which the others notice at once. */
  leave(member: Member): void {
    if (!this.joined.delete(member)) return;
    member.since = this.now;
    if (member === this.leader || !this.believed().canCommit) this.dissolve();
  }

  private dissolve(): void {
    for (const one of this.joined.keys()) one.since = this.now;
    this.joined.clear();
    this.leader = null;
    this.leaderlessSince = this.now;
  }

  step(): void {
    this.now += 1;
    const { leader, now, setup } = this;
    if (leader === null) {
      this.leader = now - this.leaderlessSince >= electionSeconds ? (this.winner() ?? null) : null;
      if (this.leader !== null) {
        this.epoch = this.epoch + 1;
        this.counter = 0;
      }
    }
    for (const one of this.members) {
      if (this.leader === null) return;
      const lostAt = this.joined.get(one);
      if (this.reach(one, this.leader)) {
        if (lostAt === undefined) {
          one.since = now;
          one.elections = one.elections + 1;
        }
        this.joined.set(one, null);
      } else if (lostAt === null) this.joined.set(one, now);
      else if (lostAt !== undefined && (now - lostAt + 1) * 1_000 >= setup.tickMs * setup.syncLimit)
        this.leave(one);
    }
    if (setup.hasWriter && this.leader !== null && this.actual().canCommit) this.counter += 3;
  }
}
