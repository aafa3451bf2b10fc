'use client';

import { useTranslations } from 'use-intl';
import { useMemberNames } from '@/components/ui/member-names';
import { ProblemRow, type Disclosure } from '@/components/ui/problem-row';
import { buttonClass } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { leaderChangeValues } from '@/lib/api/departure-figures';
import type { LeaderTerm, OverviewResponse } from '@/lib/api/overview';
import { formatSentences } from '@/lib/base/punctuation';
import { pagePaths } from '@/lib/queries/paths';

/** An election explains errors that clients have just seen. Older ones are on the Members page. */
const recentMs = 900_000;

interface Election {
  readonly term: LeaderTerm;
  readonly departure: NonNullable<LeaderTerm['departure']>;
  /** The previous leader. */
  readonly before: string;
}

export function recentElection({ terms: [term, previous], refreshedAt }: OverviewResponse): Election | null {
  if (!term?.departure || previous === undefined || term.to !== null || refreshedAt - term.from > recentMs)
    return null;
  return { term, departure: term.departure, before: previous.leader };
}

export function ElectionRow({
  cluster,
  term,
  departure,
  before,
  ...disclosure
}: Election & Disclosure & { readonly cluster: string }) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('overview');
  const { locale } = useDisplay();
  const { cause, writes } = leaderChangeValues(departure, nameOf(before), locale);
  return (
    <ProblemRow
      {...disclosure}
      tone="note"
      title={t('problems.elected', { leader: nameOf(term.leader) })}
      since={term.from}
      isOver
    >
      <p className="text-ink-2">
        {formatSentences(
          [t(`terms.cause.${departure.cause}`, cause), writes !== null && t('terms.noWrites', writes)],
          locale,
        )}
      </p>
      <Link href={pagePaths.members(cluster)} className={buttonClass()}>
        {t('problems.pages.members')}
      </Link>
    </ProblemRow>
  );
}
