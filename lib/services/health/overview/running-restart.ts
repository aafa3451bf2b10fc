import 'server-only';
import type { RestartProgress } from '@/lib/api/restarts';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { progressOf } from '@/lib/services/ensemble/restarts/progress';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';
import { recentRestarts } from '../diagnosis/facts/restart-facts';

/** Everybody sees the progress, because it explains a missing member. The user's name needs the permission for plans. */
export function runningRestart(cluster: ClusterSettings): RestartProgress | null {
  const plan = recentRestarts(cluster, clock.now()).find(({ state }) => state === 'running');
  const isOwn = plan === clusterRestarts(cluster).plans[0];
  return progressOf(plan, isOwn && currentPermissions(cluster.id).hasAll('members'));
}
