import { clusterGet } from '@/lib/services/http';
import { previewsQuery, previewsResponse } from '@/lib/api/changes';
import { readPreviews } from '@/lib/services/history/changes/previews';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: previewsQuery, reply: previewsResponse },
  (cluster, { query }) => readPreviews(cluster, query.ids ?? []),
);
