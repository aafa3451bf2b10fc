'use client';

import { ChevronRight, LoaderCircle } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { useMemberNames } from '@/components/ui/member-names';
import type { OverviewResponse } from '@/lib/api/overview';
import { pagePaths } from '@/lib/queries/paths';
import { StepBar } from './step-bar';
import { useRestartTitle } from './use-restart-title';

export interface RestartRowProps {
  readonly cluster: string;
  readonly overview: Pick<OverviewResponse, 'restart'>;
}

/** The progress of a running restart in one line, which links to its steps. Hidden if there is none. */
export function RestartRow({ cluster, overview: { restart } }: RestartRowProps) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('members.restart');
  const titleOf = useRestartTitle();
  if (restart === null) return null;
  return (
    <Link
      href={pagePaths.members(cluster)}
      className="flex items-center gap-2.5 bg-accent-soft px-3 py-2 focus-visible:-outline-offset-2"
    >
      <LoaderCircle aria-hidden size={16} className="shrink-0 animate-spin text-accent-text" />
      <span className="flex min-w-0 grow flex-wrap items-center gap-x-3 gap-y-1 wrap-anywhere">
        <span className="font-medium">{titleOf(restart)}</span>
        <span className="grow text-ink-2">
          {t(restart.isStepOpen ? 'current' : 'upcoming', { member: nameOf(restart.member) })}
        </span>
        <StepBar done={restart.done.length} steps={restart.steps} />
      </span>
      <ChevronRight aria-hidden size={14} className="shrink-0 text-ink-3" />
    </Link>
  );
}
