import { keptBytesMax, keptEntriesMax, keptJobBytesMax } from '@/lib/api/changes';
import { dayMs } from '@/lib/base/duration';
import { firstIdAt } from '@/lib/data/history/change-ids';
import { stages, stageSize } from '@/lib/services/bulk/jobs/items/item';
import { itemStates } from '@/lib/services/bulk/jobs/store/job-items';
import { itemsKeptMax, jobsKeptMax } from '@/lib/services/bulk/jobs/store/job-store';
import { PlanBuilder } from '@/lib/services/bulk/jobs/planning/plan';
import { imageOf } from '@/lib/services/core/journal/image';
import type { Db } from '@/lib/store/sqlite/driver';
import { nodeOf } from './fill-history';
import { busyAddress, firstSession, insertRows, json, scaled, spread, type Age } from './rows';

/** Fills the journal and the jobs. */

const yearMs = 365 * dayMs;
const image = json(imageOf(nodeOf('/')));
/** The size that the journal counts for an entry with this many images. */
const bytesOf = (images: number): number => 325 + images * image.length;
const author = {
  address: `'${busyAddress}'`,
  name: "'user-' || (n % 20)",
  reason: "'Ticket ' || n",
  outcome: "'done'",
};
const transaction = {
  session: `printf('0x%x', ${firstSession} + n / 1000)`,
  zxid: "printf('0x%x', 4294967296 + n)",
};

/** Half of the changes are in the busy cluster, and half of those are writes of one znode. `/rare` has only the oldest. */
function fillSingleChanges(db: Db, age: Age): void {
  const count = scaled(age, Math.min(keptEntriesMax, keptBytesMax / bytesOf(2)));
  const at = `(${spread(age, count, yearMs)} / 10000 * 10000)`;
  insertRows(db, 'changes', count, {
    id: `${at} * ${firstIdAt(1)} + 1`,
    at,
    kind: "'set'",
    head: 1,
    ...author,
    ...transaction,
    cluster: `'c' || CASE n % 2 WHEN 0 THEN 0 ELSE n / 2 % ${age.clusters.length} END`,
    path: "CASE WHEN n = 0 THEN '/rare' WHEN n % 4 = 0 THEN '/hot' ELSE printf('/app/service-%d/key-%d', n % 97, n % 1009) END",
    before: image,
    after: image,
    bytes: bytesOf(2),
  });
}

interface AgedJob {
  readonly id: string;
  readonly cluster: string;
  readonly at: number;
  readonly items: number;
  /** What the journal has of each znode. A job without it is a plan that has not run. */
  readonly kept?: 'images' | 'names' | 'nothing';
}

const { facts } = new PlanBuilder({ add: () => undefined, remove: () => undefined }, () => false);

function addJob(db: Db, { id, cluster, at, items, kept }: AgedJob): void {
  const job = `'${id}'`;
  const root = `'/${id}'`;
  const hasRun = kept !== undefined;
  const common = { cluster: `'${cluster}'`, kind: "'deleteTree'", path: root, at, items };
  const head = firstIdAt(at) + 1;
  const path = `printf('/%s/child-%07d', ${job}, n)`;
  insertRows(db, 'jobs', 1, {
    ...common,
    id: job,
    state: hasRun ? "'done'" : "'planned'",
    facts: json(facts),
    ended: at,
    ...(hasRun && { head, done: items }),
  });
  insertRows(db, 'jobItems', items, {
    job,
    seq: `${stages.delete * stageSize} + n`,
    cluster: common.cluster,
    op: "'delete'",
    path,
    args: json({ version: 0, czxid: '0x100000001' }),
    state: hasRun ? itemStates.done : itemStates.pending,
  });
  if (!hasRun) return;
  insertRows(db, 'changes', 1, { ...common, ...author, id: head, head: 1, job, bytes: bytesOf(0) });
  if (kept === 'nothing') return;
  insertRows(db, 'changes', items, {
    id: `${head + 2} + 2 * n`,
    cluster: common.cluster,
    at,
    path,
    kind: "'delete'",
    head: 0,
    job,
    ...author,
    ...transaction,
    ...(kept === 'images' ? { before: image, bytes: bytesOf(1) } : { bytes: bytesOf(0) }),
  });
}

/** The busy cluster has the jobs `huge`, `planned` and `detailed`. Each cluster has small ones, such as `c0-ran-0` and `c0-plan-0`. */
function fillJobs(db: Db, age: Age): void {
  const third = scaled(age, itemsKeptMax / 3);
  const detailed = Math.floor((scaled(age, keptJobBytesMax) - third * bytesOf(0)) / bytesOf(1));
  const large = [
    { id: 'evicted', items: third - detailed, kept: 'nothing' },
    { id: 'detailed', items: detailed, kept: 'images' },
    { id: 'huge', items: third, kept: 'names' },
    { id: 'planned', items: third },
  ] as const;
  const small = age.clusters.flatMap((_, index) =>
    Array.from({ length: scaled(age, jobsKeptMax - large.length) }, (__, number) => [
      { id: `c${index}-ran-${number}`, cluster: `c${index}`, items: 5, kept: 'images' } as const,
      { id: `c${index}-plan-${number}`, cluster: `c${index}`, items: 5 },
    ]).flat(),
  );
  // Single changes are at multiples of ten seconds, and the ids of a job lie between two of them.
  const first = Math.floor((age.now - 2 * dayMs) / 10_000) * 10_000 + 1_000;
  [...small, ...large.map((job) => ({ ...job, cluster: 'c0' }))].forEach((job, index) =>
    addJob(db, { ...job, at: first + index * 10_000 }),
  );
  insertRows(db, 'savedZnodes', scaled(age, 1_000), { job: "'evicted'", seq: 'n', acl: "'[]'", counter: 0 });
  insertRows(db, 'savedParents', scaled(age, 1_000), {
    job: "'evicted'",
    path: "'/p' || n",
    seq: 'n',
    state: "'{}'",
  });
}

export function fillChanges(db: Db, age: Age): void {
  fillSingleChanges(db, age);
  fillJobs(db, age);
}
