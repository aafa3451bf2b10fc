'use client';

import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { Button } from '@/components/ui/button';
import { ConfirmButton } from '@/components/ui/confirm-button';
import { Dialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { formatDuration } from '@/lib/base/format';
import { ReasonField, reasonMissing } from '@/components/ui/reason-field';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import { TypedField } from '@/components/ui/typed-field';
import { VisibleText } from '@/components/ui/visible-text';
import type { ClusterInfo } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import { confirmOf, textToType } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';
import type { LockEntry, LockOwner } from '@/lib/api/locks';
import { confirms } from '@/lib/base/typed-name';
import { joinPath } from '@/lib/protocol/path';
import { useJobEnd, usePlannedJob } from '@/lib/queries/planned-job';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { useErrorLine } from '@/components/ui/server-text';
import { deleteCommands } from '@/lib/shell/changes';

/** A request to take a lock away from its holder. */
export interface LockRelease {
  /** The lock's path, which is the parent of its queue. */
  readonly path: string;
  readonly holder: LockOwner & Pick<LockEntry, 'name' | 'value' | 'czxid'>;
  /** The waiters that get the lock next. */
  readonly next: readonly Pick<LockOwner, 'session' | 'address'>[];
  /** The number of waiters. With several holders, none gets the lock until the last holder has left. */
  readonly waiting: number;
}

interface ReleaseDialogProps {
  readonly cluster: ClusterInfo;
  readonly release: LockRelease;
  readonly onClose: () => void;
  readonly onDone: () => void;
}

/** Deletes a holder's znode with the same plan, checks and audit entry as any deletion, and shows who is affected. */
export function ReleaseDialog({ cluster, release, onClose, onDone }: ReleaseDialogProps) {
  const t = useTranslations('locks.release');
  const readable = useReadablePath();
  const common = useTranslations('common');
  const toast = useToast();
  const cancel = useRef<HTMLButtonElement>(null);
  const [reason, setReason] = useState('');
  const [typed, setTyped] = useState('');
  const { path, holder } = release;
  const znode = joinPath(path, holder.name);
  const { view, step, error, drop } = usePlannedJob(cluster.id, {
    kind: 'deleteTree',
    paths: [znode],
    czxid: holder.czxid ?? undefined,
  });
  useJobEnd(cluster.id, view, () => {
    toast({ tone: 'good', title: t('done'), detail: readable(path) });
    onDone();
  });
  const state = view?.state;
  const close = (): void => {
    drop();
    onClose();
  };
  const requested = (): void => {
    toast({ tone: 'good', title: t('requested'), detail: readable(path) });
    onClose();
  };
  const isGone = (isApiError(error) && meansGone(error)) || (view !== undefined && foundNothing(view));
  const needsApproval = view?.needsApproval === true;
  const isReasonRequired = cluster.requireReason || needsApproval;
  const expected = view === undefined || state === 'planning' ? null : textToType(view, cluster.production);
  const isReady =
    (expected === null || confirms(typed, expected)) && !reasonMissing(isReasonRequired, reason);
  const run = () =>
    view !== undefined &&
    step.mutate(
      {
        id: view.id,
        step: 'run',
        confirm: confirmOf(view),
        allowLockout: false,
        reason,
        without: needsApproval ? 'ask' : undefined,
      },
      { onSuccess: (job) => job.state === 'waiting' && requested() },
    );
  return (
    <Dialog
      open
      onOpenChange={(open) => !open && close()}
      title={t('title')}
      cluster={cluster}
      initialFocus={cancel}
      footer={
        <>
          <Button ref={cancel} onClick={close}>
            {common('cancel')}
          </Button>
          <ConfirmButton
            danger={!needsApproval}
            cluster={cluster}
            busy={step.isPending || state === 'running'}
            disabled={state !== 'planned' || view?.items === 0 || !isReady}
            onClick={run}
          >
            {t(needsApproval ? 'ask' : 'run')}
          </ConfirmButton>
        </>
      }
    >
      <div className="flex flex-col gap-3 text-sm">
        <Parties cluster={cluster.id} release={release} />
        <Consequence holder={holder} />
        {isGone ? <p role="alert">{t('gone')}</p> : <Problems errors={[error, step.error]} view={view} />}
        {needsApproval && <p>{t('needsApproval')}</p>}
        <TypedField expected={expected} value={typed} onChange={setTyped} />
        <ReasonField required={isReasonRequired} value={reason} onChange={setReason} />
        <EquivalentCommands cluster={cluster} commands={() => deleteCommands(znode)} />
      </div>
    </Dialog>
  );
}

function Parties({ cluster, release }: { readonly cluster: string; readonly release: LockRelease }) {
  const t = useTranslations('locks.release');
  const { path, holder, next, waiting } = release;
  return (
    <dl className="grid grid-cols-[max-content_minmax(0,1fr)] gap-x-3 gap-y-1 rounded-base border border-line px-3 py-2">
      <dt className="text-ink-2">{t('deletes')}</dt>
      <dd className="font-mono text-xs break-all">
        <ReadablePath path={joinPath(path, holder.name)} />
      </dd>
      <dt className="text-ink-2">{t('holder')}</dt>
      <dd className="break-all">
        {holder.persists ? (
          t('noSession')
        ) : (
          <ClientName plain withAddress cluster={cluster} session={holder.session} address={holder.address} />
        )}
        {holder.value !== null && (
          <span className="block text-xs text-ink-2">
            <VisibleText text={holder.value} />
          </span>
        )}
      </dd>
      <dt className="text-ink-2">{t('next')}</dt>
      <dd className="flex flex-col items-start">
        {next.length > 0
          ? next
              .slice(0, 5)
              .map(({ session, address }, index) => (
                <ClientName
                  key={index}
                  plain
                  withAddress
                  cluster={cluster}
                  session={session}
                  address={address}
                />
              ))
          : waiting === 0
            ? t('nobody')
            : t('others', { count: waiting })}
      </dd>
    </dl>
  );
}

/** After a conflict, the znode at the path belongs to a later holder. */
const meansGone = ({ code }: { readonly code: string }): boolean =>
  code === 'NO_NODE' || code === 'VERSION_CONFLICT';

/** Whether the znode is gone. A plan that failed for another reason, or skipped the znode, does not prove that. */
function foundNothing({ state, items, leftCount, error }: JobView): boolean {
  return error === null ? state === 'planned' && items + leftCount === 0 : meansGone(error);
}

function Problems(props: { readonly errors: readonly (Error | null)[]; readonly view: JobView | undefined }) {
  const jobs = useTranslations('jobs');
  const errorLine = useErrorLine();
  const { error = null, faults = [], left = [] } = props.view ?? {};
  const lines = [
    ...(error === null ? [] : [errorLine(error)]),
    ...faults.map(errorLine),
    ...left.map(({ why }) => `${jobs('left', { count: 1 })} ${jobs(`why.${why}`)}`),
  ];
  return (
    <>
      {props.errors.map((one, index) => one !== null && <ErrorNote key={index} error={one} />)}
      {lines.map((line) => (
        <p key={line} role="alert">
          {line}
        </p>
      ))}
    </>
  );
}

function Consequence({ holder }: { readonly holder: LockOwner }) {
  const t = useTranslations('locks.release');
  const { locale } = useDisplay();
  const { client, timeoutMs, persists } = holder;
  if (persists) return <p>{t('persists')}</p>;
  if (client === 'gone' && timeoutMs !== null)
    return <p>{t('dead', { time: formatDuration(timeoutMs, locale) })}</p>;
  return <p className="rounded-base bg-warn-soft px-3 py-2 text-warn-text">{t('alive')}</p>;
}
