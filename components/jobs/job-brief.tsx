'use client';

import { useTranslations } from 'use-intl';
import { SystemWarnings } from '@/components/lenses/system-warnings';
import { Link } from '@/components/ui/link';
import type { JobView } from '@/lib/api/jobs';
import { pagePaths } from '@/lib/queries/paths';
import { JobFacts } from './job-facts';
import { JobProgress } from './job-progress';
import { PathList } from './path-list';
import { SkippedChildren } from './skipped-children';

/** Shows a plan or its progress in the terminal. */
export function JobBrief({ view }: { readonly view: JobView }) {
  const t = useTranslations('terminal');
  if (view.state !== 'planned')
    return (
      <div className="flex flex-col gap-2">
        <JobProgress view={view} />
        <SkippedChildren view={view} />
      </div>
    );
  return (
    <div className="flex flex-col gap-2">
      {view.ops.delete > 0 && <SystemWarnings cluster={view.cluster} path={view.path} />}
      <JobFacts view={view} />
      {view.items > 0 && (
        <div>
          <p className="text-ink-2">{t('planned')}</p>
          <PathList label={t('planned')} paths={view.sample.map(({ path }) => ({ path, note: null }))} />
          {view.items > view.sample.length && t('more', { count: view.items - view.sample.length })}
        </div>
      )}
      <Link href={pagePaths.jobs(view.cluster, view.id)} className="link w-fit">
        {t('openPlan')}
      </Link>
    </div>
  );
}
