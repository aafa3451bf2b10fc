import { clusterGet } from '@/lib/services/http';
import { changeQuery, changeResponse } from '@/lib/api/changes';
import { groupStartOf } from '@/lib/services/history/changes/group-start';
import { readChange } from '@/lib/services/history/changes/undo';

export const GET = clusterGet(
  { params: ['id'], permission: 'read', where: 'somewhere', query: changeQuery, reply: changeResponse },
  async (cluster, { params, query }) => {
    const details = await readChange(cluster, Number(params.id));
    return query.group === '1' ? { ...details, group: await groupStartOf(cluster, details.change) } : details;
  },
);
