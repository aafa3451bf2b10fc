import { clusterGet, clusterRoute } from '@/lib/services/http';
import { backupSettings, backupsResponse } from '@/lib/api/backups';
import { addSchedule } from '@/lib/services/bulk/backups/schedules';
import { backupsOf } from '@/lib/services/bulk/backups/views';

export const GET = clusterGet(
  { permission: 'backups', where: 'somewhere', reply: backupsResponse },
  backupsOf,
);

export const POST = clusterRoute(
  { permission: 'backups', where: 'somewhere', act: 'arrange', body: backupSettings, reply: backupsResponse },
  (cluster, { body }) => {
    addSchedule(cluster, body);
    return backupsOf(cluster);
  },
);
