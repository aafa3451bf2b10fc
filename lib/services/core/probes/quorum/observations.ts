import type { EvidenceSource } from '@/lib/api/evidence';
import type { Member } from '@/lib/base/connection-string';
import { type EnsembleConfig, serverOfMember } from '../membership/ensemble-config';
import { isFlapping, type MemberRow } from '../readings/member-row';
import type { OwnList } from '../membership/own-list';
import { closes, type ProbeReading } from '../readings/reading';
import type { Silence } from '../sources/silence';

/** Turns readings into observations: typed facts with a source and a time. It draws no conclusion. Pure. */

type None = Record<never, never>;

/**
 * The values of each kind. Its text is in lib/i18n/en/server/evidence.ts.
 *
 * A new kind also needs its permission in lib/services/health/diagnosis/evidence/evidence.ts.
 */
interface ObservationValues {
  serves: { role: 'leader' | 'follower' | 'observer' | 'standalone' };
  readOnly: None;
  /** It replies that it serves no requests. */
  notServing: None;
  /** It answers, but reports no role. */
  hidesRole: None;
  /** It accepts a connection and closes it without an answer. */
  closes: None;
  silent: { how: Silence };
  /** The console has no usable reading. */
  unread: { why: 'notYet' | 'hop' | 'overloaded' };
  session: None;
  syncedFollowers: { count: number };
  syncedObservers: { count: number };
  serverId: { id: string };
  voters: { count: number };
  /** The ids of the voters in a member's own server list. */
  ownVoters: { voters: string };
  zxidAdvanced: { from: string; to: string };
  zxidStill: { seconds: number };
  outstanding: { count: number };
  probeWaits: { seconds: number };
  /** It applied writes for this long without an fsync. */
  noLogWrites: { seconds: number };
  zxidBack: { from: string; to: string };
  emptied: { from: number; to: number };
  differsAtZxid: { by: string; zxid: string; other: string; own: number; others: number };
  digestMismatches: { count: number };
  /** `count` elections led to this epoch. */
  elected: { epoch: number; count: number };
  /** The oldest znodes are not the ones that the console saw before. */
  otherZnodes: None;
  started: None;
  /** It stopped serving, and no restart was seen. */
  stoppedServing: None;
  /** It alternates between replying that it does not serve and closing connections. */
  flaps: None;
  /** Two addresses that report the same id lead to different processes. */
  otherProcess: { other: string };
  /** Their server lines have no quorum address in common. */
  otherServers: { other: string };
  openFiles: { open: number; max: number };
  connectionLimit: { limit: number };
  /** The console's probes of the last minute, in milliseconds. */
  probeTimes: { count: number; fastest: number; slowest: number };
  probeLatency: { what: 'write' | 'sync'; count: number; ms: number };
  meanTime: { what: 'fsync' | 'update' | 'read'; count: number; ms: number };
  /** Per second. */
  rate: { what: 'bytes' | 'sessions'; count: number };
  grew: { what: string; from: number; to: number };
  expiredSessions: { count: number };
  sessionsEnded: { host: string; count: number; silent: 'yes' | 'no' };
  ephemeralPaths: { count: number; bytes: number };
  reconnects: { count: number };
  sameSession: { client: string; seen: 'yes' | 'no' };
  largestResponse: { bytes: number };
  /** Requests for a session that the member did not answer in the last minute. */
  unanswered: { count: number };
  noSession: None;
  /** `at` is its end. Without a member, all writes waited. */
  stalled: { seconds: number; where: 'member' | 'all' };
  /** How many of a series of stalls had this effect. */
  duringStalls: { what: 'paused' | 'fsync' | 'reconnects' | 'expired'; count: number };
  clientsFell: { from: number; to: number };
  hostConnections: { host: string; count: number };
  logLine: { line: string };
}

export type ObservationKind = keyof ObservationValues;

export type Observation<Kinds extends ObservationKind = ObservationKind> = {
  [Kind in Kinds]: {
    readonly kind: Kind;
    readonly member: string | null;
    readonly source: EvidenceSource;
    readonly at: number;
    readonly values: ObservationValues[Kind];
  };
}[Kinds];

export const observed = <Kind extends ObservationKind>(
  kind: Kind,
  member: string | null,
  source: EvidenceSource,
  at: number,
  values: ObservationValues[Kind],
) => ({ kind, member, source, at, values }) as Observation<Kind>;

/** How the console's last attempt to read a member went. */
export type Contact = Observation<
  'serves' | 'readOnly' | 'notServing' | 'flaps' | 'hidesRole' | 'closes' | 'silent' | 'unread'
>;

/** The part of a member's `conf` that conclusions need. */
export interface ReportedConfig {
  readonly at: number;
  readonly serverId: string | null;
  readonly membership: EnsembleConfig | null;
  /** The leader drops a member that has not answered for this long, which is syncLimit + 1 ticks. */
  readonly dropsAfterMs: number | null;
  readonly maxClientCnxns: number | null;
  /** Equal for two addresses of one process. */
  readonly fingerprint: string;
}

export interface MemberSources {
  readonly member: Member;
  readonly row: MemberRow;
  /** The readings of the last minutes, oldest first. */
  readonly readings?: readonly ProbeReading[];
  readonly report?: ReportedConfig | undefined;
  readonly list?: OwnList | undefined;
}

export interface OtherSources {
  /** The console's session, while it is connected to a member that accepts writes. */
  readonly session?: { readonly member: string; readonly at: number; readonly timeoutMs: number } | null;
  /** While the console is overloaded, readings from before this time say nothing about the present. */
  readonly staleBefore?: number | undefined;
}

export interface ObservedMember {
  readonly name: string;
  readonly member: Member;
  readonly row: MemberRow;
  readonly readings: readonly ProbeReading[];
  readonly report: ReportedConfig | undefined;
  readonly list: OwnList | undefined;
  readonly contact: Contact;
  /** Since when it has not answered. Null if it answers, or was not read. */
  readonly quietSince: number | null;
  /** Set only if the session proves that a member that does not answer still serves. */
  readonly session: Observation<'session'> | null;
  /** The id that its current process has reported. */
  readonly reportedId: Observation<'serverId'> | null;
  /** That id, or else the one it reported earlier, or that of the server line with its address. */
  readonly id: string | null;
  /** The last reading in which it served as part of an ensemble. */
  readonly served: ProbeReading | null;
}

export const sourceOf = ({ source }: ProbeReading): EvidenceSource =>
  source === 'client' || source === 'none' ? 'connection' : source;

const isQuiet = (reading: ProbeReading): boolean =>
  !reading.up || reading.silence !== undefined || closes(reading);

export const servesInEnsemble = ({ role }: ProbeReading): boolean =>
  role === 'leader' || role === 'follower' || role === 'observer';

/** Whether the probe timed out. A process that exits closes its connections, but a dead host or a paused process does not. */
export const isTimeout = (contact: Contact): boolean =>
  contact.kind === 'silent' && ['hangs', 'unreachable', 'noRoute'].includes(contact.values.how);

function contactOf({ name, reading, since }: MemberRow, staleBefore: number): Contact {
  if (reading === null) return observed('unread', name, 'console', since, { why: 'notYet' });
  const { at, role, silence } = reading;
  if (at < staleBefore) return observed('unread', name, 'console', at, { why: 'overloaded' });
  if (silence === 'hop') return observed('unread', name, 'connection', at, { why: 'hop' });
  if (silence !== undefined || role === 'down')
    return observed('silent', name, 'connection', at, { how: silence ?? 'unreachable' });
  if (role === 'unknown')
    return observed(closes(reading) ? 'closes' : 'hidesRole', name, 'connection', at, {});
  if (role === 'looking') return observed('notServing', name, sourceOf(reading), at, {});
  if (role === 'readOnly') return observed('readOnly', name, sourceOf(reading), at, {});
  return observed('serves', name, sourceOf(reading), at, { role });
}

function quietSinceOf({ reading, since }: MemberRow, readings: readonly ProbeReading[]): number {
  const first = readings[readings.findLastIndex((one) => !isQuiet(one)) + 1]?.at ?? reading!.at;
  return reading!.up ? first : Math.min(first, since);
}

export function observeMember(
  { member, row, readings = row.reading === null ? [] : [row.reading], report, list }: MemberSources,
  config: EnsembleConfig | null,
  { session = null, staleBefore = -Infinity }: OtherSources,
): ObservedMember {
  const { name } = row;
  const own = contactOf(row, staleBefore);
  const flaps = own.kind === 'closes' && isFlapping(row) && session?.member !== name;
  const contact = flaps ? observed('flaps', name, 'console', own.at, {}) : own;
  const quietSince =
    contact.kind === 'silent' || contact.kind === 'closes' ? quietSinceOf(row, readings) : null;
  // A session stays connected to a paused member until it times out, so after a probe's timeout it proves nothing until then.
  const provesServing =
    session?.member === name &&
    quietSince !== null &&
    (!isTimeout(contact) || session.at - quietSince > session.timeoutMs);
  const id = report?.serverId ?? null;
  const isCurrent = id !== null && (list?.id ?? id) === id && report!.at >= (row.starts.at(-1) ?? 0);
  return {
    name,
    member,
    row,
    readings,
    report,
    list,
    contact,
    quietSince,
    session: provesServing ? observed('session', name, 'session', session.at, {}) : null,
    reportedId: isCurrent ? observed('serverId', name, 'conf', report!.at, { id }) : null,
    id: list?.id ?? id ?? (config && serverOfMember(config, member)?.id) ?? null,
    served: readings.findLast(servesInEnsemble) ?? null,
  };
}

export const servingRole = ({ contact }: ObservedMember) =>
  contact.kind === 'serves' ? contact.values.role : null;

/** Whether it replies that it is in no quorum. */
export const hasNoLeader = ({ contact }: ObservedMember): boolean =>
  contact.kind === 'notServing' || contact.kind === 'readOnly' || contact.kind === 'flaps';

/** A member that cannot join closes most connections, so an earlier reply that it does not serve remains valid. */
const replyValidMs = 30_000;

export function wasJustLooking({ readings, contact, served }: ObservedMember): boolean {
  const at = readings.findLast(({ role }) => role === 'looking')?.at ?? -Infinity;
  return contact.at - at <= replyValidMs && at > (served?.at ?? -Infinity);
}

/**
 * Whether the member has no leader. A recent reply to that effect still counts if it closed the last probe, or if the
 * last probe of a shared address failed, which may have reached a member that is down.
 */
export const isLooking = (one: ObservedMember): boolean =>
  hasNoLeader(one) ||
  ((one.contact.kind === 'closes' || (one.contact.kind === 'silent' && one.row.sharedAt !== null)) &&
    wasJustLooking(one));

/** Whether its answers come from all members that the address leads to. */
export const isSpread = ({ row }: ObservedMember): boolean => row.reading?.shared?.isSpread === true;

export const isKeeper = ({ served }: ObservedMember): boolean => served?.productName === 'ClickHouse Keeper';

export const isRefused = ({ contact }: ObservedMember): boolean =>
  contact.kind === 'silent' && contact.values.how === 'refused';

/** Uptimes are taken at some time during a probe. */
const sameStartMs = 2_000;

/** Whether two addresses may lead to one process, as `localhost` and `127.0.0.1` do. */
export function mayBeSameProcess(one: ObservedMember, other: ObservedMember): boolean {
  if (one.id === null || one.report === undefined || one.report.fingerprint !== other.report?.fingerprint)
    return false;
  const left = one.row.reading!;
  const right = other.row.reading!;
  if (left.role !== right.role) return false;
  if (left.uptimeMs === null || right.uptimeMs === null) return true;
  const apartMs = Math.abs(left.at - left.uptimeMs - (right.at - right.uptimeMs));
  return apartMs <= sameStartMs + left.probeMs + right.probeMs;
}

/** Keeps one address of each process. */
export const distinctProcesses = (members: readonly ObservedMember[]): ObservedMember[] =>
  members.filter((one, index) => !members.slice(0, index).some((other) => mayBeSameProcess(one, other)));

/** Returns when the last of these members was first seen in its current role. */
export function lastChange(members: readonly ObservedMember[]): number {
  const changes = members.map(
    ({ readings, row }) =>
      readings[readings.findLastIndex(({ role }) => role !== row.reading?.role) + 1]?.at ?? 0,
  );
  return Math.max(0, ...changes);
}

/** Readings of one round begin within this time. */
export const sameRoundMs = 500;

/** Whether all members were read after the last change of a role. An older reading may show a role that has changed too. */
export function areCoherent(members: readonly ObservedMember[]): boolean {
  const changedAt = lastChange(members) - sameRoundMs;
  return members.every(({ contact }) => contact.at >= changedAt);
}

/**
 * Returns the number of synced followers that vote. Apache's count includes non-voters, which it reports from 3.6 on. A
 * leader counts a follower as synced while it still loads the data.
 */
export function votingFollowers({
  syncedFollowers,
  nonVotingFollowers,
  product,
}: ProbeReading): number | null {
  if (syncedFollowers === null || product === 'zoodeck') return syncedFollowers;
  return Math.max(0, syncedFollowers - (nonVotingFollowers ?? 0));
}

/** Returns a proof that a transaction was committed after `at`: two later readings of one member in one epoch. */
export function zxidAdvance(
  members: readonly ObservedMember[],
  at: number,
): Observation<'zxidAdvanced'> | null {
  for (const { name, readings, contact } of members) {
    const last = readings.at(-1);
    const first = readings.find((reading) => reading.at >= at && reading.zxid !== null);
    if (contact.kind !== 'serves' || first === undefined || last === undefined || last.zxid === null)
      continue;
    const from = BigInt(first.zxid!);
    const to = BigInt(last.zxid);
    if (to > from && to >> 32n === from >> 32n)
      return observed('zxidAdvanced', name, 'srvr', last.at, { from: first.zxid!, to: last.zxid });
  }
  return null;
}
