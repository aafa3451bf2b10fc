'use client';

import { Check, Circle, CircleAlert, CircleArrowRight, LoaderCircle } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { MemberAddress, MemberName } from '@/components/ui/member-name';
import { RoleBadge } from '@/components/ui/role-badge';
import { Time } from '@/components/ui/time';
import type { RestartStep } from '@/lib/api/members';

const styles = {
  done: { icon: Check, color: 'text-good-text' },
  restarting: { icon: LoaderCircle, color: 'text-warn-text' },
  checking: { icon: LoaderCircle, color: 'text-accent-text' },
  open: { icon: CircleAlert, color: 'text-danger-text' },
  next: { icon: CircleArrowRight, color: 'text-accent-text' },
  waiting: { icon: Circle, color: 'text-ink-3' },
} as const;

interface StepRowProps {
  readonly step: Omit<RestartStep, 'state'>;
  readonly state: keyof typeof styles;
  readonly children?: ReactNode;
}

export function StepRow({ step, state, children }: StepRowProps) {
  const t = useTranslations('members.restart.states');
  const { icon: Icon, color } = styles[state];
  return (
    <li className="px-3">
      <div className="flex min-h-7 flex-wrap items-center gap-x-2.5">
        <Icon aria-hidden size={14} className={cx('shrink-0', color)} />
        <MemberName address={step.member} className="font-medium" /> <MemberAddress address={step.member} />
        <RoleBadge role={step.role} className="text-xs" />
        <span className="ml-auto text-xs text-ink-2">
          {t(state)} {step.doneAt !== null && <Time at={step.doneAt} />}
        </span>
      </div>
      {children}
    </li>
  );
}
