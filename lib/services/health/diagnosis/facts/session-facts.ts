import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { minuteMs } from '@/lib/base/duration';
import {
  connectionsBytes,
  ownReadBytesMax,
  readingEveryMs,
  sessionsBytes,
} from '@/lib/api/member-facts/reading-costs';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { parentPath } from '@/lib/protocol/path';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { requestLimit } from '@/lib/services/core/clusters/request-limit';
import { dumpFromJson, parseDump } from '@/lib/services/core/command-output/dump';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { queryMember } from '@/lib/services/core/probes/query-member';
import { BackgroundReads } from '@/lib/services/core/running/background-reads';
import {
  clusterConnections,
  clusterSessions,
  type SessionReading,
} from '@/lib/services/ensemble/sessions/session-reading';
import { figureOf } from '../evidence/differences';
import { expectsExpiries } from '../analysis/expiring-sessions';
import {
  isLargeSession,
  largestSessionOf,
  needsEphemerals,
  type EphemeralsRead,
  type LargestSession,
} from '../analysis/large-sessions';
import { SessionEndings, type SessionEnding, type SessionListing } from '../analysis/session-endings';

/** Reads the sessions while the regular readings suggest that some expire, or that one has too many ephemerals. */

export interface SessionDiagnosisFacts {
  /** The sessions that ended while some were expiring, oldest first. */
  readonly endings: readonly SessionEnding[];
  /** Set only if its ephemerals are near the limit. */
  readonly largest: LargestSession | null;
}

/** The pause between readings is longer after the first minutes, and grows with the size of the replies. */
const pace = { fastMs: 4_000, fastForMs: 2 * minuteMs, slowMs: 20_000, bytesPerMs: 20 };

const dumpQuery = {
  words: [{ word: 'dump', read: parseDump }],
  admin: { command: 'dump', read: dumpFromJson },
} as const;

const countsOf = (trails: readonly MemberTrail[]) => trails.flatMap(({ readings }) => readings.at(-1) ?? []);

const connectionsCost = (trails: readonly MemberTrail[]): number =>
  connectionsBytes(countsOf(trails).map(({ connections }) => connections));

function listingOf(cluster: ClusterSettings, reading: SessionReading): SessionListing {
  const { at, sessions, ephemerals, sources } = reading;
  const parentOf = (id: bigint) => {
    const path = ephemerals?.get(id)?.[0];
    return path === undefined ? null : belowChroot(cluster, Buffer.from(parentPath(path)).toString());
  };
  const isCut = sources.some(({ truncated }) => truncated);
  return {
    at,
    connections: new Map(
      [...sessions].flatMap(([id, { connection }]) => (connection ? [[id, connection]] : [])),
    ),
    isWhole: !isCut && reading.coverage === 'complete',
    living: ephemerals === null || isCut ? null : new Map(sessions.keys().map((id) => [id, parentOf(id)])),
  };
}

class SessionMonitor {
  private readonly endings = new SessionEndings();
  private readonly reads: BackgroundReads;
  private followedSince: number | null = null;
  private sightedAt = -Infinity;
  private dumpedAt = -Infinity;
  private ephemerals: EphemeralsRead | null = null;
  private largest: LargestSession | null = null;

  constructor(private readonly cluster: ClusterSettings) {
    const message = 'members could not be asked about their sessions';
    this.reads = new BackgroundReads(cluster, { event: 'sessionsNotRead', message });
  }

  facts(trails: readonly MemberTrail[], limit: number, now: number): SessionDiagnosisFacts {
    if (expectsExpiries(trails, now)) this.followedSince ??= now;
    else if (this.followedSince !== null) {
      this.followedSince = null;
      this.endings.pause();
    }
    const count = figureOf(trails, 'ephemerals');
    // Otherwise, other sessions could later bring the count up again, and with it the old warning.
    if (count !== null && count < (this.largest?.count ?? 0) / 2) this.largest = null;
    if (!this.reads.isBusy) {
      if (needsEphemerals(trails, this.cluster.juteMaxBuffer ?? limit, this.ephemerals, now))
        this.reads.begin(() => this.readEphemerals(trails, count!));
      else this.follow(trails, now);
    }
    return { endings: this.endings.list(), largest: this.largest };
  }

  /** Whether a member has ever listed the ephemerals. */
  get hasListedEphemerals(): boolean {
    return (this.ephemerals?.replyBytes ?? 0) > 0;
  }

  private follow(trails: readonly MemberTrail[], now: number): void {
    const { cluster, followedSince } = this;
    if (followedSince === null) return;
    const cost = connectionsCost(trails);
    const wholeCost = sessionsBytes(countsOf(trails));
    const leastMs = now - followedSince < pace.fastForMs ? pace.fastMs : pace.slowMs;
    if (cost > ownReadBytesMax || Math.abs(now - this.sightedAt) < Math.max(leastMs, cost / pace.bytesPerMs))
      return;
    const previousAt = this.sightedAt;
    this.sightedAt = now;
    const dumps =
      wholeCost <= ownReadBytesMax &&
      Math.abs(now - this.dumpedAt) >= Math.max(readingEveryMs, wholeCost / pace.bytesPerMs);
    this.reads.begin(async () => {
      const reading = dumps ? await clusterSessions(cluster).fresh(now) : null;
      // A shared reading may be older than the last list of connections.
      if (reading !== null && reading.at > previousAt) {
        this.dumpedAt = reading.at;
        this.endings.add(listingOf(cluster, reading));
      } else this.endings.add({ ...(await clusterConnections(cluster).fresh(now)), living: null });
    });
  }

  /** Every member knows all ephemerals, so the leader is spared. */
  private async readEphemerals(trails: readonly MemberTrail[], ephemerals: number): Promise<void> {
    const { cluster } = this;
    const at = clock.now();
    const isLarge = this.largest !== null;
    this.ephemerals = { at, ephemerals, replyBytes: this.ephemerals?.replyBytes ?? 0, isLarge };
    const serving = trails.filter(({ readings }) => (readings.at(-1)?.ephemerals ?? null) !== null);
    const { name } = serving.find(({ readings }) => readings.at(-1)!.role !== 'leader') ?? serving[0]!;
    const member = cluster.members.find((one) => memberName(one) === name)!;
    const [limit, { answer, source }] = await Promise.all([
      requestLimit(cluster),
      queryMember(cluster, member, dumpQuery),
    ]);
    if (answer === null) return;
    const top = largestSessionOf(answer.ephemerals, (path) => belowChroot(cluster, path));
    const large = top !== null && isLargeSession(top.bytes, limit.bytes) ? top : null;
    this.ephemerals = { at, ephemerals, replyBytes: source.bytes, isLarge: large !== null };
    const asksAddress = large !== null && connectionsCost(trails) <= ownReadBytesMax;
    const reading = asksAddress ? await clusterConnections(cluster).fresh(clock.now()) : null;
    this.largest = large && { ...large, at, address: reading?.connections.get(large.id)?.address ?? null };
  }
}

export const sessionMonitorOf = perCluster(
  'sessionMonitor',
  (cluster: ClusterSettings) => new SessionMonitor(cluster),
);
