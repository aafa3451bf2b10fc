'use client';

import { CircleAlert, CircleCheck, CircleX, Hourglass, Siren } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { useNow } from '@/components/ui/now';
import { Time } from '@/components/ui/time';
import { VisibleText } from '@/components/ui/visible-text';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { JobView } from '@/lib/api/jobs';
import { useApprovalRequests } from '@/lib/queries/approvals';
import { pagePaths } from '@/lib/queries/paths';
import { NoticeBar } from './notice-bar';
import { ReturnedDrafts } from './returned-drafts';
import { requestStateOf, shownRequests } from './shown-requests';

export interface ApprovalNoticesProps {
  readonly cluster: ClusterInfo;
  readonly path: string;
}

/** Shows the requests that wait to change the znode, and then their outcome. */
export function ApprovalNotices({ cluster, path }: ApprovalNoticesProps) {
  const t = useTranslations('node.approval');
  // A request for a subtree also changes znodes that need no approval themselves.
  const isEnabled = cluster.approvalPaths.length > 0;
  const { data, dataUpdatedAt, refetch } = useApprovalRequests(cluster.id, path, isEnabled);
  // The cluster's count of waiting requests is polled anyway. Refetching when it changes shows requests from other browsers.
  const { waiting } = cluster.jobs;
  const counted = useRef(waiting);
  useEffect(() => {
    if (isEnabled && counted.current !== waiting) void refetch();
    counted.current = waiting;
  }, [isEnabled, waiting, refetch]);
  const shown = shownRequests(data?.jobs ?? [], useNow());
  if (data === undefined) return null;
  return (
    <>
      {shown.length > 0 && (
        <section aria-label={t('label')} aria-live="polite">
          {shown.map((job) => (
            <RequestNotice key={job.id} job={job} />
          ))}
        </section>
      )}
      <ReturnedDrafts cluster={cluster.id} path={path} jobs={data.jobs} readAt={dataUpdatedAt} />
    </>
  );
}

const marks = {
  waiting: { tone: 'accent', icon: Hourglass },
  approved: { tone: 'good', icon: CircleCheck },
  notApplied: { tone: 'warn', icon: CircleAlert },
  refused: { tone: 'neutral', icon: CircleX },
  emergency: { tone: 'warn', icon: Siren },
} as const;

function RequestNotice({ job }: { readonly job: JobView }) {
  const t = useTranslations('node.approval');
  if (job.approval === null) return null;
  const { asked, decided } = job.approval;
  const state = requestStateOf(job);
  const noteBy = decided !== null && decided.note !== null ? decided : asked;
  const { note } = noteBy;
  const ops = (['create', 'set', 'acl', 'delete'] as const).filter((op) => job.ops[op] > 0);
  return (
    <NoticeBar
      {...marks[state]}
      title={t(`states.${state === 'notApplied' && job.done === 0 ? 'failed' : state}`, {
        name: decided?.name ?? t('someone'),
      })}
      actions={
        <Link
          href={pagePaths.jobs(job.cluster, job.id)}
          className={buttonClass(job.mayDecide ? 'primary' : 'default')}
        >
          {t(job.mayDecide ? 'review' : 'view')}
        </Link>
      }
    >
      {t(`requested.${ops.length === 1 ? ops[0]! : 'other'}`, {
        name: asked.name ?? t('someone'),
        count: ops.length === 1 ? job.ops[ops[0]!] : job.items,
      })}
      {' · '}
      <Time at={asked.at} />
      {note !== null && (
        <span className="line-clamp-2 text-ink">
          <VisibleText text={t('note', { name: noteBy.name ?? t('someone'), note })} />
        </span>
      )}
    </NoticeBar>
  );
}
