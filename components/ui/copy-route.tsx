'use client';

import { ArrowRight } from 'lucide-react';
import { useTranslations } from 'use-intl';
import type { CopyEndpoints } from '@/lib/api/changes';
import type { ClusterView } from '@/lib/api/clusters';
import { ClusterName } from './cluster-name';
import { VisibleText } from './visible-text';

export interface CopyRouteProps {
  readonly copy: CopyEndpoints;
  readonly target: string;
  readonly clusters: readonly ClusterView[];
}

/** Shows the source and destination of a copy or move, each with its cluster. */
export function CopyRoute({ copy, target, clusters }: CopyRouteProps) {
  const t = useTranslations('common');
  return (
    <span className="inline-flex flex-wrap items-center gap-x-2 gap-y-1">
      <ClusterPathLabel cluster={copy.from.cluster} path={copy.from.path} clusters={clusters} />
      <ArrowRight aria-label={t('to')} size={13} className="shrink-0 text-ink-3" />
      <ClusterPathLabel
        cluster={target}
        path={copy.into ? `${copy.to === '/' ? '' : copy.to}/…` : copy.to}
        clusters={clusters}
      />
    </span>
  );
}

interface ClusterPathLabelProps {
  readonly cluster: string;
  readonly path: string;
  readonly clusters: readonly ClusterView[];
}

export function ClusterPathLabel({ cluster, path, clusters }: ClusterPathLabelProps) {
  const view = clusters.find(({ id }) => id === cluster);
  return (
    <span className="inline-flex flex-wrap items-center gap-x-2">
      {/* A cluster that is no longer configured has no colour. */}
      {view === undefined ? <span>{cluster}</span> : <ClusterName cluster={view} />}
      <span className="font-mono text-xs wrap-anywhere">
        <VisibleText text={path} />
      </span>
    </span>
  );
}
