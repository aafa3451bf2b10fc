import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';

/** Tutorials and demos are available only on the ensemble that `npm start` launched. */
export function requireBundled(cluster: ClusterSettings): void {
  if (cluster.bundled) return;
  throw new ApiError(
    'UNSUPPORTED',
    `This works only on the ensemble that Zoodeck starts itself, not on ${cluster.id}.`,
  );
}
