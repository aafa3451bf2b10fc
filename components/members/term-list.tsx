'use client';

import { Crown, Hourglass } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { MemberName } from '@/components/ui/member-name';
import { useMemberNames } from '@/components/ui/member-names';
import { leaderChangeValues } from '@/lib/api/departure-figures';
import { formatSpan } from '@/lib/base/format';
import { Panel } from '@/components/ui/panel';
import { Term } from '@/components/terms/term';
import { Time } from '@/components/ui/time';
import { Duration, Since } from '@/components/ui/values';
import type { LeaderTerm, MemberView } from '@/lib/api/overview';

export interface TermListProps {
  readonly terms: readonly LeaderTerm[];
  readonly members: readonly MemberView[];
}

/** Lists the leader terms, newest first, with the leaderless time between them. Hidden if there are none. */
export function TermList({ terms, members }: TermListProps) {
  const t = useTranslations('overview.terms');
  const [newest] = terms;
  if (newest === undefined) return null;
  // The newest term is current only if it is still open and its member still reports the leader role.
  const leads = newest.to === null && members.some(isLeader(newest));
  return (
    <Panel flush title={<Term id="election">{t('title')}</Term>}>
      <ol tabIndex={0} aria-label={t('title')} className="max-h-80 overflow-y-auto py-1">
        {!leads && <Leaderless since={newest.to} />}
        {terms.map((term, index) => (
          <TermRow
            key={`${term.from} ${term.leader}`}
            term={term}
            before={terms[index + 1]?.leader ?? null}
            current={leads && index === 0}
          />
        ))}
      </ol>
    </Panel>
  );
}

function isLeader({ leader }: LeaderTerm): (member: MemberView) => boolean {
  return ({ name, role }) => name === leader && role === 'leader';
}

function Leaderless({ since }: { readonly since: number | null }) {
  const t = useTranslations('overview.terms');
  return (
    <li className="flex min-h-7 items-center gap-2.5 px-3 text-danger-text">
      <Hourglass aria-hidden size={14} className="shrink-0" />
      <span>{t('leaderless')}</span>
      {since !== null && <Since at={since} className="ml-auto text-xs" />}
    </li>
  );
}

interface TermRowProps {
  readonly term: LeaderTerm;
  /** The previous leader. */
  readonly before: string | null;
  readonly current: boolean;
}

function TermRow({ term, before, current }: TermRowProps) {
  const t = useTranslations('overview.terms');
  const { leader, epoch, from, fromExact, to } = term;
  return (
    <li className="px-3 py-1 hover:bg-hover">
      <p className="flex flex-wrap items-center gap-x-2.5">
        <Crown
          aria-hidden
          size={14}
          className={cx('shrink-0', current ? 'text-role-leader' : 'text-ink-3')}
        />
        <MemberName address={leader} className="font-medium" />
        {epoch !== null && (
          <span className="tnum text-xs text-ink-2">{t('epoch', { epoch: String(epoch) })}</span>
        )}
        <span className="ml-auto text-xs whitespace-nowrap text-ink-2">
          {current ? t('leads') : t('led')}{' '}
          {to === null ? <Since at={from} /> : <Duration ms={Math.max(0, to - from)} />}
        </span>
      </p>
      <p className="flex flex-wrap gap-x-2.5 pl-6 text-xs text-ink-3">
        <span className="whitespace-nowrap" title={fromExact ? undefined : t('seenHint')}>
          {t.rich(fromExact ? 'from' : 'seenFrom', { time: () => <Time at={from} /> })}
        </span>
        {term.departure !== null && before !== null ? (
          <Departure departure={term.departure} before={before} />
        ) : (
          <WithoutLeader term={term} />
        )}
      </p>
    </li>
  );
}

/** Shows why the previous leader stopped leading, and for how long no write was acknowledged. */
function Departure({
  departure,
  before,
}: {
  readonly departure: NonNullable<LeaderTerm['departure']>;
  readonly before: string;
}) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('overview.terms');
  const { locale } = useDisplay();
  const { cause, writes } = leaderChangeValues(departure, nameOf(before), locale);
  return (
    <>
      <span className="text-ink-2">{t(`cause.${departure.cause}`, cause)}</span>
      {writes !== null && <span className="tnum text-warn-text">{t('noWrites', writes)}</span>}
    </>
  );
}

function WithoutLeader({ term }: { readonly term: LeaderTerm }) {
  const t = useTranslations('overview.terms');
  const { locale } = useDisplay();
  const { withoutLeaderMs: ms, withoutExact } = term;
  if (ms === null) return null;
  const time = formatSpan(ms, locale);
  return (
    <span
      className="tnum whitespace-nowrap text-warn-text"
      title={withoutExact ? t('measuredHint') : t('seenHint')}
    >
      {withoutExact ? t('without', { time }) : t('withoutAtMost', { time })}
    </span>
  );
}
