'use client';

import { CircleQuestionMark, Link2, TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Panel } from '@/components/ui/panel';
import { CompactEmptyState } from '@/components/ui/states';
import type { MemberFinding } from '@/lib/api/members';

interface FindingListProps {
  readonly findings: readonly MemberFinding[];
  /** The members that could not be checked. `members` is the total number. */
  readonly unjudged: readonly string[];
  readonly members: number;
}

/** Lists mismatches between the actual ensemble and the connection string or the server IDs. */
export function FindingList({ findings, unjudged, members }: FindingListProps) {
  const t = useTranslations('members.findings');
  const anyChecked = unjudged.length < members;
  return (
    <Panel flush title={t('title')} note={findings.length > 0 ? findings.length : undefined}>
      {findings.length === 0 ? (
        <CompactEmptyState
          icon={anyChecked ? Link2 : CircleQuestionMark}
          title={anyChecked ? t('none') : t('unknown')}
        >
          {unjudged.length === 0 ? t('noneNext') : t('unjudged', { members: unjudged.join(', ') })}
        </CompactEmptyState>
      ) : (
        <ul className="divide-y divide-line">
          {findings.map(({ kind, member, is, expected }) => (
            <li key={`${kind} ${member}`} className="flex gap-2.5 px-3 py-2">
              <TriangleAlert aria-hidden size={14} className="mt-[3px] shrink-0 text-warn-text" />
              <p>{t(kind, { member, is: is ?? '', expected: expected ?? '' })}</p>
            </li>
          ))}
        </ul>
      )}
    </Panel>
  );
}
