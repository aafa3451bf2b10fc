'use client';

import { useMemo, type ComponentType, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isByConsole, RecordedClient, type ChangeAuthorProps } from '@/components/change-row/change-author';
import { OutcomeBadge, UndoneLink } from '@/components/change-row/change-status';
import { ImagePair } from '@/components/change-row/image-pair';
import { limitsBetween, QuotaLimit } from '@/components/change-row/quota-limits';
import { AclChange } from '@/components/ui/acl-change';
import { CertaintyNote } from '@/components/ui/certainty-note';
import { actionKindOf, useChangeAction } from '@/components/ui/change-kinds';
import { OldNew } from '@/components/ui/change-row';
import { Link } from '@/components/ui/link';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { Time } from '@/components/ui/time';
import { CopyId } from '@/components/ui/values';
import type { ChangeResponse, ChangeRow, NodeImage } from '@/lib/api/changes';
import { useApprovalRequests } from '@/lib/queries/approvals';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { fromBase64 } from '@/lib/data/values/bytes';
import { valuePreview, type ValuePreview } from '@/lib/data/values/change-preview';

export interface ChangeFactsProps {
  readonly cluster: string;
  readonly data: ChangeResponse;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

export function ChangeFacts({ cluster, data, valueChange }: ChangeFactsProps) {
  const t = useTranslations('journal');
  const status = useTranslations('changes.status');
  const { change, before, after } = data;
  const field = useMemo(() => changedField(before, after), [before, after]);
  const limits = change.kind === 'quota' && change.outcome === 'done' ? limitsBetween(before, after) : [];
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
              <span className="font-mono text-xs wrap-anywhere text-ink-2">{change.message}</span>
            )}
          </Fact>
        )}
        {limits.length === 0 && field?.field !== undefined && (
          <Fact name={t('field')}>
            <OldNew {...field} />
          </Fact>
        )}
      </dl>
      <CertaintyNote certainty={data.certainty} className="rounded-base" />
      {limits.length > 0 ? (
        limits.map((limit) => <QuotaLimit key={limit.field} {...limit} />)
      ) : (
        <Difference data={data} valueChange={valueChange} />
      )}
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
          <span className="wrap-anywhere">{reason}</span>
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

const fieldCharactersMax = 65_536;

/** Two long lines of JSON hide their difference, so it is also named. */
function changedField(before: NodeImage | null, after: NodeImage | null): ValuePreview | null {
  const [old, now] = [before?.data, after?.data];
  if (!old || !now || Math.max(old.length, now.length) > fieldCharactersMax) return null;
  return valuePreview(fromBase64(old), fromBase64(now));
}

const hasLines = (bytes: Uint8Array): boolean => bytes.includes(10);

/** Returns both values for a line diff if either has several lines. Single lines are easier to read without a diff. */
function linesOf(before: NodeImage | null, after: NodeImage | null) {
  if (before === null || after === null || before.dataHash === after.dataHash) return null;
  if (before.data === null || after.data === null) return null;
  const bytes = { before: fromBase64(before.data), after: fromBase64(after.data) };
  return hasLines(bytes.before) || hasLines(bytes.after) ? bytes : null;
}

function Difference({ data, valueChange: Value }: Omit<ChangeFactsProps, 'cluster'>) {
  const t = useTranslations('journal');
  const { before, after, change } = data;
  const lines = useMemo(() => linesOf(before, after), [before, after]);
  if (before === null && after === null) return null;
  const isRecreated = change.code === 'RECREATED_DURING_WRITE';
  const isAcl = (change.itemKind ?? change.kind) === 'acl';
  if (isAcl && before?.acl && after?.acl) return <AclChange before={before} after={after} />;
  return (
    <>
      {lines !== null && <Value {...lines} beforeLabel={t('before')} afterLabel={t('after')} />}
      <ImagePair
        before={before}
        after={after}
        withValue={lines === null && !isAcl}
        fallback={{
          before: t(isRecreated ? 'recreatedBefore' : 'noNode'),
          after:
            change.outcome === 'done' || change.recorded?.uncertain === true
              ? t('noNode')
              : t(`noChange.${change.outcome}`),
        }}
      />
    </>
  );
}
