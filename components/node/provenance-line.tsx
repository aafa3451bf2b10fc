'use client';

import { useTranslations } from 'use-intl';
import { RefreshControl } from '@/components/ui/refresh-control';
import { Switch } from '@/components/ui/switch';
import { Time } from '@/components/ui/time';
import type { NodeResponse } from '@/lib/api/znodes';
import { usePointInTime } from '@/lib/queries/point-in-time';

export interface ProvenanceLineProps {
  readonly node: NodeResponse | undefined;
  readonly busy: boolean;
  readonly onRefresh: () => void;
  readonly sync: boolean;
  readonly onSync: (sync: boolean) => void;
}

const bar =
  'mt-auto flex h-8 shrink-0 items-center gap-x-3 border-t border-line pr-1.5 pl-3 text-xs text-ink-3';

/** The pane's status bar. It shows which member answered and when, because a ZooKeeper read may be stale. */
export function ProvenanceLine({ node, busy, onRefresh, sync, onSync }: ProvenanceLineProps) {
  const t = useTranslations('node');
  const zxid = node?.provenance.zxid ?? '0x0';
  const past = usePointInTime();
  if (past !== null)
    return (
      <p className={bar}>
        <span>
          {t('asOf')} <Time at={past.at} />
        </span>
      </p>
    );
  return (
    <div className={bar}>
      <span title={t('syncHint')} className="inline-flex shrink-0 items-center">
        <Switch checked={sync} onChange={onSync} className="!text-xs text-ink-2">
          {t('syncFirst')}
        </Switch>
      </span>
      <span title={zxid === '0x0' ? undefined : t('provenance', { zxid })} className="min-w-0 grow truncate">
        {node !== undefined &&
          t.rich('from', {
            member: node.provenance.member,
            words: (words) => <span className="max-sm:sr-only">{words}</span>,
          })}
      </span>
      <RefreshControl at={node?.provenance.at} busy={busy} onRefresh={onRefresh} />
    </div>
  );
}
