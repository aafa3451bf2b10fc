'use client';

import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { ChangeTargetNote } from '@/components/ui/change-target-note';
import { ShowsDetails } from '@/components/ui/detail';
import { Dialog } from '@/components/ui/dialog';
import type { DialogProps } from '@/components/ui/dialog-impl';
import { ErrorNote } from '@/components/ui/states';
import { SubmitButton, SubmitFields, type SubmitState } from '@/components/ui/submit-fields';
import { warns } from '@/lib/api/advice-rules';
import type { ClusterInfo } from '@/lib/api/clusters';
import { AdviceNotes, type AdviceNotesProps } from './advice-notes';
import type { LoadedAdvice } from './use-advice';
import { useReviewFocus, type ReviewFocus } from './use-review-focus';

interface ReviewAction {
  readonly label: string;
  readonly run: () => void;
}

export interface ReviewDialogProps
  extends AdviceNotesProps, Pick<DialogProps, 'title' | 'description' | 'losesInput' | 'staysOpen'> {
  readonly cluster: ClusterInfo | undefined;
  /** The change, as old → new. */
  readonly children?: ReactNode;
  readonly advice: LoadedAdvice;
  /** Further notes and choices, below the advice. */
  readonly options?: ReactNode;
  readonly submission?: SubmitState;
  readonly details?: ReactNode;
  readonly startsDetailed?: boolean;
  readonly error?: unknown;
  /**
   * Changes whenever a write fails.
   * The focus then leaves the confirm button, so that a second Enter does not confirm unseen content.
   */
  readonly refusal?: unknown;
  /**
   * The review shows only what the user has just typed,
   * so an Enter pressed while it was opening may confirm it (see `holdEnter`).
   */
  readonly isExpected?: boolean;
  readonly isBusy?: boolean;
  readonly confirm: (ReviewAction & { readonly danger?: boolean; readonly disabled?: boolean }) | null;
  /** Called for each confirmation, before it waits for the advice. A form shows its errors then. */
  readonly onAttempt?: () => void;
  /** A safer step than confirming. It gets the focus, and the keys do not confirm. */
  readonly instead?: (ReviewAction & { readonly tone?: 'primary' }) | false | null;
  /** Further buttons. */
  readonly actions?: ReactNode;
  readonly cancel?: ReviewAction;
  readonly focus?: ReviewFocus;
  readonly onClose: () => void;
}

/** If the user confirms while the advice is loading, the action runs once it has loaded, and only if it has no warnings. */
function useHeldConfirm({ advice, confirm, submission, onAttempt }: ReviewDialogProps): () => void {
  const held = useRef<string>(null);
  const settle = useEffectEvent(() => {
    const isHeld = held.current === advice.key;
    held.current = null;
    if (isHeld && !warns(advice) && !confirm?.disabled && submission?.isReady !== false) confirm?.run();
  });
  useEffect(() => {
    if (!advice.isPending) settle();
  }, [advice.isPending]);
  return () => {
    onAttempt?.();
    if (advice.isPending) held.current = advice.key;
    else confirm?.run();
  };
}

/** The one review before a write of znodes. */
export function ReviewDialog(props: ReviewDialogProps) {
  const { cluster, path, advice, submission, error, isBusy } = props;
  const { confirm, instead, focus = 'request', onClose } = props;
  const t = useTranslations();
  const [chosen, setDetailed] = useState<boolean | null>(null);
  const isDetailed = chosen ?? props.startsDetailed === true;
  const stage = `${confirm?.label} ${Boolean(instead)} ${submission?.isReasonRequired}`;
  const { body, initialFocus, submit } = useReviewFocus(stage, focus, props.refusal);
  const onConfirm = useHeldConfirm(props);
  const cancel = props.cancel ?? {
    label: t(confirm === null ? 'common.close' : 'common.cancel'),
    run: onClose,
  };
  const footer = (
    <>
      {props.details && (
        <Button
          tone="quiet"
          className="mr-auto -ml-2.5"
          aria-expanded={isDetailed}
          onClick={() => setDetailed(!isDetailed)}
        >
          {t('review.details')}
        </Button>
      )}
      {props.actions}
      <Button data-cancel disabled={isBusy} onClick={cancel.run}>
        {cancel.label}
      </Button>
      {instead && (
        <Button data-instead tone={instead.tone} disabled={isBusy} onClick={instead.run}>
          {instead.label}
        </Button>
      )}
      {confirm && (
        <SubmitButton
          cluster={cluster}
          submission={submission ?? { mode: 'direct', isReady: true }}
          danger={confirm.danger}
          disabled={confirm.disabled}
          aria-disabled={advice.isPending || undefined}
          data-early={props.isExpected && !cluster?.production && !warns(advice)}
          busy={isBusy}
          // The Enter that opened the dialog may still be held down.
          onKeyDown={(event) => event.repeat && event.key === 'Enter' && event.preventDefault()}
          onClick={onConfirm}
        >
          {confirm.label}
        </SubmitButton>
      )}
    </>
  );
  return (
    <Dialog
      {...props}
      open
      size="fit"
      title={<span className="line-clamp-4 wrap-anywhere">{props.title}</span>}
      description={
        props.description ??
        (path && (
          <span className="line-clamp-4">
            <ChangeTargetNote path={path} />
          </span>
        ))
      }
      initialFocus={initialFocus}
      onOpenChange={(open) => !open && !isBusy && onClose()}
      onSubmit={focus === 'cancel' ? undefined : () => instead || submit()}
      footer={footer}
    >
      <ShowsDetails value={isDetailed}>
        <div ref={body} data-review tabIndex={-1} className="flex flex-col gap-3 text-sm outline-none">
          {Boolean(error) && <ErrorNote error={error} />}
          {props.children}
          <AdviceNotes {...props} advice={error ? { ...advice, refused: undefined } : advice} />
          {props.options}
          {submission && <SubmitFields submission={submission} />}
          {isDetailed && props.details}
        </div>
      </ShowsDetails>
    </Dialog>
  );
}
