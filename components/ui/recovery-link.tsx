'use client';

import { useTranslations } from 'use-intl';
import { problemKinds } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { pagePaths } from '@/lib/queries/paths';
import { buttonClass } from './button';
import { Link } from './link';

export interface RecoveryLinkProps {
  readonly cluster: string;
  /** The link is for the first that a recovery may solve, and is hidden if there is none. */
  readonly problems: readonly Problem[];
  readonly className?: string;
}

export function RecoveryLink({ cluster, problems, className = buttonClass() }: RecoveryLinkProps) {
  const t = useTranslations('frame.pages');
  const problem = problems.find(({ kind }) => problemKinds[kind].offersRecovery);
  if (problem === undefined) return null;
  return (
    <Link href={pagePaths.recovery(cluster, problem.member ?? undefined)} className={className}>
      {t('recovery')}
    </Link>
  );
}
