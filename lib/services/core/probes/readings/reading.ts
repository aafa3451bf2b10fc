import { LRUCache } from 'lru-cache';
import type { FaultCode } from '@/lib/api/fault-code';
import { counters, gauges, type CounterName, type GaugeName } from '@/lib/api/measures';
import type { BlindSpot, MemberRole, MemberView, ProbeSource } from '@/lib/api/overview';
import type { Explained } from '@/lib/base/localized-text';
import { kindOfVersion } from '@/lib/client/capabilities';
import type { MovedName } from '@/lib/client/dial-fault';
import { numberOf, type SrvrAnswer } from '@/lib/services/core/command-output/state';
import { faultFields } from '@/lib/services/core/four-letter/fault-codes';
import type { Silence } from '../sources/silence';

/** The result of one probe of one member, built from mntr's keys (AdminServer's monitor uses the same) and srvr. */

type Measured = Pick<MemberView, 'version' | 'product' | 'productName' | 'zxid' | 'openFilesMax'> & {
  readonly [Figure in GaugeName | CounterName]: number | null;
};

/** The member's view of its ensemble, from mntr or AdminServer. A field is null if it is not reported. */
export interface EnsemblePart {
  /** The number of voters, according to this member. */
  readonly quorumSize: number | null;
  /** The number of a leader's followers that are in sync, without observers. */
  readonly syncedFollowers: number | null;
  /** The followers that the leader's configuration does not list as voters. Apache's `syncedFollowers` includes them. */
  readonly nonVotingFollowers: number | null;
  readonly syncedObservers: number | null;
  /** All learners connected to a leader, including those that are still syncing. */
  readonly learners: number | null;
  /** How often its process found that its data differs from the leader's. */
  readonly digestMismatches: number | null;
  readonly leaderUptimeMs: number | null;
  /** The number and total length of the leaderless periods that ended with this member as leader. */
  readonly leaderlessCount: number | null;
  readonly leaderlessSumMs: number | null;
  /** Elections its process took part in. */
  readonly elections: number | null;
  /** How often its process has synced as an observer. */
  readonly observerSyncs: number | null;
  /** The size of the largest reply that its process has sent to a client. */
  readonly largestAnswer: number | null;
  /** The size of a leader's last proposal; -1 before its first. */
  readonly lastProposalBytes: number | null;
}

/** Client counters since the member's process started. */
export interface ClientCounts {
  /** The total size of all replies. */
  readonly answerBytes: number | null;
  /** New and resumed sessions. */
  readonly connects: number | null;
  /** The subset of `connects` that resumed a session on a new connection. */
  readonly reconnects: number | null;
  /** Only the leader or a standalone server expires sessions. */
  readonly expiredSessions: number | null;
  readonly failedHandshakes: number | null;
  /** Logins that were refused, and failed handshakes. */
  readonly failedLogins: number | null;
}

/** What the console knows about its own traffic. */
interface OwnPart {
  /** The time from sending `srvr` to its reply, which includes the network's round trip. */
  readonly wordMs: number | null;
  /** When the member read its counters, as nearly as is known. That may be well after `at`. */
  readonly countedAt: number | null;
  /** The console's connections, which `connections` leaves out. Null after the console starts, until the number is exact. */
  readonly ownConnections: number | null;
  /** The part of `packetsReceived` that the console has sent. Only its increase has a meaning. */
  readonly ownRequests: number | null;
}

/** The leader's count of its voting followers that are in sync. */
export interface LeaderCount {
  readonly at: number;
  readonly followers: number;
  /** The highest count in this epoch. */
  readonly highest: number;
  /** When the count last rose, or first fell below `highest`, whichever is later. */
  readonly since: number;
}

/** What the answers at a shared address show about the ensemble. */
export interface SharedFacts {
  /** Successive connections reach different members. Otherwise the address may only have moved to another one. */
  readonly isSpread: boolean;
  /** The last answer in each role, unless a newer epoch or the loss of the quorum contradicts it. */
  readonly answers: readonly {
    readonly role: MemberRole;
    readonly at: number;
    readonly version: string | null;
  }[];
  /** A leader has reported a zxid of the same epoch as the reading's. */
  readonly isLeadersEpoch: boolean;
  readonly count: LeaderCount | null;
  /** The longest queue among the members that answered this probe. */
  readonly outstanding: number | null;
  /** Since when the members have completed no write, although requests wait. */
  readonly stalledSince: number | null;
  /** Like `stalledSince`, but set as soon as a stall is suspected. */
  readonly waitingSince: number | null;
  /** Requests may have begun to wait, so the next reading should come soon. */
  readonly isQueueing: boolean;
}

export interface ProbeReading extends Measured, EnsemblePart, ClientCounts, OwnPart {
  readonly at: number;
  readonly up: boolean;
  readonly role: MemberRole;
  readonly source: ProbeSource;
  readonly probeMs: number;
  /** The part of `probeMs` during which the console was too busy to read a reply. */
  readonly lateMs?: number;
  /** The part of `answerBytes` that the console's own tree walks have read. Only its increase has a meaning. */
  readonly scannedBytes?: number;
  /** The part of `watches` that the console's session has set. */
  readonly ownWatches?: number;
  /** When several members were last shown to answer at this address. If set, any of them may have given this reading. */
  readonly sharedAt?: number | null;
  /** When another member may last have taken over the address. Counters must not be compared across this time. */
  readonly switchedAt?: number | null;
  /** Only for a shared address. Its `zxid` is the highest of its members. */
  readonly shared?: SharedFacts | null;
  /** Set if the console caused the failure, or may have. Such a reading says nothing about the member. */
  readonly inconclusive?: 'late' | 'exhausted';
  readonly fault: string | null;
  readonly faultCode?: FaultCode | undefined;
  /** Why the member did not answer. Absent if it answered. */
  readonly silence?: Silence | undefined;
  /** Set if `silence` is `moved`. */
  readonly moved?: MovedName | undefined;
  /** Set if `silence` is `hop`. */
  readonly hop?: Explained | undefined;
  readonly blindSpots: readonly BlindSpot[];
}

const figures = Object.entries({ ...gauges, ...counters }).map(
  ([name, { mntr }]) => [name as GaugeName | CounterName, mntr] as const,
);

/** The numbers that have no chart, by their keys in mntr. */
const otherNumbers = [
  ['openFilesMax', 'max_file_descriptor_count'],
  ['quorumSize', 'quorum_size'],
  ['syncedFollowers', 'synced_followers'],
  ['nonVotingFollowers', 'synced_non_voting_followers'],
  ['syncedObservers', 'synced_observers'],
  ['learners', 'learners'],
  ['digestMismatches', 'digest_mismatches_count'],
  ['leaderUptimeMs', 'leader_uptime'],
  ['leaderlessCount', 'cnt_leader_unavailable_time'],
  ['leaderlessSumMs', 'sum_leader_unavailable_time'],
  ['elections', 'cnt_election_time'],
  ['observerSyncs', 'cnt_observer_sync_time'],
  ['largestAnswer', 'max_client_response_size'],
  ['lastProposalBytes', 'last_proposal_size'],
  ['answerBytes', 'response_bytes'],
  ['connects', 'connection_request_count'],
  ['reconnects', 'connection_revalidate_count'],
  ['expiredSessions', 'stale_sessions_expired'],
  ['failedHandshakes', 'unsuccessful_handshake'],
  ['failedLogins', 'auth_failed_count'],
] as const satisfies readonly (readonly [keyof ProbeReading, string])[];

const numbers = [...figures, ...otherNumbers];
type Numbers = { [Name in (typeof numbers)[number][0]]: number | null };

export const monitorKeys = ['version', 'server_state', 'followers', ...numbers.map(([, key]) => key)];

export const nothingMeasured: Measured & EnsemblePart & ClientCounts & OwnPart = {
  ...(Object.fromEntries(numbers.map(([name]) => [name, null])) as Numbers),
  version: null,
  product: null,
  productName: null,
  zxid: null,
  wordMs: null,
  countedAt: null,
  ownConnections: null,
  ownRequests: null,
};

export const unread: ProbeReading = {
  ...nothingMeasured,
  at: 0,
  up: false,
  role: 'unknown',
  source: 'none',
  probeMs: 0,
  lateMs: 0,
  scannedBytes: 0,
  ownWatches: 0,
  sharedAt: null,
  switchedAt: null,
  shared: null,
  blindSpots: [],
  ...faultFields({ code: 'firstReading' }),
};

type Time = 'at' | 'probeMs';
/** A reading without its times, and with optional measurements. */
export type ReadingParts = Omit<ProbeReading, Time | keyof typeof nothingMeasured> &
  Partial<typeof nothingMeasured>;

/**
 * Builds a reading from a copy of one template, so that all readings share a V8 object shape. Adding fields one by one
 * would create new shapes, which V8 would have to keep collecting.
 */
export function readingOf(
  time: Pick<ProbeReading, Time>,
  fields: ReadingParts,
  measured = nothingMeasured,
): ProbeReading {
  return Object.assign({ ...unread, faultCode: undefined }, measured, fields, time);
}

export const isShared = ({ sharedAt = null }: Pick<ProbeReading, 'sharedAt'>): boolean => sharedAt !== null;

/** Whether the member accepted the probe's connection, and closed it without an answer. */
export const closes = ({ blindSpots }: ProbeReading): boolean =>
  blindSpots.some(({ what }) => what === 'closes');

/** Whether the counters of two readings may be those of different members. */
export const isSwitchBetween = (
  before: Pick<ProbeReading, 'at'>,
  after: Pick<ProbeReading, 'switchedAt'>,
): boolean => (after.switchedAt ?? -Infinity) > before.at;

/** Covers clock skew and probe duration. */
export const uptimeSlackMs = 2_000;

/**
 * Returns when the member began to serve, on the console's clock. It is a range, because the uptime was taken at some
 * point during the probe, which is long if the member pauses.
 */
export function startOf({
  at,
  probeMs,
  uptimeMs,
}: ProbeReading): { earliest: number; latest: number } | null {
  return uptimeMs === null ? null : { earliest: at - uptimeMs, latest: at + probeMs - uptimeMs };
}

export function roleOf(mode: string | null | undefined): MemberRole {
  switch (mode) {
    case 'leader':
    case 'follower':
    case 'observer':
    case 'standalone':
      return mode;
    case 'read-only':
      return 'readOnly';
    default:
      return 'unknown';
  }
}

/** Apache's version string starts with `3.8.4-<commit>`. The bundled server adds its own name. */
export function productOf(version: string | null): ProbeReading['product'] {
  if (version === null) return null;
  if (/zoodeck/i.test(version)) return 'zoodeck';
  return /^\d+\.\d+\.\d+-/.test(version) ? 'apache' : null;
}

const productNames = { apache: 'Apache ZooKeeper', zoodeck: 'Zoodeck' } as const;

export function productNameOf(version: string | null): string | null {
  if (kindOfVersion(version)?.product === 'keeper') return 'ClickHouse Keeper';
  const product = productOf(version);
  return product && productNames[product];
}

/** Shortens `3.8.4-<commit>, built on …` to `3.8.4`, also with the two hyphens of 3.6. Other suffixes remain. */
export function shortVersion(version: string | null): string | null {
  const release = version?.split(',')[0]?.trim() ?? '';
  if (release === '') return null;
  return release.replace(/-(-?[0-9a-f]{40}|\$\{[^}]*\}|)$/, '');
}

type Release = Pick<Measured, 'version' | 'product' | 'productName'>;
const releases = new LRUCache<string, Release>({ max: 100 });

/** Readings share these texts. They are copies, because a substring would keep the whole reply in memory. */
function releaseOf(reported: string | null): Release {
  let release = releases.get(reported ?? '');
  if (release === undefined) {
    const version = reported && Buffer.from(reported).toString();
    release = {
      version: shortVersion(version),
      product: productOf(version),
      productName: productNameOf(version),
    };
    releases.set(version ?? '', release);
  }
  return release;
}

/** `values` has mntr's keys without `zk_`. */
export function fromMonitor(values: ReadonlyMap<string, string>): typeof nothingMeasured {
  const measured = Object.assign({ ...nothingMeasured }, releaseOf(values.get('version') ?? null));
  const fields: Numbers = measured;
  for (const [name, key] of numbers) fields[name] = numberOf(values.get(key));
  // `followers` is the name of `learners` before 3.6. It includes observers too.
  fields.learners ??= numberOf(values.get('followers'));
  return measured;
}

export function fromSrvr(answer: SrvrAnswer): typeof nothingMeasured {
  return {
    ...nothingMeasured,
    ...releaseOf(answer.version),
    zxid: answer.zxid,
    latencyMin: answer.latencyMs?.min ?? null,
    latencyAvg: answer.latencyMs?.avg ?? null,
    latencyMax: answer.latencyMs?.max ?? null,
    connections: answer.connections,
    outstanding: answer.outstanding,
    znodes: answer.nodeCount,
    packetsReceived: answer.received,
    packetsSent: answer.sent,
    lastProposalBytes: answer.lastProposalBytes,
  };
}
