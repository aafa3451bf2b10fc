import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';

/** What only teaches or tries something out is there for the ensemble that `npm start` brought up, and for no other. */
export function requireBundled(cluster: ClusterSettings): void {
  if (cluster.bundled) return;
  throw new ApiError(
    'UNSUPPORTED',
    `This works only on the ensemble that Zoodeck starts itself, and ${cluster.id} is another one.`,
  );
}
