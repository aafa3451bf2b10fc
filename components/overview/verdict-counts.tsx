'use client';

import { useTranslations } from 'use-intl';
import { Term } from '@/components/terms/term';
import type { OverviewResponse } from '@/lib/api/overview';
import { ensembleStatusOf, type verdictOf } from '@/lib/api/verdict';

interface VerdictCountsProps {
  readonly overview: OverviewResponse;
  readonly verdict: ReturnType<typeof verdictOf>;
}

/** The voters and observers that are up, unless the verdict's sentence counts them. */
export function VerdictCounts({ overview, verdict: { title, detail, tone, line } }: VerdictCountsProps) {
  const t = useTranslations('overview.facts');
  const { quorum, members } = overview;
  const { voters, votersUp } = ensembleStatusOf(overview);
  const { observersUp, observersUnlisted = 0, votersUnknown = 0 } = quorum;
  const observers = (quorum.observers ?? 0) - observersUnlisted;
  // A lower bound is of interest only while a voter may be missing.
  const isExact = quorum.voters !== null && votersUnknown === 0;
  const isTroubled = tone === 'warn' || tone === 'danger';
  const hasCounts =
    quorum.mode === 'ensemble' &&
    votersUp > 0 &&
    !['unreached', 'strangers', 'reading'].includes(title) &&
    (isExact || (isTroubled && members.length > 1));
  const showsVoters = line.voters === null && detail !== 'counted';
  const lacksObservers = (observersUp ?? 0) < observers;
  if (!hasCounts || (!showsVoters && !lacksObservers)) return null;
  const form = quorum.voters === null ? 'noTotal' : votersUnknown > 0 ? 'atLeast' : 'voters';
  return (
    <p className="tnum flex flex-wrap gap-x-4 text-ink-2 max-sm:grow max-sm:pl-11">
      {showsVoters && (
        <Term id="quorum" className="min-h-6">
          {t(form, { up: votersUp, all: voters })}
        </Term>
      )}{' '}
      {lacksObservers && (
        <Term id="observer" className="min-h-6">
          {t('observers', { up: observersUp ?? 0, all: observers })}
        </Term>
      )}
    </p>
  );
}
