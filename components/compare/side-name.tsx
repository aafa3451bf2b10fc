'use client';

import { useTranslations } from 'use-intl';
import { ClusterPathLabel } from '@/components/ui/copy-route';
import { ReadablePath } from '@/components/ui/readable-path';
import { Time } from '@/components/ui/time';
import type { ComparedSide } from '@/lib/api/comparisons';

export function SideName({ side }: { readonly side: ComparedSide }) {
  const t = useTranslations('compare');
  if (side.kind === 'upload')
    return (
      <span className="font-mono text-xs wrap-anywhere">
        {side.name ?? t('kinds.upload')} {side.path !== '/' && <ReadablePath path={side.path} />}
      </span>
    );
  return (
    <span className="inline-flex flex-wrap items-center gap-x-2">
      <ClusterPathLabel cluster={side.cluster} path={side.path} />
      {side.kind === 'tree' && side.at !== undefined && <Time at={side.at} />}
      {side.kind === 'backup' && (
        <span className="text-xs wrap-anywhere text-ink-2">{side.file ?? t('newest')}</span>
      )}
    </span>
  );
}
