'use client';

import { PencilLine } from 'lucide-react';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { isRequestedDrafts, type RequestedDraft } from '@/components/editing/requested-drafts';
import { useDiscard } from '@/components/editing/use-discard';
import { useDraft } from '@/components/editing/use-draft';
import { Button } from '@/components/ui/button';
import type { JobView } from '@/lib/api/jobs';
import { drafts } from '@/lib/queries/drafts';
import { isInProgress } from '@/lib/queries/jobs';
import { NoticeBar } from './notice-bar';

export interface ReturnedDraftsProps {
  readonly cluster: string;
  readonly path: string;
  /** The znode's requests for approval, and when they were read. */
  readonly jobs: readonly JobView[];
  readonly readAt: number;
}

/** Offers to edit a draft again after its request has failed, or was rejected or withdrawn. */
export function ReturnedDrafts({ cluster, path, jobs, readAt }: ReturnedDraftsProps) {
  const t = useTranslations('editing');
  const discard = useDiscard();
  const kept = useDraft(cluster, path, 'requests', isRequestedDrafts);
  const all = kept.value ?? [];
  const isSecret = kept.memoryOnly === 'secret';
  const stateOf = (request: RequestedDraft): 'open' | 'applied' | 'returned' => {
    const job = jobs.find(({ id }) => id === request.job);
    if (job === undefined) return readAt > request.at ? 'returned' : 'open';
    if (job.state === 'waiting' || isInProgress(job)) return 'open';
    return job.state === 'done' && job.faultCount === 0 ? 'applied' : 'returned';
  };
  const forget = (request: RequestedDraft): void =>
    all.length === 1
      ? kept.drop()
      : kept.keep(
          all.filter((one) => one !== request),
          isSecret,
        );
  const applied = all.find((request) => stateOf(request) === 'applied');
  useEffect(() => {
    if (applied !== undefined) forget(applied);
  });
  const editAgain = (request: RequestedDraft): void => {
    const key = { ...kept.key, part: request.part };
    discard(key);
    drafts.keep(key, request.draft, isSecret);
    forget(request);
  };
  return all
    .filter((request) => stateOf(request) === 'returned')
    .map((request) => (
      <NoticeBar
        key={request.job}
        tone="accent"
        icon={PencilLine}
        title={t('drafts.kept', { part: t(`drafts.parts.${request.part}`) })}
        actions={
          <>
            <Button onClick={() => forget(request)}>{t('drafts.forget')}</Button>
            <Button onClick={() => editAgain(request)}>{t('drafts.editAgain')}</Button>
          </>
        }
      >
        {t('drafts.returned')}
      </NoticeBar>
    ));
}
