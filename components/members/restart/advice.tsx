'use client';

import { Hourglass, ShieldAlert, ShieldCheck } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useMemberList, useMemberNames } from '@/components/ui/member-names';
import type { RestartRefusal, RestartResponse } from '@/lib/api/members';
import { StepRow } from './step-row';

const styles = {
  ready: { icon: ShieldCheck, color: 'text-accent-text' },
  finished: { icon: ShieldCheck, color: 'text-good-text' },
  hold: { icon: Hourglass, color: 'text-warn-text' },
  refused: { icon: ShieldAlert, color: 'text-danger-text' },
} as const;

/** Shows the order in which to restart the members, and whether the next one can restart now. */
export function RestartAdvice({ advice }: { readonly advice: RestartResponse }) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('members.restart');
  const { icon: Icon, color } = styles[advice.state];
  const next = advice.steps.find(({ state }) => state === 'next' || state === 'restarting');
  return (
    <>
      <div role="status" className="flex items-start gap-2.5 px-3 py-2">
        <Icon aria-hidden size={18} className={cx('mt-px shrink-0', color)} />
        <div>
          <p className="font-medium">{t(advice.state, { member: nameOf(next?.member ?? '') })}</p>
          <ul className="text-xs text-ink-2">
            {advice.refusals.map((refusal) => (
              <li key={refusal.why}>
                <Refusal refusal={refusal} />
              </li>
            ))}
          </ul>
        </div>
      </div>
      {advice.steps.length > 0 && (
        <ol aria-label={t('order')} className="border-t border-line py-1">
          {advice.steps.map((step) => (
            <StepRow
              key={step.member}
              step={step}
              // No member is next while restarting is unsafe.
              state={advice.state === 'refused' && step.state === 'next' ? 'waiting' : step.state}
            />
          ))}
        </ol>
      )}
    </>
  );
}

function Refusal({ refusal }: { readonly refusal: RestartRefusal }) {
  const listOf = useMemberList();
  const t = useTranslations('members.restart.why');
  const seconds = Math.ceil((refusal.waitMs ?? 0) / 1000);
  return t(refusal.why, { members: listOf(refusal.members), seconds: String(seconds) });
}
