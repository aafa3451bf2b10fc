'use client';

import { useTranslations } from 'use-intl';
import { AdviceNotes } from '@/components/review/advice-notes';
import { ChangeGroups } from '@/components/review/change-groups';
import { Link } from '@/components/ui/link';
import type { Advice } from '@/lib/api/advice';
import { withPlanFacts } from '@/lib/api/advice-rules';
import type { JobView } from '@/lib/api/jobs';
import { pagePaths } from '@/lib/queries/paths';
import { PlanSize } from './job-facts';
import { JobNotes } from './job-notes';
import { JobProgress } from './job-progress';

/** Shows a review or a job's progress in the terminal. A direct write has no job. */
export function JobBrief({ job, advice }: { readonly job?: JobView; readonly advice?: Advice }) {
  const t = useTranslations('terminal');
  if (advice === undefined) return <JobProgress view={job!} />;
  return (
    <div data-review className="flex flex-col gap-2">
      <ChangeGroups groups={advice.groups} plan={job} />
      {job && <PlanSize view={job} />}
      <AdviceNotes advice={withPlanFacts(advice, job)} plan={job} />
      {job && <JobNotes view={job} />}
      {job && (
        <Link href={pagePaths.jobs(job.cluster, job.id)} className="link w-fit">
          {t('openPlan')}
        </Link>
      )}
    </div>
  );
}
