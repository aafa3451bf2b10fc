import type { Facts } from '@/lib/services/health/diagnosis/facts';
import { advanceMemberRow, firstRow, type MemberRow } from '@/lib/services/core/probes/member-row';
import type { MemberTrail } from '@/lib/services/core/probes/not-serving';
import { withProgress } from '@/lib/services/core/probes/progress';
import { availabilityOf } from '@/lib/services/core/probes/quorum';
import { noProbe } from '@/lib/services/core/probes/stalls';

/** The inputs of a diagnosis. Rows and quorum are derived from the readings, as in the console. */

export function rowOf({ name, readings }: MemberTrail): MemberRow {
  let row = firstRow(name, readings[0]?.at ?? 0);
  for (const reading of readings) ({ row } = advanceMemberRow(row, reading));
  return row;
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
  return {
    rows,
    availability:
      known.availability ?? withProgress(availabilityOf(members, null, { session }), () => noProbe),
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
