'use client';

import { UserCheck } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { ConfirmButton, type ConfirmButtonProps } from './confirm-button';
import { Detail } from './detail';
import { useReadablePath } from './readable-path';
import { ReasonField } from './reason-field';
import { Switch } from './switch';
import { useToast } from './toast';

/** The part of `Submission` (lib/queries/submission.ts) that a dialog shows. */
export interface SubmitState {
  readonly mode: 'direct' | 'request' | 'emergency';
  readonly setEmergency?: (isEmergency: boolean) => void;
  readonly reason: string;
  readonly setReason: (reason: string) => void;
  readonly isReasonRequired: boolean;
  readonly isReady: boolean;
}

/** The reason for a change, and what happens next if the change needs approval. */
export function SubmitFields({ submission }: { readonly submission: SubmitState }) {
  const t = useTranslations('node.approval');
  const { mode, reason, setReason, isReasonRequired } = submission;
  const [hadReason] = useState(reason !== '');
  return (
    <>
      {mode !== 'direct' && (
        <div className="flex flex-wrap items-center gap-x-2 gap-y-1 rounded-base bg-accent-soft px-3 py-2 text-sm">
          <UserCheck aria-hidden size={15} className="shrink-0 text-accent-text" />
          <p role="status" className="min-w-48 grow basis-0">
            <span className="block font-medium text-accent-text">{t('needed')}</span>
            <span className="block text-ink-2">{t(`next.${mode}`)}</span>
          </p>
          <Switch checked={mode === 'emergency'} onChange={submission.setEmergency!} className="text-ink-2">
            {t('emergency')}
          </Switch>
        </div>
      )}
      {/* An approver needs the reason to decide. */}
      <Detail unless={isReasonRequired || mode !== 'direct' || hadReason}>
        <ReasonField required={isReasonRequired} value={reason} onChange={setReason} />
      </Detail>
    </>
  );
}

interface SubmitButtonProps extends ConfirmButtonProps {
  readonly submission: Pick<SubmitState, 'mode' | 'isReady'>;
}

/** The dialog's last button. Its children are the label for a change that needs no approval. */
export function SubmitButton({ submission, danger, disabled, children, ...rest }: SubmitButtonProps) {
  const t = useTranslations('node.approval');
  const { mode, isReady } = submission;
  return (
    <ConfirmButton
      {...rest}
      danger={danger === true || mode === 'emergency'}
      disabled={disabled === true || !isReady}
    >
      {mode === 'direct' ? children : t(`submit.${mode}`)}
    </ConfirmButton>
  );
}

/** Returns a function that reports a submitted change of a path. */
export function useSubmittedToast(): (mode: SubmitState['mode'], path: string) => void {
  const t = useTranslations('node.approval.submitted');
  const readable = useReadablePath();
  const toast = useToast();
  return (mode, path) =>
    toast({ tone: 'good', title: t(mode === 'emergency' ? 'emergency' : 'request'), detail: readable(path) });
}
