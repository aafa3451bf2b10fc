import { clusterGet } from '@/lib/services/http';
import { restartPreview } from '@/lib/api/restarts';
import { languageOf } from '@/lib/i18n/request-locale';
import { previewRestart } from '@/lib/services/ensemble/restarts/restarts';

export const GET = clusterGet(
  { permission: 'members', where: 'everywhere', reply: restartPreview },
  (cluster, { request }) => previewRestart(cluster, languageOf(request)),
);
