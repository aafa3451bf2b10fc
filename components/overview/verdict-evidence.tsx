'use client';

import { CircleCheck, CircleDashed, CircleX } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { EvidenceList } from '@/components/ui/evidence';
import { criterionNames, type Criteria } from '@/lib/api/health-criteria';
import type { OverviewResponse } from '@/lib/api/overview';

const marks = {
  met: { icon: CircleCheck, color: 'text-good-text' },
  failed: { icon: CircleX, color: 'text-danger-text' },
  unchecked: { icon: CircleDashed, color: 'text-ink-2' },
} as const;

function CriteriaList({ criteria }: { readonly criteria: Criteria }) {
  const t = useTranslations('overview.criteria');
  return (
    <ul aria-label={t('label')} className="flex flex-col gap-1 text-xs">
      {criterionNames.map((name) => {
        const { state, because } = criteria[name];
        const { icon: Icon, color } = marks[state];
        return (
          <li key={name} data-criterion={name} className="flex gap-x-3 max-sm:flex-col">
            <span className="flex shrink-0 items-center gap-1.5 self-start sm:w-48">
              <Icon aria-hidden size={14} className={cx('shrink-0', color)} />
              <span className="font-medium">{t(`names.${name}`)}</span>{' '}
              <span className={color}>{t(`states.${state}`)}</span>
            </span>{' '}
            <span className="min-w-0 text-ink-2 max-sm:pl-5">{t(`because.${because}`)}</span>
          </li>
        );
      })}
    </ul>
  );
}

interface VerdictEvidenceProps {
  readonly overview: OverviewResponse;
  /** The fault tolerance with its assumptions, if the verdict leaves it out. */
  readonly premise: string | null;
}

/** The five criteria of health with their evidence, and the observations behind the quorum. */
export function VerdictEvidence({ overview, premise }: VerdictEvidenceProps) {
  return (
    <div className="flex basis-full flex-col gap-2.5 sm:pl-11">
      {overview.criteria !== undefined && <CriteriaList criteria={overview.criteria} />}
      {premise !== null && <p className="text-xs text-ink-2">{premise}</p>}
      <EvidenceList evidence={overview.verdict?.evidence ?? []} />
    </div>
  );
}
