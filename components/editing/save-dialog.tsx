'use client';

import { useEffect, useRef, type ReactNode, type RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { ChangeTargetNote } from '@/components/ui/change-target-note';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNote } from '@/components/ui/states';
import { SubmitButton, SubmitFields } from '@/components/ui/submit-fields';
import { isApiError } from '@/lib/api/errors';
import type { Current, Edit, SavePlan } from '@/lib/data/editing/edit';
import { drafts } from '@/lib/queries/drafts';
import { MergeView } from './merge-view';
import { useDiscard } from './use-discard';
import type { Merge } from './use-merge';
import { outcomeOf, type Save } from './use-save';

export interface SaveDialogProps<Content> {
  readonly save: Save;
  readonly edit: Edit<Content>;
  readonly current: Current<Content>;
  readonly merge: Merge<Content>;
  /** `deleted` is the description if the znode no longer exists. */
  readonly texts: Readonly<Record<'title' | 'description' | 'deleted' | 'confirm', string>>;
  readonly size: 'medium' | 'large';
  /** The planned content cannot be written. */
  readonly isBlocked: boolean;
  /** A safer step than saving. It gets the focus, and the keys do not save. */
  readonly instead?: { readonly label: string; readonly run: () => void };
  readonly warnings: ReactNode;
  readonly showChange: (before: Content, after: Content, whose: 'theirs' | 'mine') => ReactNode;
  /** Choices of how to save, below the changes. */
  readonly options?: ReactNode;
  readonly commands: ReactNode;
  readonly onWrite: (content: Content) => void;
  /** Bases the draft on the current state, with the merged content. */
  readonly onContinue: () => void;
}

const isMerge = ({ drift }: SavePlan<unknown>): boolean => drift === 'changed' || drift === 'recreated';

/** Reviews a draft before it is saved, merged with what other clients have changed. */
export function SaveDialog<Content>(props: SaveDialogProps<Content>) {
  const { save, edit, current, merge, texts } = props;
  const { plan } = merge;
  const t = useTranslations('editing');
  const common = useTranslations('common');
  const body = useRef<HTMLDivElement>(null);
  const primary = useRef<HTMLButtonElement>(null);
  // The write was applied, or may have been.
  const isUnknown = outcomeOf(save.error) === 'unknown';
  const isOver = isUnknown || isApiError(save.error, 'RECREATED_DURING_WRITE');
  const canSave =
    plan.state === 'ready' && !props.isBlocked && !isOver && !save.isBusy && save.submission.isReady;
  // The pressed button has lost the focus. A second Enter must not save a merge that the user has not seen.
  useEffect(() => body.current?.focus(), [save.node, save.error]);
  const versions = { base: String(edit.base.version), theirs: String(current?.version) };
  const description = {
    none: texts.description,
    changed: t('merge.changed', versions),
    recreated: t('merge.recreated'),
    deleted: texts.deleted,
  }[plan.drift];
  const firstFocus = {
    get current(): HTMLElement | null {
      if (primary.current?.disabled === false) return primary.current;
      return (plan.state === 'ready' ? body.current?.querySelector('input[required]') : null) ?? body.current;
    },
  };
  return (
    <Dialog
      open
      cluster={save.cluster}
      initialFocus={firstFocus}
      staysOpen={isMerge(plan)}
      onOpenChange={(open) => !open && !save.isBusy && save.close()}
      onSubmit={() => canSave && props.instead === undefined && props.onWrite(plan.content)}
      size={isOver ? 'small' : isMerge(plan) ? 'large' : props.size}
      title={
        isUnknown
          ? t('unknown')
          : isOver
            ? t('drift.recreated')
            : plan.drift === 'none'
              ? texts.title
              : t(`drift.${plan.drift}`)
      }
      description={
        <>
          <ChangeTargetNote path={save.key.path} />
          {!isOver && description}
        </>
      }
      footer={
        isOver ? (
          <Button onClick={save.close}>{common('close')}</Button>
        ) : (
          <Footer {...props} primary={primary} />
        )
      }
    >
      <div ref={body} tabIndex={-1} className="flex flex-col gap-3 outline-none">
        {save.error !== null && <ErrorNote error={save.error} subject={save.key.path} />}
        {!isOver && <Review {...props} />}
      </div>
    </Dialog>
  );
}

export function WarningNote({ children }: { readonly children: ReactNode }) {
  return (
    <p role="alert" className="rounded-base bg-warn-soft px-3 py-2 text-sm text-warn-text">
      {children}
    </p>
  );
}

function Review<Content>({
  save,
  edit,
  current,
  merge,
  warnings,
  showChange,
  options,
  commands,
}: SaveDialogProps<Content>) {
  const t = useTranslations('editing.merge');
  const { plan } = merge;
  const theirs = isMerge(plan) ? current?.content : undefined;
  return (
    <>
      {save.wasOutdated && <WarningNote>{t('outdated')}</WarningNote>}
      {plan.state === 'unreadable' && <WarningNote>{t('unreadable')}</WarningNote>}
      {warnings}
      <MergeView merge={merge} />
      {plan.state === 'same' && <p className="text-sm">{t('same')}</p>}
      {theirs === undefined ? (
        plan.state !== 'same' && showChange(edit.base.content, plan.content, 'mine')
      ) : (
        <>
          {plan.state === 'ready' && plan.conflicts.length === 0 && (
            <p className="text-sm font-medium text-good-text">{t('clean')}</p>
          )}
          {plan.state === 'ready' && (
            <Section title={t('result')}>{showChange(theirs, plan.content, 'mine')}</Section>
          )}
          <Section title={t('theirChanges')}>{showChange(edit.base.content, theirs, 'theirs')}</Section>
        </>
      )}
      {options}
      <SubmitFields submission={save.submission} />
      {plan.state === 'ready' && commands}
    </>
  );
}

function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section aria-label={title}>
      <h3 className="mb-1 text-sm font-medium">{title}</h3>
      {children}
    </section>
  );
}

function Footer<Content>(
  props: SaveDialogProps<Content> & { readonly primary: RefObject<HTMLButtonElement | null> },
) {
  const { save, instead, primary } = props;
  const { plan } = props.merge;
  const { submission, isBusy } = save;
  const t = useTranslations('editing.merge');
  const common = useTranslations('common');
  const discard = useDiscard();
  return (
    <>
      {isMerge(plan) && (
        <>
          <Button disabled={isBusy} onClick={() => discard(save.key)}>
            {t('discard')}
          </Button>
          <Button
            className="!text-danger-text sm:mr-auto"
            title={t('overwriteHint')}
            disabled={isBusy || !submission.isReady}
            onClick={() => props.onWrite(props.edit.draft)}
          >
            {t(submission.mode === 'request' ? 'requestOverwrite' : 'overwrite')}
          </Button>
        </>
      )}
      <Button disabled={isBusy} onClick={save.close}>
        {common('cancel')}
      </Button>
      {isMerge(plan) && plan.state === 'ready' && (
        <Button title={t('continueHint')} disabled={isBusy} onClick={props.onContinue}>
          {t('continue')}
        </Button>
      )}
      {instead !== undefined && (
        <Button ref={primary} disabled={isBusy} onClick={instead.run}>
          {instead.label}
        </Button>
      )}
      {plan.state === 'same' ? (
        <Button ref={primary} tone="primary" onClick={() => drafts.drop(save.key)}>
          {t('done')}
        </Button>
      ) : (
        <SubmitButton
          ref={instead === undefined ? primary : undefined}
          cluster={save.cluster}
          submission={submission}
          busy={isBusy}
          disabled={plan.state !== 'ready' || props.isBlocked}
          // The Enter that opened the dialog may still be held down.
          onKeyDown={(event) => event.repeat && event.key === 'Enter' && event.preventDefault()}
          onClick={() => props.onWrite(plan.content)}
        >
          {isMerge(plan) ? t('confirm') : props.texts.confirm}
        </SubmitButton>
      )}
    </>
  );
}
