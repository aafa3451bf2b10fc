import { clusterRoute } from '@/lib/services/http';
import { backupsResponse } from '@/lib/api/backups';
import { confirmRetention } from '@/lib/services/bulk/backups/hold';
import { findSchedule } from '@/lib/services/bulk/backups/schedules';
import { backupsOf } from '@/lib/services/bulk/backups/views';

/** The other console's backups may cover any subtree. */
export const POST = clusterRoute(
  { params: ['id'], permission: 'backups', where: 'everywhere', act: 'arrange', reply: backupsResponse },
  (cluster, { params }) => {
    confirmRetention(findSchedule(cluster, params.id).id);
    return backupsOf(cluster);
  },
);
