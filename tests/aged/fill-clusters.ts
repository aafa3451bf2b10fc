import { clientLabelsMax } from '@/lib/api/clients';
import { historyDefaults, restoreDefaults } from '@/lib/api/recorder';
import { savedComparison } from '@/lib/api/saved-comparisons';
import { dayMs, hourMs } from '@/lib/base/duration';
import { backupRunsKept } from '@/lib/services/bulk/backups/backup-store';
import { comparisonRunsKept } from '@/lib/services/core/databases/comparison-store';
import type { Plan } from '@/lib/services/ensemble/restarts/plan';
import { plansKept } from '@/lib/services/ensemble/restarts/plan-store';
import { clientsKeptMax } from '@/lib/services/health/clients/seen-store';
import { notesMax } from '@/lib/services/health/timeline/notes';
import type { Db } from '@/lib/store/sqlite/driver';
import {
  busyAddress,
  firstSession,
  insertPerCluster,
  insertRows,
  json,
  scaled,
  spread,
  type Age,
} from './rows';

/** Fills the tables of `changes.db` that are not about changes. */

function fillClients(db: Db, age: Age): void {
  const count = scaled(age, clientsKeptMax);
  const clientOf = (cluster: string) => ({
    session: `printf('0x%x', ${firstSession} + n)`,
    at: spread(age, count, (historyDefaults.days + 1) * dayMs),
    address: `CASE WHEN ${Number(cluster === 'c0')} AND n % 2 = 0 THEN '${busyAddress}' ELSE '10.1.0.' || (n % 250) END`,
  });
  insertPerCluster(db, age, 'seenClients', count, clientOf);
  // Only the busy cluster has been recorded.
  insertRows(db, 'sessionClients', count, { cluster: "'c0'", ...clientOf('c0') });
  insertPerCluster(db, age, 'clientLabels', scaled(age, clientLabelsMax), () => ({
    network: "printf('10.2.%d.%d', n / 250, n % 250)",
    label: "'Host ' || n",
    at: age.now,
  }));
  // These have no limit: a new session and an unjournaled write in every hour of a year.
  const hours = scaled(age, 365 * 24);
  insertPerCluster(db, age, 'ownSessions', hours, () => ({
    session: `printf('0x%x', ${2n * firstSession} + n)`,
  }));
  insertPerCluster(db, age, 'untoldWrites', hours, () => ({ zxid: "printf('0x%x', n + 1)" }));
}

function fillSchedules(db: Db, age: Age): void {
  const name = "'hourly'";
  const runs = scaled(age, backupRunsKept);
  // It is next due in half a day.
  const schedule = {
    name: 'hourly',
    paths: ['/'],
    when: `0 ${new Date(age.now + dayMs / 2).getUTCHours()} * * *`,
    timeZone: 'UTC',
    folder: age.backups,
    keep: 24,
  };
  insertPerCluster(db, age, 'backupSchedules', 1, () => ({
    name,
    settings: json(schedule),
    changed: age.now,
  }));
  insertPerCluster(db, age, 'backupMarks', 1, () => ({
    name,
    mark: 'lower(hex(randomblob(4)))',
    since: age.now,
  }));
  const at = spread(age, runs, runs * hourMs);
  insertPerCluster(db, age, 'backupRuns', runs, () => ({
    name,
    at,
    ended: `${at} + 1000`,
    nodes: 1_000,
    unread: 0,
    bytes: 50_000,
    paths: json(['/']),
    missing: "'[]'",
    file: "CASE WHEN n % 10 <> 1 THEN n || '.jsonl.gz' END",
    fault: "CASE WHEN n % 10 = 1 THEN 'The cluster did not answer.' END",
  }));
  db.exec("INSERT INTO backupLosses (mark, file) SELECT mark, '0.jsonl.gz' FROM backupMarks");
  insertPerCluster(db, age, 'comparisons', 1, (cluster) => {
    const sideOf = (path: string) => ({ kind: 'tree', cluster, path });
    const settings = savedComparison.parse({
      name: 'Staging',
      left: sideOf('/app'),
      right: sideOf('/staging'),
    });
    return { id: "'staging'", settings: json(settings), changed: age.now };
  });
  const compared = spread(age, comparisonRunsKept, comparisonRunsKept * dayMs);
  insertPerCluster(db, age, 'comparisonRuns', comparisonRunsKept, () => ({
    comparison: "'staging'",
    at: compared,
    ended: `${compared} + 1000`,
    counts: json({ left: 0, right: 0, different: 0, unread: 0, equal: 100 }),
  }));
  insertPerCluster(db, age, 'checks', 1, () => ({
    id: "'root'",
    settings: json({ name: 'Root', path: '/zookeeper', expect: { exists: true } }),
  }));
}

function fillOperations(db: Db, age: Age): void {
  const notes = scaled(age, notesMax);
  insertPerCluster(db, age, 'notes', notes, () => ({
    at: spread(age, notes, 365 * dayMs),
    text: "'Deployed build ' || n",
  }));
  const plan: Plan = {
    id: '',
    by: null,
    startedAt: age.now - dayMs,
    way: 'person',
    state: 'done',
    isClosed: true,
    steps: [],
    reason: null,
    endedAt: age.now - dayMs,
    options: { version: null, newSettings: false, returnSeconds: 300 },
  };
  insertPerCluster(db, age, 'restarts', plansKept, (cluster) => ({
    id: `'${cluster}-' || n`,
    plan: `json_set(${json(plan)}, '$.id', '${cluster}-' || n)`,
  }));
  const alert = { kind: 'slowDisk', tone: 'warn', member: null, since: age.now, text: 'The disk is slow.' };
  const oneEach = {
    acknowledgedLosses: { state: json({ lossAt: 1, until: 2, awaitsSession: false }) },
    alertsTold: { target: "'removed'", condition: json(alert) },
    encodings: { path: "'/legacy'", encoding: "'gbk'" },
    landmarks: { path: "'/zookeeper'", made: "'0'" },
    lineages: { newest: "'0x0'" },
    protobufFiles: { name: "'a.proto'", bytes: "CAST('message A {}' AS BLOB)", at: age.now },
    protobufPaths: { path: "'/proto'", message: "'A'" },
    recorders: { wanted: 0 },
    restoreRetention: restoreDefaults,
    secretRoots: { system: "'kafka'", path: "'/kafka'" },
    silences: { kind: "'slowDisk'", member: "''", until: age.now + dayMs },
  };
  insertPerCluster(db, age, 'watches', 200, () => ({
    owner: "'user:u' || (n % 50)",
    path: "'/apps/a' || n",
    mode: "'subtree'",
    muted: 0,
    since: age.now,
    added: 0,
    seen: 0,
    sent: 0,
    openedAt: age.now - 60 * dayMs,
    pausedAt: age.now - 30 * dayMs,
  }));
  insertPerCluster(db, age, 'sentWrites', 200, () => ({
    path: "'/apps/a' || n",
    id: 'n',
    zxid: "'1'",
    version: 1,
  }));
  for (const [table, columns] of Object.entries(oneEach)) insertPerCluster(db, age, table, 1, () => columns);
  insertPerCluster(db, age, 'recorderFolders', 1, (cluster) => ({ folder: `'${cluster}'` }));
}

export function fillClusters(db: Db, age: Age): void {
  for (const fill of [fillClients, fillSchedules, fillOperations]) fill(db, age);
}
