'use client';

import { Info, OctagonAlert, TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem, Silence } from '@/lib/api/problems';
import { ProblemButtons, ProblemDescription } from './problem-description';

const styles = {
  danger: { icon: OctagonAlert, box: 'border-danger bg-danger-soft', mark: 'text-danger-text' },
  warn: { icon: TriangleAlert, box: 'border-warn bg-warn-soft', mark: 'text-warn-text' },
  note: { icon: Info, box: 'border-line bg-surface', mark: 'text-ink-2' },
} as const;

export interface ProblemListProps {
  readonly cluster: string;
  readonly problems: readonly Problem[];
  /** Null if alerts are not configured. */
  readonly silences: readonly Silence[] | null;
}

/** Lists the remaining current problems, with their start time and advice. Hidden if there are none. */
export function ProblemList({ cluster, problems, silences }: ProblemListProps) {
  const t = useTranslations('problems');
  if (problems.length === 0) return null;
  return (
    <ul aria-label={t('label')} className="flex flex-col gap-2">
      {problems.map((problem) => {
        const { icon: Icon, box, mark } = styles[problem.tone];
        return (
          <li
            key={`${problem.kind} ${subjectOf(problem)}`}
            data-problem={problem.kind}
            className={cx('flex flex-wrap items-start gap-x-3 gap-y-2 rounded-base border px-4 py-3', box)}
          >
            <Icon aria-hidden size={18} className={cx('mt-0.5 shrink-0', mark)} />
            <div className="min-w-0 grow basis-64">
              <ProblemDescription cluster={cluster} problem={problem} />
            </div>
            <ProblemButtons cluster={cluster} problem={problem} silences={silences} />
          </li>
        );
      })}
    </ul>
  );
}
