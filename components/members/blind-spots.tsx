'use client';

import { useTranslations } from 'use-intl';
import { MemberName } from '@/components/ui/member-name';
import { FaultText } from '@/components/ui/server-text';
import { CopyLine } from '@/components/ui/values';
import type { BlindGroup } from '@/lib/api/blind-spots';

interface BlindSpotsProps {
  readonly groups: readonly BlindGroup[];
}

/** Lists the data that the console cannot read from each member, with the configuration line that enables it. */
export function BlindSpots({ groups }: BlindSpotsProps) {
  const t = useTranslations('overview.blind');
  const common = useTranslations('common');
  return (
    <ul className="flex min-w-0 flex-col gap-3 wrap-anywhere">
      {groups.map(({ what, enableWith, members, details, endpoints = [] }) => (
        <li key={`${what} ${enableWith}`} className="flex flex-col gap-1">
          <p>
            {members.map((member) => (
              <MemberName key={member} address={member} className="mr-2 font-medium" />
            ))}{' '}
            <span>{t(what)}</span>
          </p>
          {details.map(({ message, faultCode }) => (
            <p key={message} className="text-xs text-ink-2">
              <FaultText fault={message} code={faultCode} />
            </p>
          ))}
          {endpoints.map((address) => (
            <p key={address} className="text-xs text-ink-2">
              {t('tried', { address })}
            </p>
          ))}
          {enableWith !== null && (
            <p className="flex flex-wrap items-center gap-x-2 gap-y-1 text-xs text-ink-2">
              {t('enable')}
              <CopyLine line={enableWith} what={common('configLine')} />
            </p>
          )}
        </li>
      ))}
    </ul>
  );
}
