'use client';

import { useTranslations } from 'use-intl';
import { useMemberNames } from '@/components/ui/member-names';
import { Switch } from '@/components/ui/switch';
import type { NodeResponse } from '@/lib/api/znodes';

export interface ReadOptionsProps {
  readonly provenance: NodeResponse['provenance'] | undefined;
  readonly sync: boolean;
  readonly onSync: (sync: boolean) => void;
}

/** Names the member that answered and offers a sync, because a ZooKeeper read may be stale. */
export function ReadOptions({ provenance, sync, onSync }: ReadOptionsProps) {
  const t = useTranslations('node');
  const { nameOf } = useMemberNames();
  return (
    <div className="flex flex-col gap-1 border-t border-line pt-2">
      <Switch checked={sync} onChange={onSync}>
        {t('syncFirst')}
      </Switch>
      <p className="text-xs text-ink-3">
        {t('syncHint')}{' '}
        {provenance !== undefined &&
          t(provenance.zxid === '0x0' ? 'from' : 'provenance', {
            member: nameOf(provenance.member),
            zxid: provenance.zxid,
          })}
      </p>
    </div>
  );
}
