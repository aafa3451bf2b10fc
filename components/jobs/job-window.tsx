'use client';

import { useRef, useState, type ComponentType, type ReactNode, type RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Field, Input } from '@/components/ui/input';
import { ReasonField, reasonMissing } from '@/components/ui/reason-field';
import { ErrorNote } from '@/components/ui/states';
import { Switch } from '@/components/ui/switch';
import { VisibleText } from '@/components/ui/visible-text';
import type { ClusterView } from '@/lib/api/clusters';
import type { JobView } from '@/lib/api/jobs';
import { nodeName } from '@/lib/protocol/path';
import { useDownloads, type Downloads } from '@/lib/queries/download';
import { jobPlanUrl, jobReportUrl, type useJobStep } from '@/lib/queries/jobs';
import { JobApproval, JobProposal } from './job-approval';
import { JobCommands } from './job-commands';
import { JobEffects } from './job-effects';
import { JobFacts, Planning } from './job-facts';
import type { ValueChangeProps } from '@/components/ui/value-change';
import { JobItems } from './job-items';
import { JobPlaces } from './job-places';
import { JobProgress } from './job-progress';

export interface JobWindowProps {
  readonly cluster: ClusterView;
  readonly title: ReactNode;
  /** Undefined while it is asked for. */
  readonly view: JobView | undefined;
  readonly step: ReturnType<typeof useJobStep>;
  /** Why there is no plan to show. */
  readonly error: Error | null;
  readonly onRetry: () => void;
  readonly onClose: () => void;
  /** Makes the plan anew; null where what was asked is not known any more. */
  readonly onPlan: (() => void) | null;
  /** Plans to store a file as one znode that cannot be imported otherwise; null where the file is not at hand. */
  readonly onStore: (() => void) | null;
  /** Plans to take the whole job back; null where that is not offered. */
  readonly onRestore: (() => void) | null;
  readonly valueChange: ComponentType<ValueChangeProps>;
  /** What the job does to systems that use the znodes. */
  readonly warnings?: ReactNode;
}

/** One job from its plan to its report. What deletes wants the name typed; Cancel has the focus. */
export function JobWindow(props: JobWindowProps) {
  const { cluster, title, view, step, error, onRetry, onClose } = props;
  const downloads = useDownloads();
  const t = useTranslations('jobs');
  const cancel = useRef<HTMLButtonElement>(null);
  const [typed, setTyped] = useState('');
  const [reason, setReason] = useState('');
  const [allowLockout, setAllowLockout] = useState(false);
  const wanted = view === undefined ? null : confirmOf(view);
  const waiting = view !== undefined && isRunnable(view) && cluster.refusesChanges === null;
  const asks = view !== undefined && needsSecond(view);
  const ready =
    (wanted === null || typed === wanted) &&
    !reasonMissing(cluster.requireReason || asks, reason) &&
    (view?.lockout.length === 0 || allowLockout);
  return (
    <Dialog
      open
      size="large"
      onOpenChange={(open) => !open && onClose()}
      title={<span className="wrap-anywhere">{title}</span>}
      initialFocus={cancel}
      footer={
        <Footer
          {...props}
          linkTo={downloads.linkTo}
          waiting={waiting}
          ready={ready}
          cancelRef={cancel}
          onRun={(without) =>
            view !== undefined &&
            step.mutate({ id: view.id, step: 'run', confirm: typed, allowLockout, without, reason })
          }
          onStop={() => view !== undefined && step.mutate({ id: view.id, step: 'stop' })}
        />
      }
    >
      <div className="flex flex-col gap-3">
        {view !== undefined && <JobPlaces cluster={cluster} view={view} />}
        {view?.state !== 'done' && props.warnings}
        {error !== null && <ErrorNote error={error} onRetry={onRetry} />}
        {step.error !== null && <ErrorNote error={step.error} />}
        {downloads.error !== null && <ErrorNote error={downloads.error} />}
        {((view === undefined && error === null) || view?.state === 'planning') && (
          <Planning read={view?.read ?? 0} expected={view?.expected ?? null} />
        )}
        {view !== undefined && <JobProposal view={view} />}
        {view !== undefined && <JobApproval view={view} />}
        {view !== undefined && hasPlan(view) && <JobFacts view={view} />}
        {view !== undefined && view.state !== 'planning' && view.items > 0 && (
          <JobItems cluster={cluster.id} view={view} valueChange={props.valueChange} />
        )}
        {waiting && view.ops.delete > 0 && <JobEffects key={view.id} cluster={cluster.id} id={view.id} />}
        {waiting && (
          <>
            {view.lockout.length > 0 && (
              <Switch checked={allowLockout} onChange={setAllowLockout}>
                {t('lockoutConfirm')}
              </Switch>
            )}
            {wanted !== null && (
              <Field label={<Confirm text={t('confirmLabel', { name: wanted })} />}>
                <Input mono value={typed} onChange={(event) => setTyped(event.target.value)} />
              </Field>
            )}
            {asks && <p className="rounded-base bg-warn-soft px-3 py-2 text-sm">{t('approval.needed')}</p>}
            <ReasonField required={cluster.requireReason || asks} value={reason} onChange={setReason} />
          </>
        )}
        {view?.state === 'planned' && view.items > 0 && <JobCommands cluster={cluster} id={view.id} />}
        {view !== undefined && !['planning', 'planned', 'waiting', 'refused'].includes(view.state) && (
          <JobProgress view={view} />
        )}
        {view?.state === 'running' && <p className="text-xs text-ink-3">{t('goesOn')}</p>}
      </div>
    </Dialog>
  );
}

function Confirm({ text }: { readonly text: string }) {
  return (
    <span className="wrap-anywhere">
      <VisibleText text={text} />
    </span>
  );
}

/** One that failed before there was anything in it says only why. */
function hasPlan({ state, items, error }: JobView): boolean {
  return state !== 'planning' && (items > 0 || error === null);
}

/** Copies read their values when they run, so that a file would lack them. */
function isSavable({ state, items, kind }: JobView): boolean {
  return state === 'planned' && items > 0 && kind !== 'copyTree' && kind !== 'moveTree';
}

/** It waits for a second person before it runs. */
function needsSecond({ needsApproval, approval }: JobView): boolean {
  return needsApproval && approval === null;
}

function isRunnable(view: JobView): boolean {
  return view.items > 0 && (view.state === 'planned' || view.resumable);
}

/** What a person types before znodes go: the name, or how many roots there are. */
function confirmOf(view: JobView): string | null {
  if (view.ops.delete === 0 || view.kind === 'restore') return null;
  return view.roots === 1 ? nodeName(view.path) || '/' : String(view.roots);
}

interface FooterProps extends JobWindowProps {
  /** It can be run, or run on. */
  readonly waiting: boolean;
  /** What running asks for is given. */
  readonly ready: boolean;
  readonly cancelRef: RefObject<HTMLButtonElement | null>;
  readonly onRun: (without?: 'ask' | 'emergency') => void;
  readonly onStop: () => void;
  readonly linkTo: Downloads['linkTo'];
}

/** One button from step to step, so that it keeps the focus. */
const wayOut = 'wayOut';

function Footer(props: FooterProps) {
  const { cluster, view, step, waiting, ready, cancelRef, onClose, onRun, onStop } = props;
  const { onPlan, onStore, onRestore } = props;
  const t = useTranslations('jobs');
  const common = useTranslations('common');
  if (view?.state === 'planning' || view?.state === 'running') {
    return (
      <>
        {view.state === 'running' && <Button onClick={onClose}>{t('hide')}</Button>}
        <Button key={wayOut} ref={cancelRef} onClick={onStop}>
          {view.state === 'planning' ? t('stopPlanning') : t('stop')}
        </Button>
      </>
    );
  }
  const ended = view !== undefined && ['done', 'failed', 'cancelled', 'refused'].includes(view.state);
  const isStorable = view?.error?.storable === true && onStore !== null;
  const begun =
    view !== undefined && view.items > 0 && !['planned', 'waiting', 'refused'].includes(view.state);
  const asks = view !== undefined && needsSecond(view);
  return (
    <>
      {view !== undefined && isSavable(view) && (
        <a {...props.linkTo(jobPlanUrl(cluster.id, view.id))} className={buttonClass()}>
          {t('savePlan')}
        </a>
      )}
      {begun && (
        <a href={jobReportUrl(cluster.id, view.id)} download className={buttonClass()}>
          {t('report')}
        </a>
      )}
      {ended && view.done > 0 && onRestore !== null && <Button onClick={onRestore}>{t('takeBack')}</Button>}
      {(view?.state === 'interrupted' || view?.state === 'waiting') && (
        <Button disabled={step.isPending} onClick={onStop}>
          {t(view.state === 'waiting' ? 'approval.withdraw' : 'giveUp')}
        </Button>
      )}
      <Button key={wayOut} ref={cancelRef} onClick={onClose}>
        {ended ? common('close') : common('cancel')}
      </Button>
      {ended && view.state !== 'done' && !waiting && onPlan !== null && (
        <Button tone={isStorable ? 'default' : 'primary'} onClick={onPlan}>
          {t('planAgain')}
        </Button>
      )}
      {isStorable && (
        <Button tone="primary" onClick={onStore}>
          {t('storeAsItIs')}
        </Button>
      )}
      {waiting && asks && (
        <Button disabled={!ready || step.isPending} onClick={() => onRun('emergency')}>
          {t('approval.runNow')}
        </Button>
      )}
      {waiting && view !== undefined && (
        <Button
          tone={view.ops.delete > 0 && !asks ? 'danger' : 'primary'}
          busy={step.isPending}
          disabled={!ready}
          onClick={() => onRun(asks ? 'ask' : undefined)}
        >
          {asks
            ? t('approval.ask')
            : t(view.resumable ? 'runOn' : `run.${view.kind}`, { count: view.items, cluster: cluster.label })}
        </Button>
      )}
    </>
  );
}
