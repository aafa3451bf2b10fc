'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { Unknown } from '@/components/ui/values';
import type { MemberView } from '@/lib/api/overview';
import { formatDuration, formatNumber } from '@/lib/base/format';
import { lagOfMember, lagToleranceMs } from './lag';

interface LagText {
  readonly isBehind: boolean;
  /** Short enough to label a line in the picture of the ensemble. */
  readonly short: string;
  readonly long: string;
}

/** Returns a function that describes a member's lag behind the newest zxid, or returns null if it is unknown. */
export function useLagText(): (member: MemberView, newest: string | null) => LagText | null {
  const t = useTranslations('overview.lag');
  const { locale } = useDisplay();
  return (member, newest) => {
    if (member.hasDifferentData === true) return { isBehind: true, short: t('differs'), long: t('differs') };
    const lag = lagOfMember(member, newest);
    if (lag?.kind === 'inStep') return { isBehind: false, short: t('inSync'), long: t('inSync') };
    const count = lag?.kind === 'behind' ? t('behind', { count: formatNumber(lag.by, locale) }) : null;
    const distance = lag?.kind === 'otherEpoch' ? t('otherEpoch') : count;
    // A user who may not see zxids still gets the time.
    const time = member.up && member.lag !== null && member.lag.ms >= lagToleranceMs ? member.lag : null;
    if (time === null) return distance === null ? null : { isBehind: true, short: distance, long: distance };
    const short = t(time.atLeast ? 'overTime' : 'time', { time: formatDuration(time.ms, locale) });
    return { isBehind: true, short, long: distance === null ? short : `${short} · ${distance}` };
  };
}

export function MemberLag({
  member,
  newest,
}: {
  readonly member: MemberView;
  readonly newest: string | null;
}) {
  const text = useLagText()(member, newest);
  if (text === null) return <Unknown />;
  return (
    <span className={text.isBehind ? 'tnum font-medium text-warn-text' : 'text-ink-2'}>{text.long}</span>
  );
}
