'use client';

import { useTranslations } from 'use-intl';
import { MembersLink } from '@/components/ui/members-link';
import { isNotExposed, isSharedAddress, lastingBlindGroups } from '@/lib/api/blind-spots';
import type { OverviewResponse } from '@/lib/api/overview';

type Unseen = 'unlisted' | 'shared' | 'notExposed' | 'other' | 'settings';

/** Returns the most important thing that the console cannot see. Behind one address, the members' panel says that. */
function unseenOf(overview: OverviewResponse): Unseen | null {
  const { members, quorum } = overview;
  if (members.every(isSharedAddress)) return null;
  const groups = lastingBlindGroups(overview);
  const isPartial = quorum.mode === 'ensemble' && (quorum.voters ?? Infinity) > members.length;
  if (isPartial || groups.some(({ what }) => what === 'unlisted')) return 'unlisted';
  if (members.some(isSharedAddress)) return 'shared';
  if (groups.length > 0) return groups.every(isNotExposed) ? 'notExposed' : 'other';
  return quorum.assumes?.some((one) => one === 'distinctIds' || one === 'sameLists') ? 'settings' : null;
}

/** What the console cannot see is no warning. The Members page has the details, and the settings that would change it. */
export function UnseenLine({ overview }: { readonly overview: OverviewResponse }) {
  const t = useTranslations('overview.unseen');
  const unseen = unseenOf(overview);
  if (unseen === null) return null;
  return (
    <p data-unseen={unseen} className="border-t border-line px-3 py-2 text-xs text-ink-2">
      {t(unseen)} <MembersLink />
    </p>
  );
}
