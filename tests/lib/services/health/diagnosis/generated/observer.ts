import type { MemberView, OverviewResponse } from '@/lib/api/overview';
import { replyKind } from '@/lib/services/core/command-output/refusals';
import { DataLossMonitor } from '@/lib/services/core/probes/leaders/data-loss';
import {
  type EnsembleConfig,
  parseEnsembleConfig,
} from '@/lib/services/core/probes/membership/ensemble-config';
import {
  advanceMemberRow,
  firstRow,
  type MemberRow,
  memberView,
} from '@/lib/services/core/probes/readings/member-row';
import type { ReportedConfig } from '@/lib/services/core/probes/quorum/observations';
import { listFromConf, type OwnList, reportsList } from '@/lib/services/core/probes/membership/own-list';
import { probeMember } from '@/lib/services/core/probes/sources/probe-member';
import { availabilityOf } from '@/lib/services/core/probes/quorum/quorum';
import { isShared, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { Trail } from '@/lib/services/core/probes/readings/trail';
import { factsFromConf } from '@/lib/services/ensemble/members/member-facts';
import { reportOf } from '@/lib/services/ensemble/members/reported-config';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import type { Facts } from '@/lib/services/health/diagnosis/facts/facts';
import { factsWith } from '../../../../../support/facts';
import { failureOf, membership, type Reply, replyOf } from './answers';
import { type Balancer, sharedName } from './balancer';
import { dialerOf } from './dialer';
import type { Member, World } from './world';

/** A console that observes a simulated world. The probes, parsers and diagnosis are real, and only the sockets are fake. */

const parsed = new Map<string, ProbeReading>();

async function readingOf(
  replies: Readonly<Record<string, Reply>>,
  holdsSession: boolean,
): Promise<ProbeReading> {
  const key = JSON.stringify([replies, holdsSession]);
  const target = {
    member: { host: 'zk', port: 2181 },
    adminServer: null,
    metricsProvider: null,
    holdsSession,
  };
  // A stall of the test's own process makes a probe inconclusive.
  while (parsed.get(key) === undefined || parsed.get(key)!.inconclusive !== undefined)
    parsed.set(key, await probeMember({ ...target, dialer: dialerOf(() => (word) => replies[word]!) }));
  return parsed.get(key)!;
}

export const nameOf = ({ line }: Member): string => `zk${line}:2181`;
export const timeOf = ({ now }: Pick<World, 'now'>): number => 1_700_000_000_000 + now * 1_000;

const sessionTimeoutSeconds = 30;
/** A client drops a connection that has been silent for two thirds of its timeout. */
const sessionSilenceSeconds = 20;
const staleSeconds = 60;

interface Watched {
  /** Behind a balancer: the member that has the session of the latency probe. */
  member: Member;
  row: MemberRow;
  readings: readonly ProbeReading[];
  /** The second of its last reading. */
  readAt: number;
  report?: ReportedConfig;
  list?: OwnList;
}

export type Statements = Pick<
  OverviewResponse,
  'members' | 'quorum' | 'problems' | 'restart' | 'refreshedAt'
>;

export class Observer {
  protected readonly watched: Watched[];
  private readonly data = new DataLossMonitor();
  private readonly trail = new Trail();
  private config: EnsembleConfig | null = null;
  private session: { readonly member: Member; readonly joinedAt: number; heardAt: number } | null = null;

  constructor(
    private readonly world: World,
    private readonly readsConfig: boolean,
    protected readonly balancer: Balancer | null = null,
  ) {
    const listed = balancer === null ? world.members.filter(({ isListed }) => isListed) : [balancer.route()];
    this.watched = listed.map((member) => ({
      member,
      row: firstRow(this.addressOf(member), timeOf(world)),
      readings: [],
      readAt: world.now,
    }));
  }

  private addressOf(member: Member): string {
    return this.balancer === null ? nameOf(member) : sharedName;
  }

  /** Call it every second. */
  keepSession(): void {
    const { world, session } = this;
    if (session !== null) {
      const { member } = session;
      const isSilent =
        ['paused', 'hostOff'].includes(member.process) || ['drop', 'relay'].includes(member.link);
      if (!isSilent) session.heardAt = world.now;
      const isClosed = !isSilent && (!world.joined.has(member) || member.since !== session.joinedAt);
      if (!isClosed && world.now - session.heardAt < sessionSilenceSeconds) return;
    }
    const accepts = ({ member }: Watched) => world.joined.has(member) && failureOf(member) === null;
    const next = this.balancer === null ? this.watched.find(accepts)?.member : this.balancer.connect();
    this.session = next === undefined ? null : { member: next, joinedAt: next.since, heardAt: world.now };
    if (next !== undefined && this.readsConfig)
      this.config ??= parseEnsembleConfig(membership(world, next).join('\n'));
  }

  /**
   * `isRead` decides which probes of this round complete. `isUnlucky` decides which of them reach a member while it is
   * closing connections.
   */
  async probe(isRead: () => boolean, isUnlucky: () => boolean): Promise<void> {
    const { world } = this;
    const at = timeOf(world);
    for (const one of this.watched.filter(isRead)) {
      const member = this.balancer?.route() ?? one.member;
      const reading = await (this.balancer?.probe(at, this.hasSession) ??
        this.readingOf(member, isUnlucky()));
      one.row = advanceMemberRow(one.row, reading).row;
      if (this.balancer !== null) this.trail.add(reading);
      one.readings = this.balancer === null ? [...one.readings, reading] : this.trail.list();
      one.readAt = world.now;
      if (isShared(reading)) {
        one.report = undefined;
        one.list = undefined;
        continue;
      }
      this.data.add(one.row.name, reading);
      // The list comes from `conf`, or else from the znode and the id of a session.
      if (world.joined.has(member) && reportsList(reading) && this.readsConfig)
        one.list = listFromConf([`serverId=${member.myid}`, ...membership(world, member)].join('\n'), at);
      // The settings watch queries a member when it starts serving. In this model it never misses a restart.
      const isNew = one.report === undefined || one.report.at < at - (world.now - member.since) * 1_000;
      const conf = isNew && world.joined.has(member) ? replyOf(world, member, 'conf', false) : null;
      if (conf !== null && 'text' in conf && replyKind(conf.text) === 'answer')
        one.report = reportOf(factsFromConf(conf.text), at);
    }
  }

  private async readingOf(member: Member, isUnlucky: boolean): Promise<ProbeReading> {
    const { world } = this;
    const replies = {
      srvr: replyOf(world, member, 'srvr', isUnlucky),
      mntr: replyOf(world, member, 'mntr', isUnlucky),
    };
    return { ...(await readingOf(replies, this.session?.member === member)), at: timeOf(world), probeMs: 2 };
  }

  get isShared(): boolean {
    return this.watched.some(({ row }) => row.sharedAt !== null);
  }

  get hasSession(): boolean {
    return this.session !== null;
  }

  /** The second of the oldest information that the console still uses. */
  get informedSince(): number {
    const read = Math.max(
      this.world.now - staleSeconds,
      Math.min(...this.watched.map(({ readAt }) => readAt)),
    );
    const countedAt = this.watched[0]!.row.reading?.shared?.count?.at ?? Infinity;
    return Math.min(read, (countedAt - timeOf({ now: 0 })) / 1_000, this.session?.heardAt ?? Infinity);
  }

  /** Adds what other parts of the console know. */
  protected complete(facts: Facts): Facts {
    return facts;
  }

  statements(isOverloaded: boolean): Statements {
    const now = timeOf(this.world);
    const sources = this.watched.map((one) => ({
      ...one,
      member: { host: one.row.name.split(':')[0]!, port: 2181 },
    }));
    const session = this.session && {
      member: this.addressOf(this.session.member),
      at: now,
      timeoutMs: sessionTimeoutSeconds * 1_000,
    };
    const availability = availabilityOf(sources, this.config, {
      session,
      staleBefore: isOverloaded ? now - staleSeconds * 1_000 : undefined,
    });
    const trails = this.watched.map(({ row, readings }) => ({ name: row.name, readings }));
    const rows = this.watched.map(({ row }) => row);
    const facts = this.complete(factsWith({ now, trails, rows, availability, dataLoss: this.data.loss }));
    const problems = diagnose(facts);
    const members = availability.members.map(({ row, id, presence }): MemberView => ({
      ...memberView(row, now, { serverId: id, lag: null }),
      presence,
    }));
    return { members, quorum: facts.availability.quorum, problems, restart: null, refreshedAt: now };
  }
}
