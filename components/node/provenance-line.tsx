'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Skeleton } from '@/components/ui/panel';
import { Switch } from '@/components/ui/switch';
import { Time } from '@/components/ui/time';
import type { NodeResponse } from '@/lib/api/znodes';
import { usePointInTime } from '@/lib/queries/point-in-time';

export interface ProvenanceLineProps {
  readonly node: NodeResponse | undefined;
  /** Whether the read is still pending. A missing znode leaves `node` undefined too. */
  readonly pending: boolean;
  readonly sync: boolean;
  readonly onSync: (sync: boolean) => void;
  readonly children?: ReactNode;
}

/** Shows which member answered and when, because a ZooKeeper read may be stale. */
export function ProvenanceLine({ node, pending, sync, onSync, children }: ProvenanceLineProps) {
  const t = useTranslations('node');
  const zxid = node?.provenance.zxid ?? '0x0';
  const past = usePointInTime();
  if (past !== null)
    return (
      <p className="min-h-5 text-xs text-ink-3">
        {t('asOf')} <Time at={past.at} />
      </p>
    );
  return (
    <div className="flex min-h-5 flex-wrap items-center gap-x-3 text-xs text-ink-3">
      {node === undefined ? (
        pending && <Skeleton className="h-3 w-48" />
      ) : (
        <span title={zxid === '0x0' ? undefined : t('provenance', { zxid })}>
          {t('from', { member: node.provenance.member })} · <Time at={node.provenance.at} />
        </span>
      )}
      {children}
      <span title={t('syncHint')} className="ml-auto inline-flex items-center">
        <Switch checked={sync} onChange={onSync} className="!min-h-5 items-center !text-xs text-ink-2">
          {t('syncFirst')}
        </Switch>
      </span>
    </div>
  );
}
