'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Panel } from '@/components/ui/panel';
import { ProblemRow } from '@/components/ui/problem-row';
import { useProblemText } from '@/components/ui/problem-text';
import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';

/** The console's own problems, critical ones first. */
export function ConsoleProblems({ problems }: { readonly problems: readonly Problem[] }) {
  const t = useTranslations('overview.problems');
  const sorted = [...problems].sort((a, b) => Number(b.tone === 'danger') - Number(a.tone === 'danger'));
  return (
    <Panel flush>
      <ul aria-label={t('label')} className="divide-y divide-line">
        {sorted.map((problem) => (
          <Row key={`${problem.kind} ${subjectOf(problem)}`} problem={problem} />
        ))}
      </ul>
    </Panel>
  );
}

function Row({ problem }: { readonly problem: Problem }) {
  const { is, next } = useProblemText();
  const [isOpen, setOpen] = useState(false);
  const { kind, tone, since } = problem;
  return (
    <ProblemRow
      kind={kind}
      tone={tone}
      since={since}
      title={is(problem)}
      summary={next(problem)}
      isOpen={isOpen}
      onToggle={() => setOpen(!isOpen)}
    >
      <p className="text-ink-2">{next(problem)}</p>
    </ProblemRow>
  );
}
