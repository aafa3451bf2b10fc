'use client';

import { useContext, useMemo, useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { ReviewDialog } from '@/components/review/review-dialog';
import { useAdvice } from '@/components/review/use-advice';
import { Button } from '@/components/ui/button';
import { actionKindOf, useChangeAction } from '@/components/ui/change-kinds';
import { CopyRoute } from '@/components/ui/copy-route';
import { ShowsDetails } from '@/components/ui/detail';
import { CommandLines } from '@/components/ui/equivalent-commands';
import { Skeleton } from '@/components/ui/panel';
import { PlanContext } from '@/components/ui/plan-offer';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { reasonMissing } from '@/components/ui/reason-field';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { ChangeResponse, ChangeRow } from '@/lib/api/changes';
import type { JobRequest } from '@/lib/api/jobs';
import { decodeAs } from '@/lib/base/decode-text';
import type { Encoding } from '@/lib/base/encodings';
import { intendedShape } from '@/lib/data/formats/shape';
import { fromBase64 } from '@/lib/data/values/bytes';
import { useChange, useUndo } from '@/lib/queries/changes';
import { useCluster } from '@/lib/queries/clusters';
import { useRestoreDeleted } from '@/lib/queries/deleted-subtree';
import { useShownEncoding } from '@/lib/queries/encodings';
import { undoCommands } from '@/lib/shell/changes';
import { ChangeFacts } from './change-facts';
import { ChangeMenu } from './change-menu';
import { Readers } from './readers';
import { SameClient, useSessionChanges } from './same-client';
import { UndoFacts } from './undo-facts';
import { undoOfferOf, type UndoOffer } from './undo-offer';

export interface ChangeDialogProps {
  readonly cluster: string;
  readonly id: number;
  readonly onClose: () => void;
  readonly onGo: (path: string) => void;
  readonly onOpen: (id: number) => void;
  readonly onHide?: (path: string) => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

/** Shows the details of a change: time, author, state before and after, other changes by its client, and undo. */
export function ChangeDialog({ cluster, id, onClose, onGo, onOpen, onHide, valueChange }: ChangeDialogProps) {
  const t = useTranslations('journal');
  const common = useTranslations('common');
  const view = useCluster(cluster);
  const mayChange = view?.refusesChanges === null;
  const { query, data, offer, ofSession, encoding } = useDetails(cluster, id, mayChange);
  const undo = useDirectUndo(cluster, onClose);
  const plan = usePlan(mayChange, onClose);
  const direct = offer?.kind === 'direct' ? data : undefined;
  const advice = useUndoAdvice(cluster, direct, encoding);
  const { reason, setReason } = undo;
  const isReasonRequired = view?.requireReason ?? false;
  const isReady = !reasonMissing(isReasonRequired, reason);
  const planned = offer !== null &&
    offer.kind !== 'direct' &&
    plan !== null && {
      label:
        offer.kind === 'subtree'
          ? t(offer.more ? 'undo.subtreeOrMore' : 'undo.subtree', { count: offer.count })
          : t(`undo.${offer.kind}`),
      run: () => plan(offer.request),
    };
  return (
    <ReviewDialog
      cluster={view}
      focus="cancel"
      title={data === undefined ? t('one') : <Title cluster={cluster} change={data.change} offer={offer} />}
      description={data === undefined ? '\u00a0' : <Subject cluster={cluster} change={data.change} />}
      advice={advice}
      onParentAcl={
        plan === null
          ? undefined
          : () =>
              plan({ kind: 'change', change: { op: 'undo', path: data!.change.path, id }, parentAcl: true })
      }
      submission={direct && { mode: 'direct', reason, setReason, isReasonRequired, isReady }}
      details={direct && <CommandLines cluster={view!} list={undoCommands(direct)} />}
      error={undo.error}
      isBusy={undo.isPending}
      confirm={direct === undefined ? null : { label: t('undo.direct'), run: () => undo.run(direct.change) }}
      cancel={{ label: common('close'), run: onClose }}
      instead={planned && { ...planned, tone: 'primary' }}
      actions={
        data?.change.path.startsWith('/') === true && (
          <>
            <Button onClick={() => onGo(data.change.path)}>{t('openNode')}</Button>
            <ChangeMenu cluster={cluster} change={data.change} plan={plan} onHide={onHide} />
          </>
        )
      }
      options={
        data && (
          <>
            <SameClient cluster={cluster} change={data.change} page={ofSession} onOpen={onOpen} plan={plan} />
            <Readers cluster={cluster} change={data.change} />
          </>
        )
      }
      onClose={onClose}
    >
      <div data-wide className="flex flex-col gap-3">
        {query.error !== null && <ErrorNote error={query.error} onRetry={() => void query.refetch()} />}
        {data === undefined ? (
          query.error === null && <Skeleton className="h-64" />
        ) : (
          <ShowsDetails value>
            <ChangeFacts cluster={cluster} data={data} encoding={encoding} valueChange={valueChange} />
            <UndoFacts data={data} offer={offer} />
          </ShowsDetails>
        )}
      </div>
    </ReviewDialog>
  );
}

function useUndoAdvice(cluster: string, data: ChangeResponse | undefined, encoding: Encoding) {
  const op = data?.undo.does;
  const path = data?.change.path ?? '';
  const { acl, data: value } = data?.before ?? {};
  const text = useMemo(
    () => (op === 'set' || op === 'create') && value && decodeAs(fromBase64(value), encoding),
    [op, value, encoding],
  );
  return useAdvice(
    cluster,
    !op || op === 'quota' ? [] : [{ op, path, acl: acl ?? undefined }],
    text ? [{ path, text, shape: intendedShape(text) }] : [],
  );
}

/** Returns `data` only when everything has loaded, so that no button changes or moves under the pointer. */
function useDetails(cluster: string, id: number, mayChange: boolean) {
  const query = useChange(cluster, id);
  const deleted = useRestoreDeleted(cluster, query.data?.change);
  const ofSession = useSessionChanges(cluster, query.data?.change);
  const encoding = useShownEncoding(cluster, query.data?.change.path ?? '/');
  const data = deleted === undefined || ofSession.isLoading || encoding === null ? undefined : query.data;
  const offer = data !== undefined && mayChange ? undoOfferOf(data, deleted ?? null) : null;
  return { query, data, offer, ofSession: ofSession.data, encoding: encoding ?? 'utf-8' };
}

function useDirectUndo(cluster: string, onDone: () => void) {
  const t = useTranslations('journal.undo');
  const readable = useReadablePath();
  const toast = useToast();
  const { mutate, isPending, error } = useUndo(cluster);
  const [reason, setReason] = useState('');
  const run = ({ id, path }: ChangeRow): void => {
    const onSuccess = (): void => {
      toast({ tone: 'good', title: t('done'), detail: readable(path) });
      onDone();
    };
    mutate({ id, path, reason }, { onSuccess });
  };
  return { run, isPending, error, reason, setReason };
}

function Title({
  cluster,
  change,
  offer,
}: {
  readonly cluster: string;
  readonly change: ChangeRow;
  readonly offer: UndoOffer | null;
}) {
  const actionOf = useChangeAction();
  return actionOf(
    offer?.kind === 'subtree' ? 'deleteTree' : actionKindOf(change.itemKind ?? change.kind, change, cluster),
  ).label;
}

type Plan = (request: JobRequest) => void;

/** Returns the function that replaces this dialog by a plan, or null if none can be made. */
function usePlan(mayChange: boolean, onClose: () => void): Plan | null {
  const plans = useContext(PlanContext);
  if (plans === null || !mayChange) return null;
  return (request) => {
    onClose();
    plans(request);
  };
}

function Subject({ cluster, change }: { readonly cluster: string; readonly change: ChangeRow }) {
  if (change.copy !== null) return <CopyRoute copy={change.copy} target={cluster} />;
  return (
    <span className="font-mono wrap-anywhere">
      <ReadablePath path={change.path} />
    </span>
  );
}
