'use client';

import { useContext, useRef, useState, type ComponentType, type RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { CopyRoute } from '@/components/ui/copy-route';
import { Dialog } from '@/components/ui/dialog';
import { Skeleton } from '@/components/ui/panel';
import { PlanContext } from '@/components/ui/plan-offer';
import { ReasonField, reasonMissing } from '@/components/ui/reason-field';
import { ErrorNote } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type { ValueChangeProps } from '@/components/ui/value-change';
import type { ChangeResponse } from '@/lib/api/changes';
import type { JobRequest } from '@/lib/api/jobs';
import { useChange, useUndo } from '@/lib/queries/changes';
import { useCluster, useClusters } from '@/lib/queries/clusters';
import { EquivalentCommands } from '@/components/ui/equivalent-commands';
import { undoCommands } from '@/lib/shell/changes';
import { ChangeFacts, UndoFacts } from './change-facts';
import { ChangeMenu } from './change-menu';
import { Readers } from './readers';
import { SameClient } from './same-client';
import { useDeletedTogether } from './use-deleted-together';

export interface ChangeDialogProps {
  readonly cluster: string;
  readonly id: number;
  readonly onClose: () => void;
  readonly onGo: (path: string) => void;
  readonly onOpen: (id: number) => void;
  /** Plans the undo of a whole job. Null if that is not offered. */
  readonly onRestore: ((job: string) => void) | null;
  readonly onJob: (job: string) => void;
  readonly valueChange: ComponentType<ValueChangeProps>;
}

/** Shows the details of a change: time, author, state before and after, other changes by its client, and undo. */
export function ChangeDialog(props: ChangeDialogProps) {
  const { cluster, id, onClose } = props;
  const t = useTranslations('journal');
  const query = useChange(cluster, id);
  const clusters = useClusters().data?.clusters ?? [];
  const undo = useUndo(cluster);
  const [reason, setReason] = useState('');
  const view = useCluster(cluster);
  const required = view?.requireReason ?? false;
  const mayChange = view?.refusesChanges === null;
  const plans = useContext(PlanContext);
  const close = useRef<HTMLButtonElement>(null);
  const { data } = query;
  const canUndo = data !== undefined && data.undo.block === null && mayChange;
  const plan =
    plans === null || !mayChange
      ? null
      : (request: JobRequest): void => {
          onClose();
          plans(request);
        };
  return (
    <Dialog
      open
      size="large"
      initialFocus={close}
      onOpenChange={(open) => !open && !undo.isPending && onClose()}
      title={data === undefined ? t('one') : t(`kinds.${data.change.kind}`)}
      description={
        data &&
        (data.change.copy === null ? (
          <span className="font-mono wrap-anywhere">{data.change.path}</span>
        ) : (
          <CopyRoute copy={data.change.copy} target={cluster} clusters={clusters} />
        ))
      }
      footer={
        <Footer
          {...props}
          data={data}
          undo={undo}
          reason={reason}
          canUndo={canUndo}
          ready={!reasonMissing(required, reason)}
          plan={plan}
          closeRef={close}
        />
      }
    >
      <div className="flex flex-col gap-4">
        {query.error !== null && <ErrorNote error={query.error} onRetry={() => void query.refetch()} />}
        {undo.error !== null && <ErrorNote error={undo.error} />}
        {data === undefined ? (
          query.isPending && <Skeleton className="h-40" />
        ) : (
          <ChangeFacts cluster={cluster} data={data} valueChange={props.valueChange} />
        )}
        {data !== undefined && (
          <>
            <Readers cluster={cluster} change={data.change} />
            <SameClient cluster={cluster} change={data.change} onOpen={props.onOpen} plan={plan} />
            <UndoFacts undo={data.undo} />
          </>
        )}
        {canUndo && <ReasonField required={required} value={reason} onChange={setReason} />}
        {canUndo && <EquivalentCommands cluster={view} commands={() => undoCommands(data)} />}
      </div>
    </Dialog>
  );
}

interface FooterProps extends ChangeDialogProps {
  readonly data: ChangeResponse | undefined;
  readonly undo: ReturnType<typeof useUndo>;
  readonly reason: string;
  /** Whether this change can be undone on its own. */
  readonly canUndo: boolean;
  /** False while a required reason is missing. */
  readonly ready: boolean;
  readonly plan: ((request: JobRequest) => void) | null;
  readonly closeRef: RefObject<HTMLButtonElement | null>;
}

function Footer(props: FooterProps) {
  const { cluster, id, data, undo, reason, canUndo, ready, plan, closeRef } = props;
  const { onClose, onGo, onJob, onRestore } = props;
  const t = useTranslations('journal');
  const common = useTranslations('common');
  const toast = useToast();
  const together = useDeletedTogether(cluster, data?.change);
  const job = data?.change.items === null ? null : (data?.change.job ?? null);
  const run = (path: string): void =>
    undo.mutate(
      { id, path, reason },
      {
        onSuccess: () => {
          toast({ tone: 'good', title: t('undo.done'), detail: path });
          onClose();
        },
      },
    );
  return (
    <>
      {data !== undefined && data.change.path.startsWith('/') && (
        <Button onClick={() => onGo(data.change.path)}>{t('openNode')}</Button>
      )}
      {data?.change.recorded && <ChangeMenu cluster={cluster} change={data.change} plan={plan} />}
      {job !== null && <Button onClick={() => onJob(job)}>{t('showItems')}</Button>}
      <Button ref={closeRef} onClick={onClose}>
        {common('close')}
      </Button>
      {job !== null && onRestore !== null && (
        <Button tone="primary" onClick={() => onRestore(job)}>
          {t('undo.restore')}…
        </Button>
      )}
      {canUndo && data !== undefined && (
        <Button
          tone={together === null ? 'primary' : 'default'}
          busy={undo.isPending}
          disabled={!ready}
          onClick={() => run(data.change.path)}
        >
          {t(`undo.does.${data.undo.does ?? 'set'}`)}
        </Button>
      )}
      {together !== null && plan !== null && (
        <Button tone="primary" onClick={() => plan(together.request)}>
          {t('undo.withBelow', { count: together.below, more: together.more ? 'yes' : 'no' })}
        </Button>
      )}
    </>
  );
}
