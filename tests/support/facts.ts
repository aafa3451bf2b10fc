import type { Facts } from '@/lib/services/health/diagnosis/facts/facts';
import { withProgress } from '@/lib/services/core/probes/impact/progress';
import { ImpactRecord } from '@/lib/services/core/probes/impact/record';
import type { ProbeResults } from '@/lib/services/core/latency/measurements';
import { advanceMemberRow, firstRow, type MemberRow } from '@/lib/services/core/probes/readings/member-row';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { availabilityOf } from '@/lib/services/core/probes/quorum/quorum';

/** The inputs of a diagnosis. Rows and quorum are derived from the readings, as in the console. */

export function rowOf({ name, readings }: MemberTrail): MemberRow {
  let row = firstRow(name, readings[0]?.at ?? 0);
  for (const reading of readings) ({ row } = advanceMemberRow(row, reading));
  return row;
}

/** Replays the readings in time order. The record has the episodes of the members, but not those of the whole cluster. */
export function recordOf(
  trails: readonly MemberTrail[],
  resultsOf: (member: string) => ProbeResults = () => () => [],
): ImpactRecord {
  const record = new ImpactRecord(resultsOf);
  const all = trails.flatMap(({ name, readings }) => readings.map((reading) => ({ name, reading })));
  for (const { name, reading } of all.sort((left, right) => left.reading.at - right.reading.at))
    record.addReading(name, reading);
  return record;
}

export function factsWith(known: Partial<Facts> & Pick<Facts, 'now' | 'trails'>): Facts {
  const rows = known.rows ?? known.trails.map(rowOf);
  const members = rows.map((row, index) => ({
    row,
    member: { host: row.name, port: 2181 },
    readings: known.trails[index]!.readings,
  }));
  const holder = rows.find(({ reading }) => reading?.up === true && reading.silence !== undefined);
  const session = holder && { member: holder.name, at: known.now, timeoutMs: 30_000 };
  const record = recordOf(known.impact && known.availability ? [] : known.trails);
  return {
    rows,
    availability: known.availability ?? withProgress(availabilityOf(members, null, { session }), record),
    impact: { episodes: record.episodes, observed: [] },
    busiestHosts: [],
    dataLoss: null,
    openIdentity: null,
    agreement: { result: 'sameCounts', differences: [] },
    elections: [],
    absences: { starts: {}, criticalAfterMs: 300_000 },
    starts: {},
    logs: [],
    baselines: [],
    limits: { znodes: [], certificates: [], quotas: [], quotasAt: known.now },
    locks: [],
    deadlocks: [],
    queues: [],
    systems: [],
    closed: [],
    drifts: [],
    restart: null,
    restarts: [],
    ownSessions: { main: { state: 'connected', since: 0 }, probes: [] },
    failedLogin: null,
    checks: [],
    tasks: { backups: [], recorder: null, damaged: [], failing: [] },
    answerLimit: 1_048_576,
    settings: { members: [], rows: [], since: known.now },
    chroot: '',
    folders: [],
    probes: [],
    host: { load: 0.4, cores: 2, loopMs: 1 },
    clients: {
      snapshots: [],
      namespaces: [],
      large: new Map(),
      ownSession: null,
      endings: [],
      largest: null,
    },
    ...known,
  };
}
