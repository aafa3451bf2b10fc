import { firstRow, memberView } from '@/lib/services/core/probes/readings/member-row';
import { quorumView } from '@/lib/services/core/probes/quorum/quorum';
import { type ProbeReading, unread } from '@/lib/services/core/probes/readings/reading';
import type { Plan } from '@/lib/services/ensemble/restarts/plan';
import type { EnsembleSnapshot } from '@/lib/services/ensemble/restarts/readiness';
import { type RestartOutcome, RollingRestart } from '@/lib/services/ensemble/restarts/rolling';

/**
 * Simulates probe readings of three voters (a as leader, b and c) and an observer (o). Each snapshot advances time by
 * one second.
 */
export class Simulated {
  now = 1_000_000;
  leader: string | null = 'a';
  elections: number[] = [];
  readonly members = Object.fromEntries(
    ['a', 'b', 'c', 'o'].map((name) => [
      name,
      {
        upAt: 0,
        servesAt: 0,
        joins: 1,
        settings: { tickTime: '2000', 'server.1': 'a' } as Record<string, string>,
        reports: {} as Partial<ProbeReading>,
      },
    ]),
  );
  /** Each restart command, with the members that were down at that time. */
  readonly commands: { member: string; at: number; down: string[] }[] = [];
  zxid = 0x100000009n;
  transact = (): void => void (this.zxid += 2n);
  eachSecond = (): void => {};
  command = async (member: string): Promise<Partial<RestartOutcome> | void> => this.kill(member, 5);
  rolling!: RollingRestart;
  /** The plan as it is saved on disk. */
  saved: Plan = {
    id: 'plan',
    by: null,
    startedAt: 0,
    way: 'console',
    state: 'running',
    isClosed: false,
    endedAt: null,
    reason: null,
    options: { version: null, newSettings: false, returnSeconds: 120 },
    steps: ['a', 'b', 'c', 'o'].map((member) => ({
      member,
      role: 'follower',
      command: null,
      output: '',
      attempt: null,
      doneAt: null,
    })),
  };

  get order(): string {
    return this.commands.map(({ member }) => member).join('');
  }

  kill(name: string, seconds = Infinity): void {
    const upAt = this.now + seconds * 1000;
    Object.assign(this.members[name]!, { upAt, servesAt: upAt, joins: 1 });
    if (name === this.leader) this.leader = null;
  }

  elect(leader: string): void {
    this.leader = leader;
    this.elections.push(this.now);
    for (const member of Object.values(this.members))
      if (member.upAt < this.now - 1000)
        Object.assign(member, { servesAt: this.now, joins: member.joins + 1 });
  }

  private isUp = (name: string): boolean => this.members[name]!.upAt <= this.now;

  private look(): EnsembleSnapshot {
    const { now } = this;
    const voters = ['a', 'b', 'c'].filter(this.isUp);
    if (voters.length < 2) this.leader = null;
    else if (this.leader === null) this.elect(voters.at(-1)!);
    const rows = Object.entries(this.members).map(([name, { servesAt, joins, reports }]) => {
      const role = name === 'o' ? 'observer' : name === this.leader ? 'leader' : 'follower';
      const figures = {
        uptimeMs: now - servesAt,
        packetsReceived: now - servesAt,
        elections: joins,
        quorumSize: 3,
      };
      const data = {
        version: '3.8.0',
        zxid: `0x${this.zxid.toString(16)}`,
        znodes: 50,
        syncedFollowers: voters.length - 1,
      };
      const up: Partial<ProbeReading> =
        this.leader === null
          ? { up: true, role: 'looking' }
          : { up: true, role, ...figures, ...data, ...reports };
      const reading: ProbeReading = {
        ...unread,
        at: now,
        ...(this.isUp(name) ? up : { role: 'down', silence: 'refused' }),
      };
      return { ...firstRow(name, 0), lastRole: role, reading };
    });
    return {
      now,
      config: null,
      readings: new Map(rows.map(({ name, reading }) => [name, reading])),
      members: rows.map((row) => memberView(row, now, { serverId: null, lag: null })),
      quorum: quorumView(
        rows.map((row) => ({ row, member: { host: row.name, port: 1 } })),
        null,
      ),
      newestTerm: { from: this.elections.at(-1) ?? 0, to: null } as EnsembleSnapshot['newestTerm'],
    };
  }

  /** Starts the plan, or resumes it from its saved state. */
  async run(options: Partial<Plan['options']> = {}): Promise<Plan> {
    const plan: Plan = {
      ...structuredClone(this.saved),
      state: 'running',
      options: { ...this.saved.options, ...options },
    };
    this.rolling = new RollingRestart(plan, this.look(), 60_000, {
      snapshot: async () => {
        await new Promise(setImmediate);
        this.now += 1000;
        this.eachSecond();
        return this.look();
      },
      settings: async (member) => ({ ...this.members[member]!.settings }),
      forbidden: () => null,
      note: () => 1,
      transact: () => this.transact(),
      settle: () => {},
      save: () => (this.saved = JSON.parse(JSON.stringify(plan))),
      restart: async (member) => {
        this.commands.push({
          member,
          at: this.now,
          down: Object.keys(this.members).filter((name) => !this.isUp(name)),
        });
        return { output: '', fault: null, ...(await this.command(member)) };
      },
    });
    await this.rolling.run();
    return plan;
  }
}
