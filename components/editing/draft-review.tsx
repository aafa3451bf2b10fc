'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Note } from '@/components/review/note';
import { ReviewDialog, type ReviewDialogProps } from '@/components/review/review-dialog';
import { Button } from '@/components/ui/button';
import type { Current, Edit, SavePlan } from '@/lib/data/editing/edit';
import { drafts } from '@/lib/queries/drafts';
import { MergeView } from './merge-view';
import { useDiscard } from './use-discard';
import type { Merge } from './use-merge';
import { isFinal, outcomeOf, type Save } from './use-save';

interface MergedChangeProps<Content> {
  readonly edit: Edit<Content>;
  readonly current: Current<Content>;
  readonly merge: Merge<Content>;
  readonly showChange: (before: Content, after: Content, whose: 'theirs' | 'mine') => ReactNode;
}

interface DraftReviewProps<Content>
  extends
    MergedChangeProps<Content>,
    Pick<ReviewDialogProps, 'advice' | 'instead' | 'options' | 'details' | 'onParentAcl'> {
  readonly save: Save;
  /** `deleted` is shown if the znode no longer exists. */
  readonly texts: Readonly<Record<'title' | 'deleted' | 'confirm', string>>;
  /** The planned content cannot be written. */
  readonly isBlocked: boolean;
  readonly onWrite: (content: Content) => void;
  /** Bases the draft on the current state, with the merged content. */
  readonly onContinue: () => void;
}

const isMerge = ({ drift }: SavePlan<unknown>): boolean => drift === 'changed' || drift === 'recreated';

/** Reviews the draft of a value or an ACL, merged with what other clients have changed. */
export function DraftReview<Content>(props: DraftReviewProps<Content>) {
  const { save, texts, advice, onWrite } = props;
  const { cluster, submission, isBusy, error } = save;
  const { plan } = props.merge;
  const t = useTranslations('editing');
  const discard = useDiscard();
  const frame = { cluster, path: save.key.path, advice, error, isBusy, onClose: save.close };
  if (isFinal(error)) {
    const title = t(outcomeOf(error) === 'unknown' ? 'unknown' : 'drift.recreated');
    return <ReviewDialog {...frame} title={title} confirm={null} />;
  }
  const write = {
    label: isMerge(plan) ? t('merge.confirm') : texts.confirm,
    disabled: plan.state !== 'ready' || props.isBlocked,
    run: () => onWrite(plan.content),
  };
  const actions = isMerge(plan) && (
    <>
      <Button data-wide disabled={isBusy} onClick={() => discard(save.key)}>
        {t('merge.discard')}
      </Button>
      <Button
        className="!text-danger-text"
        title={t('merge.overwriteHint')}
        disabled={isBusy || advice.isPending || !submission.isReady}
        onClick={() => onWrite(props.edit.draft)}
      >
        {t(submission.mode === 'request' ? 'merge.requestOverwrite' : 'merge.overwrite')}
      </Button>
      {plan.state === 'ready' && (
        <Button title={t('merge.continueHint')} disabled={isBusy} onClick={props.onContinue}>
          {t('merge.continue')}
        </Button>
      )}
    </>
  );
  return (
    <ReviewDialog
      {...props}
      {...frame}
      title={plan.drift === 'none' ? texts.title : t(`drift.${plan.drift}`)}
      isExpected={plan.drift === 'none' && submission.mode === 'direct'}
      staysOpen={isMerge(plan)}
      refusal={error ?? (save.wasOutdated && (save.node ?? 'deleted'))}
      submission={plan.state === 'same' ? undefined : submission}
      confirm={plan.state === 'same' ? { label: t('merge.done'), run: () => drafts.drop(save.key) } : write}
      details={<>{plan.state === 'ready' && props.details}</>}
      actions={actions}
    >
      {save.wasOutdated && <Note role="alert" text={t('merge.outdated')} />}
      {plan.drift === 'deleted' && <p>{texts.deleted}</p>}
      <MergedChange {...props} />
    </ReviewDialog>
  );
}

export function MergedChange<Content>({ edit, current, merge, showChange }: MergedChangeProps<Content>) {
  const t = useTranslations('editing.merge');
  const { plan } = merge;
  const theirs = isMerge(plan) ? current?.content : undefined;
  const section = (title: string, change: ReactNode) => (
    <section aria-label={title}>
      <h3 className="mb-1 text-sm font-medium">{title}</h3>
      {change}
    </section>
  );
  return (
    <>
      {plan.drift === 'recreated' && <p>{t('recreated')}</p>}
      {plan.state === 'unreadable' && <Note role="alert" text={t('unreadable')} />}
      <MergeView merge={merge} />
      {plan.state === 'same' && <p>{t('same')}</p>}
      {theirs === undefined ? (
        plan.state !== 'same' && showChange(edit.base.content, plan.content, 'mine')
      ) : (
        <>
          {plan.state === 'ready' && plan.conflicts.length === 0 && (
            <p className="font-medium text-good-text">{t('clean')}</p>
          )}
          {plan.state === 'ready' && section(t('result'), showChange(theirs, plan.content, 'mine'))}
          {section(t('theirChanges'), showChange(edit.base.content, theirs, 'theirs'))}
        </>
      )}
    </>
  );
}
