import { z } from 'zod';
import { epochOf, zxidCounter } from '@/lib/protocol/zxid';
import { isRebuiltBetween, type MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { servesInEnsemble } from '@/lib/services/core/probes/quorum/observations';
import { isUnconnectable } from '@/lib/services/core/probes/sources/silence';

/**
 * Counts elections by the epoch, which also shows those between two probes and those that the same member wins. A
 * member that stops or starts at about the same time explains them, and so does a reconfig. Pure.
 */

const elections = z.object({
  /** The earlier epoch was last seen at `from`, and `epoch` first at `at`. */
  from: z.number(),
  at: z.number(),
  epoch: z.int(),
  count: z.int(),
  /** `unknown`: the console would not have noticed a restart. */
  cause: z.enum(['explained', 'unexplained', 'unknown']),
});
export type Elections = z.infer<typeof elections>;

export const electionRecord = z.object({
  /** The highest zxid of the serving members at `seenAt`. */
  zxid: z.string().nullable(),
  seenAt: z.number(),
  /** The leader of that zxid's epoch, if the console has seen it. */
  leader: z.string().nullable(),
  configVersion: z.string().nullable(),
  /** Counters that only a restart resets. The uptime and the counters of `srvr` also begin again after an election. */
  counters: z.record(z.string(), z.object({ elections: z.number(), answerBytes: z.number() })),
  /** The times of recent stops, starts and reconfigs. */
  changes: z.array(z.number()),
  recent: z.array(elections),
});
export type ElectionRecord = z.infer<typeof electionRecord>;

export const noElections: ElectionRecord = {
  zxid: null,
  seenAt: 0,
  leader: null,
  configVersion: null,
  counters: {},
  changes: [],
  recent: [],
};

/** Elections count as repeated if they happen within this time. */
export const electionWindowMs = 900_000;
/** An election counts as explained if a stop, a start or a reconfig is this close to it. */
export const nearMs = 30_000;
/** After this long, a lower epoch is not that of a deposed leader. The ensemble has begun again with older data. */
const deposedMaxMs = 30_000;
const keptMax = 100;

export interface ElectionInputs {
  readonly now: number;
  readonly rows: readonly MemberRow[];
  /** The version of the ensemble's configuration, in hexadecimal digits. It is the zxid of the last reconfig. */
  readonly configVersion: string | null;
  /** Whether the console has run without a break since the last call, and would have seen the leader's process end. */
  readonly isWatching: boolean;
}

const epochIn = (zxid: string): number => epochOf(BigInt(zxid));

/** Records that a member stopped or started, or that the configuration changed. */
export function withChanges(record: ElectionRecord, times: readonly number[]): ElectionRecord {
  const changes = [...new Set([...record.changes, ...times])].sort((left, right) => left - right);
  const isNear = ({ from, at }: Elections) =>
    changes.some((time) => time >= from - nearMs && time <= at + nearMs);
  return {
    ...record,
    changes: changes.filter((time) => time >= record.seenAt - nearMs).slice(-keptMax),
    recent: record.recent.map((one) => (isNear(one) ? { ...one, cause: 'explained' } : one)),
  };
}

function stopsAndStarts({ counters }: ElectionRecord, row: MemberRow): number[] {
  const { name, reading, since, starts, keepsClosing } = row;
  if (reading === null) return [];
  const before = counters[name];
  if (!reading.up && isUnconnectable(reading)) return [...starts, since];
  // A proxy accepts and closes connections while its member is down.
  const isClosed = before === undefined && keepsClosing === true;
  const isReset =
    before !== undefined &&
    ((reading.elections ?? Infinity) < before.elections ||
      (reading.answerBytes ?? Infinity) < before.answerBytes);
  return isClosed || isReset ? [...starts, reading.at] : [...starts];
}

function reconfigs(record: ElectionRecord, { configVersion, now }: ElectionInputs): number[] {
  if (configVersion === null || configVersion === record.configVersion) return [];
  // A version with the counter 0 is not a reconfig. The first leader assigns it to the configuration from zoo.cfg.
  if (!/^[0-9a-f]{1,16}$/i.test(configVersion) || zxidCounter(BigInt(`0x${configVersion}`)) === 0n) return [];
  const epoch = epochIn(`0x${configVersion}`);
  const caused = record.recent.filter((one) => one.epoch - one.count <= epoch && epoch < one.epoch);
  const isRecent = record.configVersion !== null || epoch === epochIn(record.zxid ?? '0');
  return [...caused.map(({ at }) => at), ...(isRecent ? [now] : [])];
}

/** Whether a voter's election count did not rise with the epoch, which means that it was not running all the time. */
function hasMissedElections({ counters, seenAt }: ElectionRecord, { name, reading }: MemberRow): boolean {
  if (reading === null || reading.at <= seenAt || reading.role === 'observer') return false;
  return (reading.elections ?? Infinity) <= (counters[name]?.elections ?? -1);
}

function causeOf(
  record: ElectionRecord,
  { rows, isWatching }: ElectionInputs,
  epoch: number,
): Elections['cause'] {
  if (!isWatching && rows.some((row) => row.sharedAt === null && hasMissedElections(record, row)))
    return 'explained';
  // The cause is unknown if the connection string does not list the leader.
  if (record.leader === null) return 'unknown';
  // ClickHouse Keeper has no epoch in its zxid, and keeps sessions connected during an election.
  return record.counters[record.leader] !== undefined || (isWatching && epoch > 0)
    ? 'unexplained'
    : 'unknown';
}

function withEpoch(record: ElectionRecord, inputs: ElectionInputs): ElectionRecord {
  const serving = inputs.rows.flatMap(({ name, reading, sharedAt }) =>
    reading?.zxid && servesInEnsemble(reading)
      ? [{ name, role: sharedAt === null ? reading.role : 'unknown', zxid: reading.zxid, at: reading.at }]
      : [],
  );
  if (serving.length === 0) return record;
  const { zxid, at } = serving.reduce((best, one) => (BigInt(one.zxid) > BigInt(best.zxid) ? one : best));
  const epoch = epochIn(zxid);
  const leader = serving.find((one) => one.role === 'leader' && epochIn(one.zxid) === epoch)?.name ?? null;
  const seen = { ...record, zxid, seenAt: at, leader };
  if (record.zxid === null) return seen;
  const risen = epoch - epochIn(record.zxid);
  const hasLeader = leader !== null || inputs.rows.some(({ reading }) => reading?.shared?.isLeadersEpoch);
  if (risen < 0) return hasLeader && at - record.seenAt > deposedMaxMs ? seen : record;
  const isOtherLeader = epoch === 0 && leader !== null && record.leader !== null && leader !== record.leader;
  const count = isOtherLeader ? 1 : risen;
  if (count === 0) return { ...seen, leader: leader ?? record.leader };
  if (at - record.seenAt > electionWindowMs || isRebuiltBetween(record.zxid, zxid)) return seen;
  const added = { from: record.seenAt, at, epoch, count, cause: causeOf(record, inputs, epoch) };
  return { ...seen, recent: [...record.recent, added].slice(-keptMax) };
}

/** Takes the last reading of every member. */
export function advanceElections(record: ElectionRecord, inputs: ElectionInputs): ElectionRecord {
  const { now, configVersion } = inputs;
  // A shared address shows the epoch, but not who has stopped or started.
  const rows = inputs.rows.filter(({ sharedAt }) => sharedAt === null);
  const next = withEpoch(record, inputs);
  const counters = rows.flatMap(({ name, reading }) => {
    const { elections: count = null, answerBytes = null } = reading ?? {};
    const known =
      count === null ? record.counters[name] : { elections: count, answerBytes: answerBytes ?? 0 };
    return known === undefined ? [] : [[name, known] as const];
  });
  return withChanges(
    {
      ...next,
      configVersion: configVersion ?? record.configVersion,
      counters: Object.fromEntries(counters),
      recent: next.recent.filter(({ at }) => Math.abs(now - at) <= 2 * electionWindowMs),
    },
    [...rows.flatMap((row) => stopsAndStarts(record, row)), ...reconfigs(next, inputs)],
  );
}
