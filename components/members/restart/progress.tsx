'use client';

import { Hourglass, ShieldAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useMemberNames } from '@/components/ui/member-names';
import type { RestartView } from '@/lib/api/restarts';
import { StepBar } from './step-bar';
import { StepRow } from './step-row';

/** Shows a running or stopped rolling restart: what it is waiting for or why it stopped, then its steps. */
export function RestartProgress({ plan }: { readonly plan: RestartView }) {
  const { nameOf, inText } = useMemberNames();
  const t = useTranslations('members.restart');
  const isStopped = plan.state === 'stopped';
  const Icon = isStopped ? ShieldAlert : Hourglass;
  const number = plan.step?.number ?? plan.steps.length;
  const position = {
    number: String(number),
    all: String(plan.steps.length),
    member: nameOf(plan.step?.member ?? ''),
  };
  const title = isStopped ? 'stopped' : plan.steps[number - 1]?.state === 'waiting' ? 'waits' : 'runs';
  return (
    <>
      <div role="status" className={cx('flex items-start gap-2.5 px-3 py-2', isStopped && 'bg-danger-soft')}>
        <Icon
          aria-hidden
          size={18}
          className={cx('mt-px shrink-0', isStopped ? 'text-danger-text' : 'text-accent-text')}
        />
        <div className="min-w-0 grow wrap-anywhere">
          <p className="font-medium">{t(title, position)}</p>
          <p className="text-ink-2">{inText(plan.why ?? plan.waitsFor ?? '')}</p>
        </div>
        {!isStopped && (
          <span className="mt-2 max-sm:hidden">
            <StepBar done={number - 1} steps={plan.steps.length} />
          </span>
        )}
      </div>
      <ol aria-label={t('order')} className="border-t border-line py-1">
        {plan.steps.map((step) => {
          const isOpen = isStopped && step.beganAt !== null && step.doneAt === null;
          return (
            <StepRow key={step.member} step={step} state={isOpen ? 'open' : step.state}>
              {step.output !== '' && (
                <details open={isOpen} className="mb-1 ml-6 text-xs text-ink-2">
                  <summary className="cursor-pointer py-1">{t('output')}</summary>
                  <pre className="rounded-base bg-sunken p-2 font-mono wrap-anywhere whitespace-pre-wrap">{`$ ${step.command}\n${step.output}`}</pre>
                </details>
              )}
            </StepRow>
          );
        })}
      </ol>
    </>
  );
}
