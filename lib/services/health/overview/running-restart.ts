import 'server-only';
import type { RestartProgress } from '@/lib/api/restarts';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { progressOf } from '@/lib/services/ensemble/restarts/progress';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';

/** Everybody sees the progress, because it explains a missing member. The user's name needs the permission for plans. */
export const runningRestart = (cluster: ClusterSettings): RestartProgress | null =>
  progressOf(clusterRestarts(cluster).plans[0], currentPermissions(cluster.id).hasAll('members'));
