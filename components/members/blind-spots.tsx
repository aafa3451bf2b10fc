'use client';

import { useTranslations } from 'use-intl';
import { MemberName } from '@/components/ui/member-name';
import { MembersLink } from '@/components/ui/members-link';
import { FaultText } from '@/components/ui/server-text';
import { CopyLine } from '@/components/ui/values';
import type { BlindGroup } from '@/lib/api/blind-spots';

interface BlindSpotsProps {
  readonly groups: readonly BlindGroup[];
  /** Links to the Members page instead of giving advice on the server's settings. */
  readonly isBrief?: boolean;
}

/** Lists the data that the console cannot read from each member, with the configuration line that enables it. */
export function BlindSpots({ groups, isBrief = false }: BlindSpotsProps) {
  const t = useTranslations('overview.blind');
  const common = useTranslations('common');
  // The AdminServer is only a substitute for mntr, whose own entry says what is missing.
  const shown = isBrief ? groups.filter(({ what }) => what !== 'adminServer') : groups;
  return (
    <ul className="flex min-w-0 flex-col gap-3 wrap-anywhere">
      {shown.map(({ what, enableWith, members, details, endpoints = [] }) => (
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
          {!isBrief && enableWith !== null && (
            <p className="flex flex-wrap items-center gap-x-2 gap-y-1 text-xs text-ink-2">
              {t('enable')}
              <CopyLine line={enableWith} what={common('configLine')} />
            </p>
          )}
        </li>
      ))}
      {isBrief && (
        <li>
          <MembersLink />
        </li>
      )}
    </ul>
  );
}
