import 'server-only';
import { memberName, type Member } from '@/lib/base/connection-string';
import type { ClusterSettings } from '@/lib/config/settings';
import { epochOf, parseZxid } from '@/lib/protocol/zxid';
import { LastKnown } from '@/lib/services/core/probes/caches/last-known';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { queryMember, type MemberQuery } from '@/lib/services/core/probes/query-member';
import { leadsTo } from './leader-proof';
import { speakTls } from './quorum-addresses';

/**
 * Looks for the leader's quorum port on its host in the connection string. 3.4 lists no servers, and the names in a
 * server list may resolve only among the members.
 */

/** A check counts the leader's learners, so followers that join after an election can make it fail. Retry soon at first. */
const earlyTries = 3;
const retryMs = 1_000;
/** Later retries are rare, because each check opens a connection to the quorum port, which the leader logs as failed. */
const lateRetryMs = 600_000;
const previewEveryMs = 60_000;
const previewWaitMs = 5_000;

const portQuery: MemberQuery<number | null> = {
  words: [{ word: 'conf', read: (text) => Number(/^quorumPort=(\d+)/m.exec(text)?.[1]) || null }],
  admin: { command: 'configuration', read: () => null },
};

interface Leader {
  readonly member: Member;
  /** Changes with each election. */
  readonly term: string;
}

export class LeaderSearch {
  /** The verified quorum address of the leader from the last search. */
  found: Member | null = null;
  /** Whether any search has found a leader. If so, the addresses in the server list are known not to work. */
  hasSucceeded = false;
  private term: string | null = null;
  private failures = 0;
  private retryAt = -Infinity;
  private readonly previews = new LastKnown<readonly Member[]>(previewEveryMs, () => []);

  constructor(private readonly cluster: ClusterSettings) {}

  /**
   * Returns the leader's address, null if there is none, or `unknown` if it is too early to say. `named` are the addresses
   * in the server list, which the recorder has tried.
   */
  async find(named: readonly Member[], ageMaxMs: number): Promise<Member | null | 'unknown'> {
    const leader = await this.leader(ageMaxMs);
    const term = leader?.term ?? '';
    if (term !== this.term) {
      this.term = term;
      this.forget();
    }
    if (this.found === null && performance.now() >= this.retryAt) {
      this.found = leader && (await this.proven(leader.member, named));
      if (this.found === null) this.failures += 1;
      else this.hasSucceeded = true;
      this.retryAt = performance.now() + (this.failures < earlyTries ? retryMs : lateRetryMs);
    }
    return this.found ?? (this.failures < earlyTries ? 'unknown' : null);
  }

  forget(): void {
    this.found = null;
    this.failures = 0;
    this.retryAt = -Infinity;
  }

  /** The addresses that a search would try without a server list. It does not connect to them. */
  async preview(): Promise<readonly Member[]> {
    const read = async (): Promise<readonly Member[]> => {
      const leader = await this.leader(previewEveryMs);
      return leader === null ? [] : this.candidates(leader.member, []);
    };
    return (await this.previews.get(this.cluster.id, previewWaitMs, read)) ?? [];
  }

  private async leader(ageMaxMs: number): Promise<Leader | null> {
    const readings = await clusterProber(this.cluster).refresh(ageMaxMs);
    for (const member of this.cluster.members) {
      const reading = readings.get(memberName(member));
      if (reading?.up !== true || reading.role !== 'leader') continue;
      return { member, term: `${memberName(member)} ${epochOf(parseZxid(reading.zxid ?? '') ?? 0n)}` };
    }
    return null;
  }

  /** Without `conf`, it is not known which line of the server list is the leader's. */
  private async candidates(leader: Member, named: readonly Member[]): Promise<Member[]> {
    const own = (await queryMember(this.cluster, leader, portQuery)).answer;
    const ports = own === null ? new Set(named.map(({ port }) => port)) : [own];
    const tried = new Set(named.map(memberName));
    return [...ports]
      .map((port) => ({ host: leader.host, port }))
      .filter((one) => !tried.has(memberName(one)));
  }

  private async proven(leader: Member, named: readonly Member[]): Promise<Member | null> {
    const { cluster } = this;
    for (const address of await this.candidates(leader, named)) {
      if (!(await leadsTo(cluster, leader, address))) continue;
      // If the port requires TLS and the console has no certificate, return null, so that the recorder uses watches instead.
      return cluster.history.tls === null && (await speakTls(cluster, [address])) ? null : address;
    }
    return null;
  }
}
