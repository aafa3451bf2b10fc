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

type Departure = NonNullable<LeaderTerm['departure']>;

interface Election {
  readonly at: number;
  /** Null behind an address of several members, where only the epoch is known. */
  readonly change: { readonly leader: string; readonly before: string; readonly departure: Departure } | null;
  readonly epoch: string;
}

export function recentElection({
  terms: [term, previous],
  events,
  refreshedAt,
}: OverviewResponse): Election | null {
  if (term?.departure && previous !== undefined && term.to === null && refreshedAt - term.from <= recentMs) {
    const change = { leader: term.leader, before: previous.leader, departure: term.departure };
    return { at: term.from, change, epoch: '' };
  }
  const event = events.find(({ kind, at }) => kind === 'election' && refreshedAt - at <= recentMs);
  return event === undefined ? null : { at: event.at, change: null, epoch: event.to ?? '' };
}

export function ElectionRow({
  cluster,
  at,
  change,
  epoch,
  ...disclosure
}: Election & Disclosure & { readonly cluster: string }) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('overview');
  const title =
    change === null
      ? t('events.election', { epoch })
      : t('problems.elected', { leader: nameOf(change.leader) });
  return (
    <ProblemRow {...disclosure} tone="note" title={title} since={at} isOver>
      {change !== null && <DepartureLine departure={change.departure} before={nameOf(change.before)} />}
      <Link href={pagePaths.members(cluster)} className={buttonClass()}>
        {t('problems.pages.members')}
      </Link>
    </ProblemRow>
  );
}

function DepartureLine({ departure, before }: { readonly departure: Departure; readonly before: string }) {
  const t = useTranslations('overview.terms');
  const { locale } = useDisplay();
  const { cause, writes } = leaderChangeValues(departure, before, locale);
  return (
    <p className="text-ink-2">
      {formatSentences(
        [t(`cause.${departure.cause}`, cause), writes !== null && t('noWrites', writes)],
        locale,
      )}
    </p>
  );
}
