import { z } from 'zod';
import { memberRole, type MemberRole } from '@/lib/api/overview';
import { outageEnd, type OutageEnd, type RecoveryOutcome } from '@/lib/api/recovery';
import { dayMs } from '@/lib/base/duration';
import { epochOf, zxidCounter } from '@/lib/protocol/zxid';
import { isRebuiltBetween } from '@/lib/services/core/probes/readings/member-row';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';

/** Follows a cluster through outages: what each member had before, and how the ensemble came back. Pure. */

const served = z.object({
  at: z.number(),
  role: memberRole,
  zxid: z.string(),
  znodes: z.number().nullable(),
  ephemerals: z.number().nullable(),
});
type Served = z.infer<typeof served>;
const servedByName = z.record(z.string(), served);
type ServedByName = Readonly<Record<string, Served>>;

const outage = z.object({
  since: z.number(),
  stoppedAt: z.number().nullable(),
  /** The members before the outage or, if data was lost in an earlier one, before that. */
  before: servedByName,
  followsLoss: z.boolean(),
  /** If it follows a loss: when the first of these outages began, or the last rebuild among them ended. */
  incidentSince: z.number().nullable().default(null),
});
type Outage = z.infer<typeof outage>;

export const outageRecord = z.object({
  served: servedByName,
  /** The highest zxid that clients may have seen. It outlasts a loss of data. */
  highest: z.object({ zxid: z.string(), at: z.number() }).nullable(),
  /** When each member was last found stopped, and when it served again. */
  stops: z.record(z.string(), z.object({ at: z.number(), until: z.number().nullable() })),
  open: outage.nullable(),
  last: outage.extend({ end: outageEnd }).nullable(),
  /** When the ensemble last came back rebuilt, and with data. */
  rebuilt: z.object({ at: z.number(), wasStopped: z.boolean() }).nullable(),
});
export type OutageRecord = z.infer<typeof outageRecord>;

export const noRecord: OutageRecord = {
  served: {},
  highest: null,
  stops: {},
  open: null,
  last: null,
  rebuilt: null,
};

export interface MemberReading {
  readonly name: string;
  readonly reading: Pick<ProbeReading, 'at' | 'up' | 'role' | 'zxid' | 'znodes' | 'ephemerals' | 'silence'>;
}

/** `zkData recover build` raises the epoch by at least this much. */
export const epochStep = 10_000;
/** ZooKeeper's own znodes. */
const emptyTreeMax = 5;
/** Probes that begin within this time belong to one round. */
const roundMs = 400;
/** A shorter outage in which nothing else happened was only an election. */
const electionMs = 20_000;
/** After this long, no client is expected to remember the zxid of lost data. */
const highestKeptMs = 7 * dayMs;

const servingRoles: ReadonlySet<MemberRole> = new Set(['leader', 'follower', 'observer', 'standalone']);
export const isServing = ({ role }: Pick<ProbeReading, 'role'>): boolean => servingRoles.has(role);
export const isStopped = ({ up, silence }: MemberReading['reading']): boolean => !up && silence === 'refused';
const isHead = ({ role }: Served): boolean => role === 'leader' || role === 'standalone';
const epochIn = (zxid: string): number => epochOf(BigInt(zxid));

function newestOf(members: ServedByName): Served | undefined {
  const all = Object.values(members);
  return all.find((one) => all.every((other) => BigInt(other.zxid) <= BigInt(one.zxid)));
}

/** Null if the number of ephemerals is unknown. They vanish with their sessions, so they prove no loss. */
export function persistentZnodes(members: ServedByName): number | null {
  const { znodes = null, ephemerals = null } = newestOf(members) ?? {};
  return znodes === null || ephemerals === null ? null : znodes - ephemerals;
}

export const isLoss = (outcome: RecoveryOutcome): boolean => outcome !== 'intact' && outcome !== 'unknown';

/** A smaller tree is expected after a rebuild for a point in time, and `mayBeOlder` is only a doubt. */
const isCertainLoss = ({ outcome, isRebuilt }: OutageEnd): boolean =>
  outcome === 'empty' || outcome === 'zxidBack' || (outcome === 'fewerZnodes' && !isRebuilt);

/** Whether the members lacked data when they last served. A new outage does not change that. */
export const hasLostData = ({ open, last }: OutageRecord): boolean =>
  last !== null && isCertainLoss(last.end) && (open === null || open.followsLoss);

const hasJumped = ({ highest }: OutageRecord, zxid: string): boolean =>
  isRebuiltBetween(highest?.zxid ?? null, zxid);

/** Whether the leader had stopped before another member's last writes, and no later term can have synced it. */
function hasStaleLeader({ before }: Outage, now: ServedByName): boolean {
  const [name, leader] = Object.entries(now).find(([, one]) => isHead(one)) ?? [];
  const own = before[name ?? ''];
  const newest = newestOf(before);
  if (leader === undefined || own === undefined || newest === undefined) return false;
  const wasBehind = BigInt(own.zxid) < BigInt(newest.zxid) && newest.at - own.at > roundMs;
  return wasBehind && epochIn(leader.zxid) <= epochIn(newest.zxid) + 1;
}

function endOf(record: OutageRecord, open: Outage, now: ServedByName): OutageEnd {
  const was = newestOf(open.before);
  const is = newestOf(now)!;
  const had = persistentZnodes(open.before);
  const has = persistentZnodes(now);
  const isRebuilt = hasJumped(record, is.zxid);
  const outcomeOf = (): RecoveryOutcome => {
    if (was === undefined || record.highest === null) return 'unknown';
    const earlier = had ?? was.znodes ?? 0;
    const later = has ?? is.znodes ?? Infinity;
    if (earlier > emptyTreeMax && later <= emptyTreeMax) return 'empty';
    const highest = BigInt(record.highest.zxid);
    // Until the first write of a term, only its leader reports the new epoch.
    const isComparable = Object.values(now).some(isHead) || zxidCounter(highest) > 0n;
    if (BigInt(is.zxid) < highest && isComparable) return 'zxidBack';
    // The leader deletes a few containers and TTL znodes by itself.
    if (had !== null && later < Math.min(had * 0.9, had - 4)) return 'fewerZnodes';
    return !isRebuilt && (open.followsLoss || hasStaleLeader(open, now)) ? 'mayBeOlder' : 'intact';
  };
  return { at: is.at, outcome: outcomeOf(), isRebuilt, epoch: epochIn(is.zxid), znodes: has ?? is.znodes };
}

/** The attempt to repair a loss is measured against the data from before that loss. */
function opened({ last, served: before }: OutageRecord, since: number): Outage {
  const followsLoss = last !== null && isLoss(last.end.outcome) && since - last.end.at < dayMs;
  if (!followsLoss) return { since, stoppedAt: null, before, followsLoss, incidentSince: null };
  const incidentSince = last.end.isRebuilt ? last.end.at : (last.incidentSince ?? last.since);
  return { since, stoppedAt: null, before: last.before, followsLoss, incidentSince };
}

function closed(record: OutageRecord, open: Outage, now: ServedByName): OutageRecord {
  const end = endOf(record, open, now);
  const isBrief = end.at - open.since < electionMs && (open.stoppedAt === null || end.outcome === 'unknown');
  const hasData = end.isRebuilt && end.outcome !== 'empty';
  const isNews = end.isRebuilt || !isBrief || (isLoss(end.outcome) && !open.followsLoss);
  return {
    ...record,
    open: null,
    last: isNews ? { ...open, end } : record.last,
    rebuilt: hasData ? { at: end.at, wasStopped: open.stoppedAt !== null } : record.rebuilt,
  };
}

function stopsAfter(stops: OutageRecord['stops'], rows: readonly MemberReading[]): OutageRecord['stops'] {
  const changes = rows.flatMap(({ name, reading }): [string, OutageRecord['stops'][string]][] => {
    const stop = stops[name];
    if (isStopped(reading) && stop?.until !== null) return [[name, { at: reading.at, until: null }]];
    return isServing(reading) && stop?.until === null ? [[name, { ...stop, until: reading.at }]] : [];
  });
  return changes.length === 0 ? stops : { ...stops, ...Object.fromEntries(changes) };
}

function withServed(record: OutageRecord, now: ServedByName): OutageRecord {
  const { zxid, at } = newestOf(now)!;
  const { highest } = record;
  const isHighest =
    highest === null || BigInt(zxid) >= BigInt(highest.zxid) || at - highest.at > highestKeptMs;
  return { ...record, served: { ...record.served, ...now }, highest: isHighest ? { zxid, at } : highest };
}

function servedIn(rows: readonly MemberReading[]): ServedByName {
  return Object.fromEntries(
    rows.flatMap(({ name, reading: { at, role, zxid, znodes, ephemerals } }) =>
      isServing({ role }) && zxid !== null ? [[name, { at, role, zxid, znodes, ephemerals }]] : [],
    ),
  );
}

function whileDown(record: OutageRecord, rows: readonly MemberReading[]): OutageRecord {
  // A member that hides its role may be serving.
  if (rows.some(({ reading }) => isServing(reading) || (reading.up && reading.role === 'unknown')))
    return record;
  const at = Math.max(...rows.map(({ reading }) => reading.at));
  const open = record.open ?? opened(record, at);
  const isNewlyStopped = open.stoppedAt === null && rows.every(({ reading }) => isStopped(reading));
  return { ...record, open: isNewlyStopped ? { ...open, stoppedAt: at } : open };
}

/** `rows` has the latest reading of every member. The parts of the record that do not change keep their identity. */
export function advanceRecord(earlier: OutageRecord, rows: readonly MemberReading[]): OutageRecord {
  const record = { ...earlier, stops: stopsAfter(earlier.stops, rows) };
  const now = servedIn(rows);
  const serving = Object.entries(now);
  if (serving.length === 0) return whileDown(record, rows);
  // The console may have missed the outage itself.
  const broken = serving.find(
    ([name, { zxid }]) => hasJumped(record, zxid) || BigInt(zxid) < BigInt(record.served[name]?.zxid ?? 0),
  );
  const open = record.open ?? (broken === undefined ? null : opened(record, broken[1].at));
  if (open === null) return withServed(record, now);
  const fresh = serving.filter(([, { at }]) => at >= open.since - roundMs);
  const firstAt = Math.min(...fresh.map(([, { at }]) => at));
  // The leader's reading may still be on its way, but the connection string may also leave the leader out.
  const isComplete =
    fresh.some(([, one]) => isHead(one)) || rows.every(({ reading }) => reading.at >= firstAt - roundMs);
  if (!isComplete) return { ...record, open };
  const back = Object.fromEntries(fresh);
  return withServed(closed(record, open, back), back);
}
