'use client';

import { Lock } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import type { Standby } from '@/lib/api/archive';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';

/** Says on every page of a cluster why the whole console is read-only. */
export function StandbyNotice({ cluster, standby }: { readonly cluster: string; readonly standby: Standby }) {
  const t = useTranslations('frame.standby');
  const may = usePermissions(cluster);
  return (
    <p role="status" className="flex items-center gap-2 bg-warn-soft px-3 py-1 text-xs text-warn-text">
      <Lock aria-hidden size={14} className="shrink-0" />
      <span className="min-w-0 wrap-anywhere">
        {t(standby.cause, { successor: standby.console ?? 'no' })}
      </span>
      {may.has('settings') && (
        <Link href={pagePaths.clusterSettings()} className="link shrink-0">
          {t('details')}
        </Link>
      )}
    </p>
  );
}
