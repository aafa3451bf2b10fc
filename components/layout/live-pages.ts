import type { ClusterInfo } from '@/lib/api/clusters';

const livePages = [
  'metrics',
  'timeline',
  'alerts',
  'checks',
  'members',
  'restart',
  'recovery',
  'watches',
  'jobs',
  'approvals',
  'backups',
];

/** Whether the page is about a running ensemble, and the cluster is a read-only snapshot. */
export const needsLiveCluster = (page: string | undefined, cluster: ClusterInfo | undefined): boolean =>
  cluster?.snapshot?.mode === 'readOnly' && livePages.includes(page ?? '');
