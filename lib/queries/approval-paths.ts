import { accessPattern, patternMatchesPath } from '@/lib/access/path-pattern';
import type { ClusterInfo } from '@/lib/api/clusters';

/** Whether a change of the znode needs approval. This only decides what pages offer; the server checks again. */
export function needsApproval({ approvalPaths }: ClusterInfo, path: string): boolean {
  return approvalPaths.some((text) => patternMatchesPath(accessPattern(text), path));
}
