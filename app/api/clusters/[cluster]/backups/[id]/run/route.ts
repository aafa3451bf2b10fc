import { clusterRoute } from '@/lib/services/http';
import { backupsResponse } from '@/lib/api/backups';
import { backupScheduler } from '@/lib/services/bulk/backups/scheduler';
import { findSchedule } from '@/lib/services/bulk/backups/schedules';
import { backupsOf } from '@/lib/services/bulk/backups/views';

/** Stops the schedule's running or queued backup, if it has one. */
export const DELETE = clusterRoute(
  { params: ['id'], permission: 'backups', where: 'somewhere', act: 'arrange', reply: backupsResponse },
  (cluster, { params }) => {
    backupScheduler().cancel(findSchedule(cluster, params.id));
    return backupsOf(cluster);
  },
);
