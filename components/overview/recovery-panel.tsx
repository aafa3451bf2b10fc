'use client';

import { useTranslations } from 'use-intl';
import { MemberAddress, MemberName } from '@/components/ui/member-name';
import { Panel } from '@/components/ui/panel';
import { CopyId } from '@/components/ui/values';
import type { OverviewResponse } from '@/lib/api/overview';
import { recoveryOf } from './recovery';

/** Lists the missing voters when the quorum is lost. Only their disks can show in which order to start them. */
export function RecoveryPanel({ overview }: { readonly overview: OverviewResponse }) {
  const t = useTranslations('overview.recovery');
  const common = useTranslations('common');
  const recovery = recoveryOf(overview);
  if (recovery === null) return null;
  const { start, missing, isCertain } = recovery;
  return (
    <Panel
      title={t(isCertain ? 'title' : 'unsure')}
      note={missing !== null && missing > 0 && t('missing', { count: missing })}
    >
      <ul>
        {start.map(({ member, zxid }) => (
          <li key={member} className="py-0.5">
            <MemberName address={member} className="font-medium" /> <MemberAddress address={member} />{' '}
            {zxid !== null && (
              <span className="text-xs text-ink-2">
                {t('last')} <CopyId id={zxid} what={common('zxid')} />
              </span>
            )}
          </li>
        ))}
      </ul>
      <p className="mt-1 max-w-[110ch] text-ink-2">{t('next')}</p>
    </Panel>
  );
}
