'use client';

import { useTranslations } from 'use-intl';
import { ClusterPathLabel } from '@/components/ui/copy-route';
import type { CopyEndpoints } from '@/lib/api/changes';
import type { ClusterInfo } from '@/lib/api/clusters';

export interface JobTargetsProps {
  readonly cluster: ClusterInfo;
  readonly copy: CopyEndpoints;
}

/** Shows the source and the destination of a copy or move, each with its cluster. */
export function JobTargets({ cluster, copy }: JobTargetsProps) {
  const t = useTranslations('jobs.places');
  const targets = [
    ['from', copy.from.cluster, copy.from.path],
    [copy.into ? 'below' : 'to', cluster.id, copy.to],
  ] as const;
  return (
    <dl className="grid grid-cols-[max-content_minmax(0,1fr)] items-center gap-x-3 gap-y-1 rounded-base border border-line px-3 py-2 text-sm">
      {targets.map(([name, id, at]) => (
        <div key={name} className="contents">
          <dt className="text-ink-2">{t(name)}</dt>
          <dd className="min-w-0">
            <ClusterPathLabel cluster={id} path={at} />
          </dd>
        </div>
      ))}
    </dl>
  );
}
