'use client';

import type { ComponentType, ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isByConsole, RecordedClient, type ChangeAuthorProps } from '@/components/change-row/change-author';
import { ChangeDifference } from '@/components/change-row/change-difference';
import { OutcomeBadge, UndoneLink } from '@/components/change-row/change-status';
import { actionKindOf, useChangeAction } from '@/components/ui/change-kinds';
import { Link } from '@/components/ui/link';
import { ServerMessage, useReasonText } from '@/components/ui/server-text';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { Time } from '@/components/ui/time';
import { CopyId } from '@/components/ui/values';
import type { ChangeResponse, ChangeRow } from '@/lib/api/changes';
import type { Encoding } from '@/lib/base/encodings';
import { useApprovalRequests } from '@/lib/queries/approvals';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';

export interface ChangeFactsProps {
  readonly cluster: string;
  readonly data: ChangeResponse;
  readonly encoding: Encoding;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

export function ChangeFacts({ cluster, data, encoding, valueChange }: ChangeFactsProps) {
  const t = useTranslations('journal');
  const status = useTranslations('changes.status');
  const { change } = data;
  return (
    <>
      <dl className="grid grid-cols-[max-content_minmax(0,1fr)] gap-x-4">
        <Fact name={t('at')}>
          <When change={change} />
        </Fact>
        {isByConsole(change) ? (
          <Person cluster={cluster} change={change} />
        ) : (
          <Client cluster={cluster} change={change} />
        )}
        {typeof change.zxid === 'string' && (
          <Fact name={t('recorded.zxid')}>
            <CopyId id={change.zxid} what="zxid" />
          </Fact>
        )}
        {(change.outcome !== 'done' || change.planned !== undefined || change.undoneBy !== null) && (
          <Fact name={t('status')}>
            <OutcomeBadge change={change} />
            <UndoneLink cluster={cluster} change={change} />
            {change.recorded?.uncertain === true && (
              <span className="text-ink-2">{status('uncertainWhy')}</span>
            )}
            {change.message !== null && (
              <ServerMessage text={change.message} className="wrap-anywhere text-ink-2" />
            )}
          </Fact>
        )}
      </dl>
      <ChangeDifference data={data} encoding={encoding} valueChange={valueChange} />
    </>
  );
}

function Fact({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <>
      <dt className="py-0.5 text-ink-2">{name}</dt>
      <dd className="flex flex-wrap items-center gap-x-3 gap-y-1">{children}</dd>
    </>
  );
}

function When({ change }: { readonly change: ChangeRow }) {
  const t = useTranslations('journal.recorded');
  const since = change.recorded?.since ?? null;
  if (since === null) return <Time at={change.at} precise />;
  return (
    <span>
      {t.rich('between', {
        from: () => <Time at={since} />,
        to: () => <Time at={change.at} />,
      })}
    </span>
  );
}

function Person({ cluster, change }: ChangeAuthorProps) {
  const t = useTranslations('journal');
  const author = useTranslations('changes.author');
  const actionOf = useChangeAction();
  const reasonText = useReasonText();
  const { name, address, reason, job, jobKind, items } = change;
  const hasApproval = (useCluster(cluster)?.approvalPaths.length ?? 0) > 0;
  const requests = useApprovalRequests(cluster, change.path, hasApproval && job !== null).data?.jobs;
  const decided = requests?.find(({ id }) => id === job)?.approval?.decided;
  return (
    <>
      <Fact name={t('who')}>
        <span className="wrap-anywhere">{name ?? author('console')}</span>
        {address !== null && <span className="font-mono text-xs text-ink-3">{address}</span>}
      </Fact>
      {reason !== null && (
        <Fact name={t('reason')}>
          <span className="wrap-anywhere">{reasonText(reason)}</span>
        </Fact>
      )}
      {decided?.how === 'approved' && (
        <Fact name={t('approver')}>
          <span className="wrap-anywhere">{decided.name}</span>
        </Fact>
      )}
      {job !== null && (
        <Fact name={t('job')}>
          {jobKind !== undefined && actionOf(actionKindOf(jobKind, change, cluster)).label}
          <Link href={`${pagePaths.changes(cluster)}?job=${encodeURIComponent(job)}`} className="link">
            {items === null ? t('showJob') : t('showItems', { count: items })}
          </Link>
        </Fact>
      )}
    </>
  );
}

/** Shows what the members reported about the external client that made the change. */
function Client({ cluster, change }: ChangeAuthorProps) {
  const t = useTranslations('journal.recorded');
  const { session } = change;
  return (
    <>
      <Fact name={t('client')}>
        <RecordedClient cluster={cluster} change={change} withAddress />
      </Fact>
      {typeof session === 'string' && (
        <Fact name={t('session')}>
          <CopyId id={session} what={t('session')} />
        </Fact>
      )}
    </>
  );
}
