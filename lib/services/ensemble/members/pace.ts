import type { Blame, PaceRow, PaceView } from '@/lib/api/members';
import type { MemberRole } from '@/lib/api/overview';
import { numberOf } from '@/lib/services/core/command-output/state';

/**
 * Finds slow members, and whether the disk or the network is the cause. Uses mntr's summaries: each member's
 * `fsynctime`, and the leader's `ack_latency` and `learner_handler_qp_size` per follower id.
 */

/** mntr's values by key, without `zk_`. */
export type Monitor = ReadonlyMap<string, string>;

export interface Measured {
  readonly member: string;
  readonly serverId: string | null;
  readonly role: MemberRole;
  /** Null if the member does not report metrics. */
  readonly monitor: Monitor | null;
  /** The previous reading, for computing recent averages. */
  readonly before: Monitor | null;
  readonly behindMs: number | null;
}

/** A member below these thresholds is never slow. */
const fsyncSlowMs = 20;
const ackSlowMs = 20;
/** A member is slow if it takes this many times the median of the others. */
const slowFactor = 3;
const behindSlowMs = 2_000;
const queueLong = 50;
const outstandingMany = 100;

/** Returns the average between two readings, or null if nothing was counted or the counters were reset. */
function recentAverage(key: string, now: Monitor, before: Monitor | null): number | null {
  if (before === null) return null;
  const delta = (name: string) => {
    const from = numberOf(before.get(name));
    const to = numberOf(now.get(name));
    return from === null || to === null ? null : to - from;
  };
  const count = delta(`cnt_${key}`);
  const sum = delta(`sum_${key}`);
  const uptime = delta('uptime');
  if (count === null || sum === null || count <= 0 || sum < 0 || (uptime ?? 1) < 0) return null;
  return sum / count;
}

/** Returns the recent average if it is known, or else the overall one. Null if nothing has been counted. */
function averageOf(key: string, now: Monitor | null, before: Monitor | null): number | null {
  if (now === null) return null;
  if ((numberOf(now.get(`cnt_${key}`)) ?? 0) === 0) return null;
  return recentAverage(key, now, before) ?? numberOf(now.get(`avg_${key}`));
}

function rowOf(one: Measured, leader: Measured | undefined): PaceRow {
  const { member, role, monitor, before, behindMs, serverId } = one;
  const ofLeader = (key: string) =>
    serverId === null || leader === undefined || leader === one
      ? null
      : averageOf(`${serverId}_${key}`, leader.monitor, leader.before);
  const atLeader = (key: string) =>
    serverId === null || leader === undefined || leader === one ? null : numberOf(leader.monitor?.get(key));
  return {
    member,
    role,
    fsyncAvg: averageOf('fsynctime', monitor, before),
    fsyncMax: numberOf(monitor?.get('max_fsynctime')),
    ackAvg: ofLeader('ack_latency'),
    ackP99: atLeader(`p99_${serverId}_ack_latency`),
    queueAvg: ofLeader('learner_handler_qp_size'),
    queueMax: atLeader(`max_${serverId}_learner_handler_qp_size`),
    outstanding: numberOf(monitor?.get('outstanding_requests')),
    behindMs,
  };
}

function median(values: readonly number[]): number | null {
  if (values.length === 0) return null;
  const sorted = [...values].sort((left, right) => left - right);
  const middle = Math.floor(sorted.length / 2);
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}

/** Returns the member's value and the others' median if it is an outlier, or else null. */
function outlierOf(
  rows: readonly PaceRow[],
  row: PaceRow,
  field: 'fsyncAvg' | 'ackAvg',
  slowMs: number,
): { readonly value: number; readonly others: number } | null {
  const value = row[field];
  if (value === null || value < slowMs) return null;
  const others = median(rows.filter((other) => other !== row).flatMap((other) => other[field] ?? []));
  return others !== null && value >= slowFactor * others ? { value, others } : null;
}

function blameOf(rows: readonly PaceRow[], row: PaceRow): Blame[] {
  const { member } = row;
  const blamed: Blame[] = [];
  const disk = outlierOf(rows, row, 'fsyncAvg', fsyncSlowMs);
  if (disk !== null) blamed.push({ member, what: 'disk', ...disk });
  const ack = outlierOf(rows, row, 'ackAvg', ackSlowMs);
  if (ack !== null && disk === null) blamed.push({ member, what: 'link', ...ack });
  const checkLimit = (what: Blame['what'], value: number | null, limit: number) => {
    if (value !== null && value >= limit) blamed.push({ member, what, value, others: null });
  };
  checkLimit('queue', row.queueAvg, queueLong);
  checkLimit('behind', row.behindMs, behindSlowMs);
  checkLimit('outstanding', row.outstanding, outstandingMany);
  return blamed;
}

export function paceView(members: readonly Measured[], windowMs: number | null): PaceView {
  const leader = members.find(({ role }) => role === 'leader');
  const rows = members.map((member) => rowOf(member, leader));
  return {
    rows,
    windowMs,
    blamed: rows.flatMap((row) => blameOf(rows, row)),
    judged: members.filter(({ monitor }) => monitor !== null).length >= 2,
  };
}
