import { clusterGet } from '@/lib/services/http';
import { commandList } from '@/lib/api/commands';
import { readPlanCommands } from '@/lib/services/bulk/jobs/review/plan-commands';

export const GET = clusterGet(
  { params: ['id'], permission: 'read', where: 'somewhere', reply: commandList },
  (cluster, { params }) => readPlanCommands(cluster, params.id),
);
