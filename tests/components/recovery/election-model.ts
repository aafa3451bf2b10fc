import type { RecoveryMember, RecoveryResponse } from '@/lib/api/recovery';
import { compareVotes, quorumOf, type Vote } from '@/lib/data/recovery/election';
import { formatZxid, makeZxid } from '@/lib/protocol/zxid';
import { advanceContinuity, noContinuity } from '@/lib/services/health/recovery/continuity';
import { noLayout } from '@/lib/services/health/recovery/layout';
import { advanceRecord, hasLostData, noRecord } from '@/lib/services/health/recovery/record';
import { startAdviceOf } from '@/lib/services/health/recovery/start-advice';

/** Members that elect the highest vote and then take the leader's data, and a console that sees only their replies. */

/** An acknowledged write. Histories can use the same zxid, so writes are compared by identity. */
export interface Write {
  readonly zxid: bigint;
}

export interface Server {
  readonly name: string;
  epoch: number;
  writes: readonly Write[];
  process: { elections: number; servesSince: number } | null;
}

export const voteOf = ({ epoch, writes }: Server): Vote => ({ epoch, zxid: writes.at(-1)?.zxid ?? 0n });

export class Ensemble {
  readonly servers: Server[];
  leader: Server | null = null;
  now = 0;
  private counter = 0n;

  constructor(size: number) {
    const empty = { epoch: 0, writes: [], process: null };
    this.servers = Array.from({ length: size }, (_, index) => ({ name: `zk${index + 1}:2181`, ...empty }));
  }

  get running(): Server[] {
    return this.servers.filter(({ process }) => process !== null);
  }

  get stopped(): Server[] {
    return this.servers.filter(({ process }) => process === null);
  }

  get quorum(): number {
    return quorumOf(this.servers.length);
  }

  /** Whether the leader lacks a write that the server has. */
  lacks({ writes }: Server): boolean {
    return writes.some((write) => !this.leader!.writes.includes(write));
  }

  /** The `followers` log it together with the leader. The others lag until the next write. */
  write(followers = this.running): void {
    const { leader } = this;
    if (leader === null) return;
    const writes = [...leader.writes, { zxid: makeZxid(BigInt(leader.epoch), (this.counter += 1n)) }];
    for (const server of [leader, ...followers]) server.writes = writes;
  }

  stop(servers: readonly Server[]): void {
    for (const server of servers) server.process = null;
    if (this.leader?.process === null || this.running.length < this.quorum) this.leader = null;
  }

  start(servers: readonly Server[]): void {
    for (const server of servers) {
      server.process = { elections: 0, servesSince: 0 };
      if (this.leader !== null) this.join(server);
    }
    this.elect();
  }

  elect(): void {
    const { running } = this;
    if (this.leader !== null || running.length < this.quorum) return;
    this.leader = running.toSorted((a, b) => compareVotes(voteOf(a), voteOf(b))).at(-1)!;
    this.leader.epoch += 1;
    this.counter = 0n;
    for (const server of running) this.join(server);
  }

  private join(server: Server): void {
    const { epoch, writes } = this.leader!;
    const process = { elections: server.process!.elections + 1, servesSince: this.now };
    Object.assign(server, { epoch, writes, process });
  }
}

export class ModelConsole {
  private record = noRecord;
  private continuity = noContinuity;

  /** Without `hasMntr`, the members report only their role and zxid. `listed` is the connection string. */
  constructor(
    private readonly ensemble: Ensemble,
    private readonly listed: readonly Server[],
    private readonly hasMntr: boolean,
  ) {}

  /** Only the record is stored. */
  restart(): void {
    this.continuity = noContinuity;
  }

  private readingOf(server: Server) {
    const { now: at, leader, servers } = this.ensemble;
    const figures = { uptimeMs: null, elections: null, quorumSize: null, ephemerals: null };
    const idle = { at, probeMs: 1, up: true, zxid: null, znodes: null, ...figures };
    if (server.process === null) return { ...idle, up: false, role: 'down', silence: 'refused' } as const;
    if (leader === null) return { ...idle, role: 'looking' } as const;
    const { elections, servesSince } = server.process;
    const last = voteOf(server).zxid;
    const first = makeZxid(BigInt(server.epoch), 0n);
    return {
      ...idle,
      role: server === leader ? 'leader' : 'follower',
      zxid: formatZxid(server === leader && last < first ? first : last),
      znodes: 5 + server.writes.length,
      ...(this.hasMntr && {
        uptimeMs: at - servesSince,
        elections,
        quorumSize: servers.length,
        ephemerals: 0,
      }),
    } as const;
  }

  probe(): void {
    this.ensemble.now += 5_000;
    const rows = this.listed.map((server) => ({ name: server.name, reading: this.readingOf(server) }));
    this.record = advanceRecord(this.record, rows);
    this.continuity = advanceContinuity(this.continuity, rows);
  }

  view(): RecoveryResponse {
    const { record, continuity, listed } = this;
    const { servers, leader, running, now } = this.ensemble;
    const stateOf = (server: Server): RecoveryMember['state'] => {
      if (!listed.includes(server)) return 'unlisted';
      return server.process === null ? 'stopped' : leader === null ? 'running' : 'serving';
    };
    const states = servers.map((server) => ({ name: server.name, isServing: stateOf(server) === 'serving' }));
    const advice = startAdviceOf({ layout: noLayout, record, continuity }, states, now);
    const outage = record.open === null ? record.last : { ...record.open, end: null };
    const members = servers.map((server, index): RecoveryMember => {
      const { name } = server;
      const state = stateOf(server);
      return {
        name,
        host: name,
        address: name,
        serverId: String(index + 1),
        isObserver: false,
        state,
        dataDir: '/data',
        dataLogDir: '/data',
        isFailing: state === 'stopped',
        stoppedAt: null,
        lastServed: record.served[name] ?? null,
        beforeOutage: outage?.before[name] ?? null,
        advice: advice[name] ?? null,
        isUnseen: state !== 'serving' && continuity.inHistory?.has(name) === false,
      };
    });
    const whileServing = running.length === servers.length ? 'healthy' : 'memberFailing';
    return {
      at: now,
      kind: 'ensemble',
      isBundled: false,
      chroot: '',
      members,
      epochs: null,
      situation: leader !== null ? whileServing : running.length === 0 ? 'stopped' : 'noQuorum',
      outage: outage && {
        since: outage.since,
        incidentSince: outage.since,
        stoppedAt: outage.stoppedAt,
        znodes: null,
        hasLostData: hasLostData(record),
        end: outage.end,
      },
    };
  }
}
