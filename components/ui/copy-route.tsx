'use client';

import { ArrowRight } from 'lucide-react';
import { useTranslations } from 'use-intl';
import type { CopyEndpoints } from '@/lib/api/changes';
import { joinPath } from '@/lib/protocol/path';
import { useNamedCluster } from '@/lib/queries/clusters';
import { ClusterName } from './cluster-name';
import { ReadablePath } from './readable-path';

export interface CopyRouteProps {
  readonly copy: CopyEndpoints;
  readonly target: string;
}

/** Shows the source and destination of a copy or move, each with its cluster. */
export function CopyRoute({ copy, target }: CopyRouteProps) {
  const t = useTranslations('common');
  return (
    <span className="inline-flex flex-wrap items-center gap-x-2 gap-y-1">
      <ClusterPathLabel cluster={copy.from.cluster} path={copy.from.path} />
      <ArrowRight aria-label={t('to')} size={13} className="shrink-0 text-ink-3" />
      <ClusterPathLabel cluster={target} path={copy.into ? joinPath(copy.to, '…') : copy.to} />
    </span>
  );
}

interface ClusterPathLabelProps {
  readonly cluster: string;
  readonly path: string;
}

export function ClusterPathLabel({ cluster, path }: ClusterPathLabelProps) {
  const view = useNamedCluster(cluster);
  return (
    <span className="inline-flex flex-wrap items-center gap-x-2">
      {/* A cluster that is no longer configured has no colour. */}
      {view === undefined ? <span>{cluster}</span> : <ClusterName cluster={view} />}
      <span className="font-mono text-xs wrap-anywhere">
        <ReadablePath path={path} />
      </span>
    </span>
  );
}
