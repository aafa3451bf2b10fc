import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { isDescendant } from '@/lib/protocol/path';
import {
  namespaceReadsFromJson,
  parseNamespaceReads,
  type NamespaceReads,
} from '@/lib/services/core/command-output/namespace-reads';
import { parseSessionId } from '@/lib/protocol/session-id';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { largeZnodes } from '@/lib/services/core/clusters/large-znodes';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { queryMember, type MemberQuery } from '@/lib/services/core/probes/query-member';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { BackgroundReads } from '@/lib/services/core/running/background-reads';
import { sessionsIfCheap } from '../origins/client-lists';
import { growthTreeReader } from '../origins/find-origin';
import { clientHints, keysOf, type ClientHints } from '../analysis/client-hints';
import type { ClientsSnapshot } from '../analysis/client-hosts';
import { largeAnswers, type LargeAnswer } from '../analysis/limits';
import { sessionMonitorOf, type SessionDiagnosisFacts } from './session-facts';
import { heavyNamespace, largeBelow, type LargeBelow, type NamespaceSnapshot } from '../origins/heavy-reads';

/**
 * Queries members about their clients while the regular readings suggest an expensive or failing client. The cheap
 * query runs first, and after 90 seconds all queries run less often.
 */

/** Details about clients that were queried after a hint. Empty while nothing is wrong. */
export interface ClientFacts extends SessionDiagnosisFacts {
  /** Oldest first. */
  readonly snapshots: readonly ClientsSnapshot[];
  readonly namespaces: readonly NamespaceSnapshot[];
  /** Large znodes, by the name of their top-level ancestor. */
  readonly large: ReadonlyMap<string, LargeBelow>;
  readonly ownSession: bigint | null;
}

const everyMs = 4_000;
const fastPhaseMs = 90_000;
const slowEveryMs = 60_000;
/** Results are kept for this long after the last hint, because hints can be intermittent. */
const keptMs = 60_000;
const snapshotsMax = 8;
/** A top-level znode is searched if a reply from below it reached this share of the size limit. */
const nearShare = 0.9;
/** The search for large znodes is repeated after this time. */
const walkEveryMs = 600_000;

const readsQuery: MemberQuery<NamespaceReads> = {
  words: [{ word: 'mntr', read: parseNamespaceReads }],
  admin: { command: 'monitor', read: namespaceReadsFromJson },
};

class ClientMonitor {
  private snapshots: readonly ClientsSnapshot[] = [];
  private namespaces: readonly NamespaceSnapshot[] = [];
  private readonly large = new Map<string, LargeBelow>();
  private readonly walkedAt = new Map<string, number>();
  private readonly hinted = new Set<string>();
  /** When the newest hint first appeared. */
  private hintedSince = -Infinity;
  private hintedAt = -Infinity;
  private queriedAt = -Infinity;
  private readonly reads: BackgroundReads;
  /** For each member, the size of the largest reply whose znode was searched for. */
  private readonly explained = new Map<string, number>();

  constructor(private readonly cluster: ClusterSettings) {
    const message = 'members could not be asked about their clients';
    this.reads = new BackgroundReads(cluster, { event: 'clientsNotRead', message });
  }

  facts(): Omit<ClientFacts, keyof SessionDiagnosisFacts> {
    const { snapshots, namespaces, large } = this;
    const own = clusterSession(this.cluster).view().sessionId;
    return { snapshots, namespaces, large, ownSession: own === null ? null : parseSessionId(own) };
  }

  follow(hints: ClientHints, now: number): void {
    const keys = keysOf(hints);
    if (keys.length === 0) {
      if (Math.abs(now - this.hintedAt) > keptMs) this.forget();
      return;
    }
    if (keys.some((key) => !this.hinted.has(key))) this.hintedSince = now;
    for (const key of keys) this.hinted.add(key);
    this.hintedAt = now;
    const wait = now - this.hintedSince < fastPhaseMs ? everyMs : slowEveryMs;
    if (this.reads.isBusy || Math.abs(now - this.queriedAt) < wait) return;
    this.queriedAt = now;
    this.reads.begin(() => this.query(hints));
  }

  /** The session records every large znode that it sees, so reading the Stats is enough. */
  findLargest(answers: readonly LargeAnswer[], limit: number): void {
    const fresh = answers.find(({ member, bytes }) => this.explained.get(member) !== bytes);
    if (fresh === undefined || this.reads.isBusy) return;
    this.explained.set(fresh.member, fresh.bytes);
    this.reads.begin(async () => {
      const reads = await this.queryReads(fresh.member);
      for (const [name, { most }] of reads ?? []) if (most >= limit * nearShare) await this.findLarge(name);
    });
  }

  private forget(): void {
    if (this.hinted.size === 0) return;
    this.hinted.clear();
    this.snapshots = this.namespaces = [];
    this.large.clear();
    this.walkedAt.clear();
  }

  private async query({ heavy, shortLived, reconnecting }: ClientHints): Promise<void> {
    const read = await Promise.all(heavy.map(({ member }) => this.readNamespaces(member)));
    // Many small replies are not a problem.
    const names = read.filter((name) => name !== null);
    if (names.length + shortLived.length + reconnecting.length === 0) return;
    await this.readSessions();
    for (const name of new Set(names)) await this.findLarge(name);
  }

  private async queryReads(name: string): Promise<NamespaceReads | null> {
    const member = this.cluster.members.find((one) => memberName(one) === name);
    return member === undefined ? null : (await queryMember(this.cluster, member, readsQuery)).answer;
  }

  /** Returns the top-level znode below which large values or child lists are read. */
  private async readNamespaces(name: string): Promise<string | null> {
    const at = clock.now();
    const answer = await this.queryReads(name);
    if (answer === null) return null;
    const others = this.namespaces.filter((sample) => sample.member !== name);
    const own = this.namespaces.filter((sample) => sample.member === name).slice(-1);
    this.namespaces = [...others, ...own, { at, member: name, reads: answer }];
    return heavyNamespace(this.namespaces, name)?.name ?? null;
  }

  private async readSessions(): Promise<void> {
    const reading = await sessionsIfCheap(this.cluster);
    if (reading === null || reading.at === this.snapshots.at(-1)?.at) return;
    this.snapshots = [...this.snapshots, reading].slice(-snapshotsMax);
  }

  private async findLarge(name: string): Promise<void> {
    const now = clock.now();
    if (Math.abs(now - (this.walkedAt.get(name) ?? -Infinity)) < walkEveryMs) return;
    this.walkedAt.set(name, now);
    const { cluster } = this;
    const path = `/${name}`;
    const top = belowChroot(cluster, path) ?? (isDescendant(cluster.chroot, path) ? '/' : null);
    if (top === null) return void this.large.set(name, { top, znodes: [], isWhole: false });
    const known = largeZnodes(cluster.id)
      .list()
      .flatMap((near) => (isDescendant(near.path, top) ? [near.path] : []));
    this.large.set(name, await largeBelow(growthTreeReader(cluster), top, known));
  }
}

const monitorOf = perCluster('clientMonitor', (cluster: ClusterSettings) => new ClientMonitor(cluster));

export function clientFacts(
  cluster: ClusterSettings,
  trails: readonly MemberTrail[],
  answerLimit: number,
  now: number,
): ClientFacts {
  const monitor = monitorOf(cluster);
  monitor.findLargest(largeAnswers(trails, answerLimit), answerLimit);
  monitor.follow(clientHints(trails, now), now);
  return { ...monitor.facts(), ...sessionMonitorOf(cluster).facts(trails, answerLimit, now) };
}
