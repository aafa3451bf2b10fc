import { counters, gauges, type CounterName, type GaugeName } from '@/lib/api/measures';
import type { BlindSpot, MemberRole, MemberView, ProbeSource } from '@/lib/api/overview';
import type { Explained } from '@/lib/base/words';
import { kindOfVersion } from '@/lib/client/capabilities';
import type { MovedName } from '@/lib/client/dial-fault';
import { numberOf, type SrvrAnswer } from '../command-output/state';
import type { Silence } from './silence';

/**
 * One probe of one member, whatever it was read by. Pure: from the keys of mntr (which AdminServer's monitor shares) and
 * the lines of srvr to one record.
 */

type Measured = Pick<MemberView, 'version' | 'product' | 'productName' | 'zxid' | 'openFilesMax'> & {
  readonly [Figure in GaugeName | CounterName]: number | null;
};

/** What mntr and AdminServer tell of the member's part in its ensemble; null where they do not. */
export interface EnsemblePart {
  /** Voters of the ensemble, as the member counts them. */
  readonly quorumSize: number | null;
  /** A leader's followers that are level with it, observers not counted. */
  readonly syncedFollowers: number | null;
  readonly syncedObservers: number | null;
  /** All that are connected to a leader, also those that it still brings level. */
  readonly learners: number | null;
  /** How often its process found that its data differs from the leader's. */
  readonly digestMismatches: number | null;
  /** How long a leader has led, milliseconds. */
  readonly leaderUptimeMs: number | null;
  /** How often, and how long together, it was without a leader before it led. */
  readonly leaderlessCount: number | null;
  readonly leaderlessSumMs: number | null;
  /** Elections its process took part in. */
  readonly elections: number | null;
  /** How often its process was brought level as an observer. */
  readonly observerSyncs: number | null;
  /** The largest answer that its process gave a client. */
  readonly largestAnswer: number | null;
  /** The size of a leader's last proposal; -1 before its first. */
  readonly lastProposalBytes: number | null;
}

/** What its process counted of its clients since it started. */
export interface ClientCounts {
  /** Bytes of all answers. */
  readonly answerBytes: number | null;
  /** Sessions that were opened or came back. */
  readonly connects: number | null;
  /** Of these, sessions that came back over a new connection. */
  readonly reconnects: number | null;
  readonly failedHandshakes: number | null;
  /** Logins that were refused, and failed handshakes. */
  readonly failedLogins: number | null;
}

export interface Reading extends Measured, EnsemblePart, ClientCounts {
  readonly at: number;
  readonly up: boolean;
  readonly role: MemberRole;
  readonly source: ProbeSource;
  readonly probeMs: number;
  /** For so much of that time, the console could not have taken an answer. */
  readonly lateMs?: number;
  readonly fault: string | null;
  /** How it did not answer; absent where it did. */
  readonly silence?: Silence | undefined;
  /** Present where its silence is `moved`. */
  readonly moved?: MovedName | undefined;
  /** Present where its silence is `hop`. */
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
  ['failedHandshakes', 'unsuccessful_handshake'],
  ['failedLogins', 'auth_failed_count'],
] as const satisfies readonly (readonly [keyof Reading, string])[];

const numbers = [...figures, ...otherNumbers];
type Numbers = { [Name in (typeof numbers)[number][0]]: number | null };

/** What a probe reads of mntr. */
export const monitorKeys = ['version', 'server_state', ...numbers.map(([, key]) => key)];

export const nothingMeasured: Measured & EnsemblePart & ClientCounts = {
  ...(Object.fromEntries(numbers.map(([name]) => [name, null])) as Numbers),
  version: null,
  product: null,
  productName: null,
  zxid: null,
};

export const unread: Reading = {
  ...nothingMeasured,
  at: 0,
  up: false,
  role: 'unknown',
  source: 'none',
  probeMs: 0,
  lateMs: 0,
  blindSpots: [],
  fault: 'It is being read for the first time.',
};

type Time = 'at' | 'probeMs';
/** All of a reading but its time; of what is measured, what differs. */
export type ReadingParts = Omit<Reading, Time | keyof typeof nothingMeasured> &
  Partial<typeof nothingMeasured>;

/**
 * Puts what was measured and what else is told together, in a copy of one object: all readings have one layout then. One that
 * is put together field by field gets a layout of its own, and V8 is kept busy with clearing these away.
 */
export function readingOf(
  time: Pick<Reading, Time>,
  told: ReadingParts,
  measured = nothingMeasured,
): Reading {
  return Object.assign({ ...unread }, measured, told, time);
}

/** The role named by `server_state` or `Mode:`. */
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

/** Apache's version line begins `3.8.4-<commit>`; the bundled server's names itself behind that. */
export function productOf(version: string | null): Reading['product'] {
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

/** `3.8.4` from `3.8.4-<commit>, built on …`; what a product adds that is no commit stays: `3.8.4-zoodeck-0.1.0`. */
export function shortVersion(version: string | null): string | null {
  const release = version?.split(',')[0]?.trim() ?? '';
  if (release === '') return null;
  return release.replace(/-([0-9a-f]{40}|\$\{[^}]*\}|)$/, '');
}

/** A text cut out of an answer keeps the whole answer in memory, for as long as readings are kept. */
function copied(text: string | null): string | null {
  return text && Buffer.from(text).toString();
}

/** What mntr's keys (without `zk_`) tell. */
export function fromMonitor(values: ReadonlyMap<string, string>): typeof nothingMeasured {
  const version = values.get('version') ?? null;
  const measured = {
    ...nothingMeasured,
    version: copied(shortVersion(version)),
    product: productOf(version),
    productName: productNameOf(version),
  };
  const told: Numbers = measured;
  for (const [name, key] of numbers) told[name] = numberOf(values.get(key));
  return measured;
}

/** What srvr's lines tell. */
export function fromSrvr(answer: SrvrAnswer): typeof nothingMeasured {
  return {
    ...nothingMeasured,
    version: copied(shortVersion(answer.version)),
    product: productOf(answer.version),
    productName: productNameOf(answer.version),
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
