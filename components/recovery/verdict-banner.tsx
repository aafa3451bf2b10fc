'use client';

import { CircleCheck, Info, OctagonAlert, TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { Time } from '@/components/ui/time';
import type { RecoveryResponse } from '@/lib/api/recovery';
import { formatList } from '@/lib/base/format';
import { membersToCompare } from './choice';
import { isLoss, type RecoveryVerdict } from './steps';

const styles = {
  good: { icon: CircleCheck, box: 'bg-good-soft', color: 'text-good-text' },
  neutral: { icon: Info, box: 'border border-line bg-surface', color: 'text-ink-3' },
  warn: { icon: TriangleAlert, box: 'bg-warn-soft', color: 'text-warn-text' },
  danger: { icon: OctagonAlert, box: 'bg-danger-soft', color: 'text-danger-text' },
} as const;

function toneOf(verdict: RecoveryVerdict): keyof typeof styles {
  if (verdict === 'healthy' || verdict === 'recovered') return 'good';
  if (verdict === 'reading' || verdict === 'resumed' || verdict === 'uncompared') return 'neutral';
  const isDown = verdict === 'noQuorum' || verdict === 'stopped' || verdict === 'afterLoss';
  return isLoss(verdict) || isDown ? 'danger' : 'warn';
}

/** The state of the cluster in one sentence, and what to do about it. */
export function VerdictBanner({
  view,
  verdict,
}: {
  readonly view: RecoveryResponse;
  readonly verdict: RecoveryVerdict;
}) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('recovery');
  const { icon: Icon, box, color } = styles[toneOf(verdict)];
  const { locale } = useDisplay();
  const names = membersToCompare(view).map(({ name }) => nameOf(name));
  const { outage } = view;
  const { end = null, znodes: before = null } = outage ?? {};
  return (
    <div
      role="status"
      data-verdict={verdict}
      className={cx('flex items-start gap-3 rounded-base px-3 py-2.5', box)}
    >
      <Icon aria-hidden size={18} className={cx('mt-0.5 shrink-0', color)} />
      <div className="flex min-w-0 flex-col gap-0.5">
        <p className="text-md font-semibold wrap-anywhere">
          {t(`verdicts.${verdict}.title`, { members: formatList(names, locale) })}
        </p>
        <p className="max-w-[110ch] text-ink-2">{t(`verdicts.${verdict}.text`)}</p>
        {outage !== null && (
          <p className="text-xs text-ink-2">
            {t.rich('outage.since', { time: () => <Time at={outage.since} hasAge /> })}{' '}
            {end && t.rich('outage.end', { time: () => <Time at={end.at} />, epoch: String(end.epoch) })}{' '}
            {before !== null &&
              typeof end?.znodes === 'number' &&
              t('outage.znodes', { before, after: end.znodes })}
          </p>
        )}
      </div>
    </div>
  );
}
