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
import { JobTargets } from './job-targets';
import { JobProgress } from './job-progress';

export interface JobWindowProps {
  readonly cluster: ClusterView;
  readonly title: ReactNode;
  /** Undefined while loading. */
  readonly view: JobView | undefined;
  readonly step: ReturnType<typeof useJobStep>;
  readonly error: Error | null;
  readonly onRetry: () => void;
  readonly onClose: () => void;
  /** Plans again. Null if the original request is no longer known. */
  readonly onPlan: (() => void) | null;
  /** Plans to store a file that cannot be imported as the value of one znode. Null if the file is not available. */
  readonly onStore: (() => void) | null;
  /** Plans the undo of the whole job. Null if that is not offered. */
  readonly onRestore: (() => void) | null;
  readonly valueChange: ComponentType<ValueChangeProps>;
  readonly warnings?: ReactNode;
}

/** Shows a job from its plan to its report. Deletions require typing the name. Cancel has the initial focus. */
export function JobWindow(props: JobWindowProps) {
  const { cluster, title, view, step, error, onRetry, onClose } = props;
  const downloads = useDownloads();
  const t = useTranslations('jobs');
  const cancel = useRef<HTMLButtonElement>(null);
  const [typed, setTyped] = useState('');
  const [reason, setReason] = useState('');
  const [allowLockout, setAllowLockout] = useState(false);
  const expected = view === undefined ? null : confirmOf(view);
  const canRun = view !== undefined && isRunnable(view) && cluster.refusesChanges === null;
  const mustAsk = view !== undefined && needsApprovalRequest(view);
  const ready =
    (expected === null || typed === expected) &&
    !reasonMissing(cluster.requireReason || mustAsk, reason) &&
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
          canRun={canRun}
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
        {view !== undefined && <JobTargets cluster={cluster} view={view} />}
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
        {canRun && view.ops.delete > 0 && <JobEffects key={view.id} cluster={cluster.id} id={view.id} />}
        {canRun && (
          <>
            {view.lockout.length > 0 && (
              <Switch checked={allowLockout} onChange={setAllowLockout}>
                {t('lockoutConfirm')}
              </Switch>
            )}
            {expected !== null && (
              <Field label={<Confirm text={t('confirmLabel', { name: expected })} />}>
                <Input mono value={typed} onChange={(event) => setTyped(event.target.value)} />
              </Field>
            )}
            {mustAsk && <p className="rounded-base bg-warn-soft px-3 py-2 text-sm">{t('approval.needed')}</p>}
            <ReasonField required={cluster.requireReason || mustAsk} value={reason} onChange={setReason} />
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

/** A job that failed before it had any items shows only its error. */
function hasPlan({ state, items, error }: JobView): boolean {
  return state !== 'planning' && (items > 0 || error === null);
}

/** Copies and moves read their values when they run, so a saved plan would not contain them. */
function isSavable({ state, items, kind }: JobView): boolean {
  return state === 'planned' && items > 0 && kind !== 'copyTree' && kind !== 'moveTree';
}

function needsApprovalRequest({ needsApproval, approval }: JobView): boolean {
  return needsApproval && approval === null;
}

function isRunnable(view: JobView): boolean {
  return view.items > 0 && (view.state === 'planned' || view.resumable);
}

/** Returns the text that the user must type to confirm a deletion: the znode's name, or the number of roots. */
function confirmOf(view: JobView): string | null {
  if (view.ops.delete === 0 || view.kind === 'restore') return null;
  return view.roots === 1 ? nodeName(view.path) || '/' : String(view.roots);
}

interface FooterProps extends JobWindowProps {
  readonly canRun: boolean;
  /** Whether all required confirmations and the reason are given. */
  readonly ready: boolean;
  readonly cancelRef: RefObject<HTMLButtonElement | null>;
  readonly onRun: (without?: 'ask' | 'emergency') => void;
  readonly onStop: () => void;
  readonly linkTo: Downloads['linkTo'];
}

/** A shared key keeps this the same button across job states, so that it keeps the focus. */
const cancelKey = 'wayOut';

function Footer(props: FooterProps) {
  const { cluster, view, step, canRun, ready, cancelRef, onClose, onRun, onStop } = props;
  const { onPlan, onStore, onRestore } = props;
  const t = useTranslations('jobs');
  const common = useTranslations('common');
  if (view?.state === 'planning' || view?.state === 'running') {
    return (
      <>
        {view.state === 'running' && <Button onClick={onClose}>{t('hide')}</Button>}
        <Button key={cancelKey} ref={cancelRef} onClick={onStop}>
          {view.state === 'planning' ? t('stopPlanning') : t('stop')}
        </Button>
      </>
    );
  }
  const ended = view !== undefined && ['done', 'failed', 'cancelled', 'refused'].includes(view.state);
  const isStorable = view?.error?.storable === true && onStore !== null;
  const started =
    view !== undefined && view.items > 0 && !['planned', 'waiting', 'refused'].includes(view.state);
  const mustAsk = view !== undefined && needsApprovalRequest(view);
  return (
    <>
      {view !== undefined && isSavable(view) && (
        <a {...props.linkTo(jobPlanUrl(cluster.id, view.id))} className={buttonClass()}>
          {t('savePlan')}
        </a>
      )}
      {started && (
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
      <Button key={cancelKey} ref={cancelRef} onClick={onClose}>
        {ended ? common('close') : common('cancel')}
      </Button>
      {ended && view.state !== 'done' && !canRun && onPlan !== null && (
        <Button tone={isStorable ? 'default' : 'primary'} onClick={onPlan}>
          {t('planAgain')}
        </Button>
      )}
      {isStorable && (
        <Button tone="primary" onClick={onStore}>
          {t('storeAsItIs')}
        </Button>
      )}
      {canRun && mustAsk && (
        <Button disabled={!ready || step.isPending} onClick={() => onRun('emergency')}>
          {t('approval.runNow')}
        </Button>
      )}
      {canRun && view !== undefined && (
        <Button
          tone={view.ops.delete > 0 && !mustAsk ? 'danger' : 'primary'}
          busy={step.isPending}
          disabled={!ready}
          onClick={() => onRun(mustAsk ? 'ask' : undefined)}
        >
          {mustAsk
            ? t('approval.ask')
            : t(view.resumable ? 'runOn' : `run.${view.kind}`, { count: view.items, cluster: cluster.label })}
        </Button>
      )}
    </>
  );
}
