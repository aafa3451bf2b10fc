import 'server-only';
import { jobKindOf } from '@/lib/api/job-kinds';
import type {
  JobItemRow,
  JobItemsQuery,
  JobItemsResponse,
  JobsQuery,
  JobsResponse,
  JobState,
  JobView,
} from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { isDescendant, isWithin, parentPath } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { refreshMasks } from '../checks/plan-access';
import { isStep } from '../items/item';
import type { ItemsQuery } from '../store/job-items';
import { inProgressStates, type JobRecord } from '../store/job-store';
import { findJob, jobs, mayStillRun, unsavedJobs, viewOf } from './registry';
import { isSingle, seesJob } from '../store/touched';
import { trySettlingJob } from './settle-job';

const shownMax = 20;
/** More than the store keeps. */
const allMax = 500;
/** Items have no index by path, so a larger plan is only found at its root. */
const searchedItemsMax = 5_000;

export function readJob(cluster: ClusterSettings, id: string): JobView {
  return viewOf(findJob(cluster, id));
}

/** Like `readJob`, but first finds out what became of changes that were sent without a reply, and applies new masks. */
export async function readSettledJob(cluster: ClusterSettings, id: string): Promise<JobView> {
  await trySettlingJob(findJob(cluster, id).id);
  const job = findJob(cluster, id);
  if (mayStillRun(job)) await refreshMasks(jobs().store, job);
  return readJob(cluster, id);
}

/** Counts the jobs that need attention. This must be cheap, because every browser polls it with the cluster list. */
export function activeJobs(cluster: ClusterSettings): {
  running: number;
  interrupted: number;
  waiting: number;
} {
  const { store } = jobs();
  if (currentPermissions(cluster.id).hasAll('read')) return store.countInProgress(cluster.id);
  const seen = store.listActive(cluster.id).filter(seesJob);
  const count = (wanted: JobState) => seen.filter(({ state }) => state === wanted).length;
  return { running: count('running'), interrupted: count('interrupted'), waiting: count('waiting') };
}

function changesZnode({ id, cluster, kind, path: root, facts }: JobRecord, path: string): boolean {
  const { store } = jobs();
  if (store.counts(id).items > searchedItemsMax) return path === root;
  // The table of the parent shows these values.
  if (kind === 'setValues' && path === root) return true;
  const [first] = isSingle(kind) ? store.items.sample(id, 1) : [];
  if (first?.op === 'create' && parentPath(first.path) === path) return true;
  // A move has items outside its root, and a create may add parents above it.
  const isNear = facts.copy !== null || isWithin(path, root) || isDescendant(root, path);
  return isNear && store.items.has(id, cluster, path);
}

/** A job that needs attention is listed however many newer ones there are. */
export async function listJobs(cluster: ClusterSettings, { path }: JobsQuery): Promise<JobsResponse> {
  const listed = jobs()
    .store.list(cluster.id, allMax)
    .filter((job) => path === undefined || job.facts.approval !== null)
    .filter(seesJob)
    .filter((job) => path === undefined || changesZnode(job, path))
    .filter((job, index) => index < shownMax || inProgressStates.includes(job.state))
    .map((job) => viewOf(unsavedJobs().get(job.id) ?? job));
  return {
    jobs: await Promise.all(
      listed.map(async (view) => (view.unanswered > 0 ? readSettledJob(cluster, view.id) : view)),
    ),
  };
}

export async function listItems(
  cluster: ClusterSettings,
  id: string,
  query: JobItemsQuery,
): Promise<JobItemsResponse> {
  const job = findJob(cluster, id).id;
  const stored = jobs().store.items;
  await trySettlingJob(job);
  const pageOf = async (range: ItemsQuery): Promise<JobItemRow[]> => {
    if (query.rest === 'true') return stored.pageOfRest(job, range);
    return query.op === undefined ? stored.page(job, range) : stored.pageOf(job, query.op, range);
  };
  const items: JobItemRow[] = [];
  const slice = new TimeSlice();
  for (let { after } = query; items.length <= query.limit; await slice.yieldIfDue()) {
    const page = await pageOf({ after, limit: query.limit + 1 });
    items.push(...page.filter((item) => query.steps !== 'false' || !isStep(item)));
    if (page.length <= query.limit) break;
    after = page.at(-1)!.seq;
  }
  return { items: items.slice(0, query.limit), more: items.length > query.limit };
}

/** Returns the pending changes of a job that clients can notice: its paths, and the ephemerals among them. */
export function plannedOf(
  cluster: ClusterSettings,
  id: string,
): {
  clusters: readonly string[];
  changed: Iterable<{ cluster: string; path: string }>;
  ephemerals: JobView['ephemerals'];
} {
  const job = findJob(cluster, id);
  const { items } = jobs().store;
  return {
    clusters: items.clustersOf(job.id),
    changed: items.pending(job.id),
    ephemerals: jobKindOf(job.kind).isDeletion ? job.facts.ephemerals : [],
  };
}

export async function reportOf(cluster: ClusterSettings, id: string): Promise<Iterable<JobItemRow>> {
  await trySettlingJob(findJob(cluster, id).id);
  return jobs().store.items.report(id);
}
