'use client';

import { Ban, Bot, CircleCheck, Hand, Hourglass, Siren, Undo2, type LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Time } from '@/components/ui/time';
import { VisibleText } from '@/components/ui/visible-text';
import type { ApprovalView, JobView } from '@/lib/api/jobs';

const decisions = {
  approved: { icon: CircleCheck, color: 'text-good-text' },
  refused: { icon: Ban, color: 'text-danger-text' },
  emergency: { icon: Siren, color: 'text-danger-text' },
} as const;

/** Shows who requested approval and why, and what was decided. */
export function JobApproval({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs.approval');
  const { approval, state, mayDecide } = view;
  if (approval === null) return null;
  const { asked, decided } = approval;
  return (
    <section aria-label={t('title')} className="flex flex-col gap-2 rounded-base bg-sunken px-3 py-2 text-sm">
      {/* Nobody is asked in an emergency. */}
      {decided?.how !== 'emergency' && (
        <Step icon={Hand} entry={asked}>
          {t('asked', { name: asked.name ?? t('someone') })}
        </Step>
      )}
      {decided !== null && (
        <Step {...decisions[decided.how]} entry={decided}>
          {t(decided.how, { name: decided.name ?? t('someone') })}
        </Step>
      )}
      {state === 'waiting' && !mayDecide && (
        <Step icon={Hourglass} color="text-warn-text">
          {t('waits')}
        </Step>
      )}
      {state === 'cancelled' && decided === null && <Step icon={Undo2}>{t('withdrawn')}</Step>}
    </section>
  );
}

/** Marks plans that an AI assistant proposed, because text that it read may have misled it. */
export function JobProposal({ view: { proposal } }: { readonly view: JobView }) {
  const t = useTranslations('jobs.proposal');
  if (proposal === undefined) return null;
  const { name } = proposal;
  return (
    <div className="flex flex-col gap-1 rounded-base bg-warn-soft px-3 py-2 text-sm">
      <Step icon={Bot} color="text-warn-text" entry={proposal}>
        {name === null ? t('made') : t('madeAs', { name })}
      </Step>
      <p className="pl-5.5">{t('check')}</p>
    </div>
  );
}

interface StepProps {
  readonly icon: LucideIcon;
  readonly color?: string;
  readonly entry?: ApprovalView['asked'];
  readonly children: ReactNode;
}

function Step({ icon: Icon, color = 'text-ink-3', entry, children }: StepProps) {
  return (
    <div className="flex gap-2">
      <Icon aria-hidden size={14} className={cx('mt-0.75 shrink-0', color)} />
      <p className="min-w-0 wrap-anywhere">
        <span className={cx('mr-1', entry !== undefined && 'font-medium')}>{children}</span>{' '}
        {entry !== undefined && <Time at={entry.at} className="text-xs text-ink-2" />}
        {typeof entry?.note === 'string' && (
          <span className="block">
            <VisibleText text={entry.note} />
          </span>
        )}
      </p>
    </div>
  );
}
