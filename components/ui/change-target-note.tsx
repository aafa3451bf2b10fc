'use client';

import type { ClusterView } from '@/lib/api/clusters';
import { cx } from './cx';
import { ClusterPathLabel } from './copy-route';

export interface ChangeTargetNoteProps {
  readonly cluster: ClusterView;
  readonly path: string;
}

/** Shows the target of a pending change: the cluster with its colour and production badge, and the full path. */
export function ChangeTargetNote({ cluster, path }: ChangeTargetNoteProps) {
  return (
    <p
      className={cx(
        'rounded-base border px-3 py-2 text-sm text-ink',
        cluster.production ? 'border-danger' : 'border-line',
      )}
    >
      <ClusterPathLabel cluster={cluster.id} path={path} clusters={[cluster]} />
    </p>
  );
}
