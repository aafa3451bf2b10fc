'use client';

import { useContext, useRef, useState, type ComponentType } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { actionKindOf, useChangeAction } from '@/components/ui/change-kinds';
import { ConfirmButton } from '@/components/ui/confirm-button';
import { CopyRoute } from '@/components/ui/copy-route';
import { Dialog } from '@/components/ui/dialog';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import { Skeleton } from '@/components/ui/panel';
import { PlanContext } from '@/components/ui/plan-offer';
import { ReadablePath, useReadablePath } from '@/components/ui/readable-path';
import { ReasonField, reasonMissing } from '@/components/ui/reason-field';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { ChangeRow } from '@/lib/api/changes';
import type { JobRequest } from '@/lib/api/jobs';
import { useChange, useUndo } from '@/lib/queries/changes';
import { useCluster } from '@/lib/queries/clusters';
import { useRestoreDeleted } from '@/lib/queries/deleted-subtree';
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
  const { query, data, offer, ofSession } = useDetails(cluster, id, mayChange);
  const undo = useDirectUndo(cluster, onClose);
  const plan = usePlan(mayChange, onClose);
  const close = useRef<HTMLButtonElement>(null);
  const isDirect = offer?.kind === 'direct';
  const required = view?.requireReason ?? false;
  return (
    <Dialog
      open
      size="large"
      cluster={view}
      initialFocus={close}
      onOpenChange={(open) => !open && !undo.isPending && onClose()}
      title={data === undefined ? t('one') : <Title cluster={cluster} change={data.change} offer={offer} />}
      description={data === undefined ? '\u00a0' : <Subject cluster={cluster} change={data.change} />}
      footer={
        <>
          {data?.change.path.startsWith('/') === true && (
            <span className="mr-auto flex gap-2">
              <Button onClick={() => onGo(data.change.path)}>{t('openNode')}</Button>
              <ChangeMenu cluster={cluster} change={data.change} plan={plan} onHide={onHide} />
            </span>
          )}
          <Button ref={close} onClick={onClose}>
            {common('close')}
          </Button>
          {data !== undefined && isDirect && (
            <ConfirmButton
              cluster={view}
              busy={undo.isPending}
              disabled={reasonMissing(required, undo.reason)}
              onClick={() => undo.run(data.change)}
            >
              {t('undo.direct')}
            </ConfirmButton>
          )}
          {offer !== null && offer.kind !== 'direct' && plan !== null && (
            <PlanButton offer={offer} plan={plan} />
          )}
        </>
      }
    >
      <div className="flex flex-col gap-3">
        {query.error !== null && <ErrorNote error={query.error} onRetry={() => void query.refetch()} />}
        {undo.error !== null && <ErrorNote error={undo.error} />}
        {data === undefined ? (
          query.error === null && <Skeleton className="h-64" />
        ) : (
          <>
            <ChangeFacts cluster={cluster} data={data} valueChange={valueChange} />
            <UndoFacts data={data} offer={offer} />
            {isDirect && <ReasonField required={required} value={undo.reason} onChange={undo.setReason} />}
            {isDirect && <EquivalentCommands cluster={view} commands={() => undoCommands(data)} />}
            <SameClient cluster={cluster} change={data.change} page={ofSession} onOpen={onOpen} plan={plan} />
            <Readers cluster={cluster} change={data.change} />
          </>
        )}
      </div>
    </Dialog>
  );
}

/** Returns `data` only when everything has loaded, so that no button changes or moves under the pointer. */
function useDetails(cluster: string, id: number, mayChange: boolean) {
  const query = useChange(cluster, id);
  const deleted = useRestoreDeleted(cluster, query.data?.change);
  const ofSession = useSessionChanges(cluster, query.data?.change);
  const data = deleted === undefined || ofSession.isLoading ? undefined : query.data;
  const offer = data !== undefined && mayChange ? undoOfferOf(data, deleted ?? null) : null;
  return { query, data, offer, ofSession: ofSession.data };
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

interface PlanButtonProps {
  readonly offer: Exclude<UndoOffer, { kind: 'direct' }>;
  readonly plan: Plan;
}

function PlanButton({ offer, plan }: PlanButtonProps) {
  const t = useTranslations('journal.undo');
  return (
    <Button tone="primary" onClick={() => plan(offer.request)}>
      {offer.kind === 'subtree'
        ? t(offer.more ? 'subtreeOrMore' : 'subtree', { count: offer.count })
        : t(offer.kind)}
    </Button>
  );
}
