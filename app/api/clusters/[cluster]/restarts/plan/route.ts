import { clusterGet } from '@/lib/services/http';
import { restartPreview } from '@/lib/api/restarts';
import { languageOf } from '@/lib/services/lenses/language';
import { previewRestart } from '@/lib/services/restarts/restarts';

export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'members', where: 'everywhere', reply: restartPreview },
  (cluster, { request }) => previewRestart(cluster, languageOf(request)),
);
