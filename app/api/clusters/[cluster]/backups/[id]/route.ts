import { clusterRoute } from '@/lib/services/http';
import { z } from 'zod';
import { backupSettings, backupsResponse } from '@/lib/api/backups';
import { backupScheduler } from '@/lib/services/bulk/backups/scheduler';
import { changeSchedule, findSchedule, removeSchedule } from '@/lib/services/bulk/backups/schedules';
import { backupsOf } from '@/lib/services/bulk/backups/views';

export const PUT = clusterRoute(
  {
    params: ['id'],
    permission: 'backups',
    where: 'somewhere',
    act: 'arrange',
    body: backupSettings,
    reply: backupsResponse,
  },
  (cluster, { params, body }) => {
    changeSchedule(cluster, params.id, body);
    return backupsOf(cluster);
  },
);

/** Starts a backup now, or after the cluster's running backup has finished. */
export const POST = clusterRoute(
  {
    params: ['id'],
    permission: 'backups',
    where: 'somewhere',
    act: 'arrange',
    body: z.strictObject({}),
    reply: backupsResponse,
  },
  (cluster, { params }) => {
    backupScheduler().request(findSchedule(cluster, params.id));
    return backupsOf(cluster);
  },
);

export const DELETE = clusterRoute(
  { params: ['id'], permission: 'backups', where: 'somewhere', act: 'arrange', reply: backupsResponse },
  (cluster, { params }) => {
    removeSchedule(cluster, params.id);
    return backupsOf(cluster);
  },
);
