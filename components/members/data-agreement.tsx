'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useMemberList, useMemberNames } from '@/components/ui/member-names';
import { useProblemText } from '@/components/ui/problem-text';
import { CopyId, CopyLine } from '@/components/ui/values';
import type { DigestView, MembersView } from '@/lib/api/members';
import { differenceProblem } from '@/lib/api/data-difference';
import { formatSentences } from '@/lib/base/punctuation';
import { ComparisonLine } from './comparison-line';

interface DataAgreementProps {
  readonly reading: Pick<MembersView, 'agreement' | 'digests'>;
  /** The configuration lines that the page shows further up. */
  readonly shownLines: readonly string[];
}

/** Says whether the members hold the same data, in the words of the Overview's problem. */
export function DataAgreement({ reading: { agreement, digests }, shownLines }: DataAgreementProps) {
  const listOf = useMemberList();
  const t = useTranslations('members.digests');
  const { is } = useProblemText();
  const { locale } = useDisplay();
  const { result, differences, withoutDigest } = agreement;
  const why = digests.why === null ? '' : t(digests.why);
  if (result === 'different')
    return (
      <ComparisonLine tone="danger" title={t('diverged')} note={t('divergedNext')}>
        {differences.map((difference) => (
          <p key={difference.member}>{is(differenceProblem(difference))}</p>
        ))}
        <OldestDivergence digests={digests} />
      </ComparisonLine>
    );
  const pending =
    withoutDigest === undefined ? t('pending') : t('withoutDigest', { members: listOf(withoutDigest) });
  const { tone, title, note } = (
    {
      sameDigests: {
        tone: 'good',
        title: 'equal',
        note: t('equalNext', { count: Math.max(1, digests.compared) }),
      },
      sameCounts: {
        tone: 'unknown',
        title: 'sameCounts',
        note: formatSentences([t('sameCountsNext'), why], locale),
      },
      pending: { tone: 'unknown', title: 'unknown', note: formatSentences([pending, why], locale) },
      alone: { tone: 'unknown', title: 'unknown', note: t(digests.why === 'alone' ? 'alone' : 'oneServes') },
    } as const
  )[result];
  return (
    <ComparisonLine tone={tone} title={t(title)} {...(tone === 'good' ? { hint: note } : { note })}>
      <Refusals digests={digests} shownLines={shownLines} />
    </ComparisonLine>
  );
}

function OldestDivergence({ digests: { verdict, zxid, digests } }: { readonly digests: DigestView }) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('members.digests');
  const common = useTranslations('common');
  if (verdict !== 'diverged' || zxid === null) return null;
  return (
    <div className="text-xs">
      <p className="flex flex-wrap items-center gap-x-1.5 text-ink-2">
        {t('oldest')} <CopyId id={zxid} what={common('zxid')} />
      </p>
      {digests.map(({ member, digest }) => (
        <p key={member} className="font-mono">
          {nameOf(member)}: {digest}
        </p>
      ))}
    </div>
  );
}

interface RefusalsProps extends Pick<DataAgreementProps, 'shownLines'> {
  readonly digests: DigestView;
}

function Refusals({ digests: { refusing, enableWith }, shownLines }: RefusalsProps) {
  const listOf = useMemberList();
  const t = useTranslations('members.digests');
  const common = useTranslations('common');
  if (enableWith === null) return null;
  const members = listOf(refusing);
  if (shownLines.includes(enableWith))
    return <p className="text-xs text-ink-2">{t('refusingSeeAbove', { members })}</p>;
  return (
    <>
      <p className="text-xs text-ink-2">{t('refusing', { members })}</p>
      <CopyLine line={enableWith} what={common('configLine')} />
      <CopyLine line="digest.enabled=true" what={common('configLine')} />
    </>
  );
}
