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
import { currentReach } from '@/lib/services/core/access/decide';
import { findJob, jobs, unkept, viewOf } from './registry';
import { seesJob } from './touched';

/** What is told of jobs: how one stands, what it does, which there are. */

const shownMax = 20;
/** More than are kept. */
const allMax = 200;

export function readJob(cluster: ClusterSettings, id: string): JobView {
  return viewOf(findJob(cluster, id));
}

/** What of a cluster's jobs wants attention; cheap, as every browser asks with the clusters. */
export function jobsUnderWay(cluster: ClusterSettings): {
  running: number;
  interrupted: number;
  waiting: number;
} {
  const { store } = jobs();
  if (currentReach(cluster.id).hasAll('read')) return store.underWay(cluster.id);
  const seen = store.list(cluster.id, allMax).filter(seesJob);
  const count = (wanted: JobState) => seen.filter(({ state }) => state === wanted).length;
  return { running: count('running'), interrupted: count('interrupted'), waiting: count('waiting') };
}

export function listJobs(cluster: ClusterSettings): JobsResponse {
  const seesAll = currentReach(cluster.id).hasAll('read');
  return {
    jobs: jobs()
      .store.list(cluster.id, seesAll ? shownMax : allMax)
      .filter(seesJob)
      .slice(0, shownMax)
      .map((job) => viewOf(unkept().get(job.id) ?? job)),
  };
}

/** A page of what a job does, in order. */
export function listItems(cluster: ClusterSettings, id: string, query: JobItemsQuery): JobItemsResponse {
  const items = jobs().store.items.page(findJob(cluster, id).id, { ...query, limit: query.limit + 1 });
  return { items: items.slice(0, query.limit), more: items.length > query.limit };
}

/** What of a job is still to be done and can be noticed by others: its paths, and the ephemerals among them. */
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

/** Each item of a job with what became of it. */
export function reportOf(cluster: ClusterSettings, id: string): Iterable<JobItemRow> {
  return jobs().store.items.report(findJob(cluster, id).id);
}
