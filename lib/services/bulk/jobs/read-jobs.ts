import 'server-only';
import type {
  JobItemRow,
  JobItemsQuery,
  JobItemsResponse,
  JobsResponse,
  JobState,
  JobView,
} from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { findJob, jobs, unsavedJobs, viewOf } from './registry';
import { seesJob } from './touched';

const shownMax = 20;
/** More than the store keeps. */
const allMax = 200;

export function readJob(cluster: ClusterSettings, id: string): JobView {
  return viewOf(findJob(cluster, id));
}

/** Counts the jobs that need attention. This must be cheap, because every browser polls it with the cluster list. */
export function jobsUnderWay(cluster: ClusterSettings): {
  running: number;
  interrupted: number;
  waiting: number;
} {
  const { store } = jobs();
  if (currentPermissions(cluster.id).hasAll('read')) return store.underWay(cluster.id);
  const seen = store.list(cluster.id, allMax).filter(seesJob);
  const count = (wanted: JobState) => seen.filter(({ state }) => state === wanted).length;
  return { running: count('running'), interrupted: count('interrupted'), waiting: count('waiting') };
}

export function listJobs(cluster: ClusterSettings): JobsResponse {
  const seesAll = currentPermissions(cluster.id).hasAll('read');
  return {
    jobs: jobs()
      .store.list(cluster.id, seesAll ? shownMax : allMax)
      .filter(seesJob)
      .slice(0, shownMax)
      .map((job) => viewOf(unsavedJobs().get(job.id) ?? job)),
  };
}

export function listItems(cluster: ClusterSettings, id: string, query: JobItemsQuery): JobItemsResponse {
  const items = jobs().store.items.page(findJob(cluster, id).id, { ...query, limit: query.limit + 1 });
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
    ephemerals: job.kind === 'deleteTree' ? job.facts.ephemerals : [],
  };
}

export function reportOf(cluster: ClusterSettings, id: string): Iterable<JobItemRow> {
  return jobs().store.items.report(findJob(cluster, id).id);
}
