'use client';

import { CircleAlert, CircleCheck, Inbox, RotateCw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Certainty } from '@/lib/api/certainty';
import { ApiError, isApiError } from '@/lib/api/errors';
import { outcomeCheckOf } from '@/lib/api/outcome-check';
import { formatAbsolute } from '@/lib/base/format';
import { formatSentences } from '@/lib/base/punctuation';
import { pagePaths } from '@/lib/queries/paths';
import { Button, buttonClass } from './button';
import { Detail } from './detail';
import { useDisplay } from './display';
import type { EmptyStateProps } from './empty-state';
import { Link } from './link';
import { PlanOffer } from './plan-offer';
import { cx } from './cx';
import { ReadablePath, useReadablePath, useReadableText } from './readable-path';
import { scrollInDialog } from './scroll-in-dialog';
import { faultCodeIn, needsMessage, ServerMessage, useFaultSentence } from './server-text';
import { CopyLine } from './values';

export { EmptyState } from './empty-state';

/** A compact empty state for a panel: one line with the reason, and one about what will appear there. */
export function CompactEmptyState({ icon: Icon = Inbox, title, children }: EmptyStateProps) {
  return (
    <div className="flex gap-2.5 px-3 py-2.5">
      <Icon aria-hidden size={14} className="mt-[3px] shrink-0 text-ink-3" />
      <div>
        <p>{title}</p>
        {children !== undefined && <div className="text-xs text-ink-3">{children}</div>}
      </div>
    </div>
  );
}

export interface ErrorStateProps {
  readonly error: unknown;
  /** The affected path or member. */
  readonly subject?: string;
  readonly onRetry?: () => void;
  /** Buttons for further next steps. */
  readonly actions?: ReactNode;
  readonly className?: string;
}

/** Shows an error, its subject and the next step in the user's language, with the server's message as a detail. */
export function ErrorState({ error, subject, onRetry, actions, className }: ErrorStateProps) {
  const errorText = useErrorText(error);
  const t = useTranslations('common');
  return (
    <div role="alert" className={cx('flex flex-col items-center gap-2 px-4 py-8 text-center', className)}>
      <CircleAlert aria-hidden size={20} className="text-danger-text" />
      <p className="text-sm font-medium">{errorText.title}</p>
      {subject !== undefined && (
        <p className="font-mono text-xs break-all text-ink-2">
          <ReadablePath path={subject} />
        </p>
      )}
      <p className="max-w-prose text-sm text-balance text-ink-2">{errorText.next}</p>
      {errorText.enableWith !== null && <CopyLine line={errorText.enableWith} what={t('configLine')} />}
      <ErrorDetail errorText={errorText} className="max-w-prose text-ink-3" />
      <div className="mt-1 flex flex-wrap justify-center gap-2">
        {onRetry !== undefined && (
          <Button icon={RotateCw} onClick={onRetry}>
            {t('retry')}
          </Button>
        )}
        <WhyLink error={error} />
        {actions}
      </div>
    </div>
  );
}

function ErrorDetail(props: { readonly errorText: ErrorText; readonly className: string }) {
  const { detail, isDetailNeeded, cause } = props.errorText;
  if (cause !== undefined) return <p className={cx('text-xs break-words', props.className)}>{cause}</p>;
  return (
    detail !== null && <ServerMessage text={detail} isNeeded={isDetailNeeded} className={props.className} />
  );
}

/** Links a permission error to the page that explains which role is missing. */
function WhyLink({ error }: { readonly error: unknown }) {
  const t = useTranslations('account.rights');
  if (!(error instanceof ApiError) || error.code !== 'FORBIDDEN') return null;
  const { cluster, right: permission, path } = error.details as Readonly<Record<string, string | undefined>>;
  return (
    <Link href={pagePaths.rights({ cluster, right: permission, path })} className={buttonClass()}>
      {t('why')}
    </Link>
  );
}

/** In a review, which names the znode, the server's message would only repeat these titles. */
const selfExplanatory = [
  'NODE_EXISTS',
  'NO_NODE',
  'NO_AUTH',
  'VERSION_CONFLICT',
  'LOCKOUT',
  'TAKEOVER_DENIED',
] as const;

/** A compact `ErrorState`, for a form or above content that stays on screen. */
export function ErrorNote({ error, subject, onRetry, actions, className }: ErrorStateProps) {
  const errorText = useErrorText(error);
  const t = useTranslations('common');
  // The change was applied, and only the response was lost.
  const isApplied = outcomeCheckOf(error)?.found === 'applied';
  const Icon = isApplied ? CircleCheck : CircleAlert;
  const tone = isApplied ? 'text-good-text' : 'text-danger-text';
  return (
    <div
      ref={scrollInDialog}
      role="alert"
      className={cx(
        'flex items-start gap-2 rounded-base px-3 py-2 text-sm',
        isApplied ? 'bg-good-soft' : 'bg-danger-soft',
        className,
      )}
    >
      <Icon aria-hidden size={15} className={cx('mt-0.5 shrink-0', tone)} />
      <div className="min-w-0 grow">
        <p className={cx('font-medium', tone)}>
          {errorText.title}
          {subject !== undefined && (
            <span className="ml-1.5 font-mono text-xs font-normal break-all">
              <ReadablePath path={subject} />
            </span>
          )}
        </p>
        <p className="text-ink-2">{errorText.next}</p>
        {errorText.enableWith !== null && <CopyLine line={errorText.enableWith} what={t('configLine')} />}
        <Detail unless={!selfExplanatory.some((code) => isApiError(error, code))}>
          <ErrorDetail errorText={errorText} className="mt-0.5 text-ink-2" />
        </Detail>
      </div>
      {onRetry !== undefined && <Button onClick={onRetry}>{t('retry')}</Button>}
      <WhyLink error={error} />
      <PlanOffer error={error} />
      {actions}
    </div>
  );
}

export interface ErrorText {
  readonly title: string;
  readonly next: string;
  /** The server's message, in English. */
  readonly detail: string | null;
  /** Only `detail` names the cause or the limit. */
  readonly isDetailNeeded?: boolean;
  /** Why a member failed. It replaces `detail` in other languages than English. */
  readonly cause?: string | undefined;
  /** A configuration line that would allow the refused request. */
  readonly enableWith: string | null;
}

/** Translates an error. Every `ApiErrorCode` needs its own text, or this does not compile. */
export function useErrorText(error: unknown): ErrorText {
  const t = useTranslations('errors');
  const readableText = useReadableText();
  const readable = useReadablePath();
  const past = useTranslations('recorder.certainty');
  const { locale, zone } = useDisplay();
  const sentence = useFaultSentence();
  const check = outcomeCheckOf(error);
  if (check !== null) {
    const { found, why, path } = check;
    const next = t(`lost.${why}`, { path: readable(path ?? '') });
    return { title: t(`lostAnswer.${found}`), next, detail: null, enableWith: null };
  }
  const certainty = error instanceof ApiError && (error.details['certainty'] as Certainty | undefined);
  if (certainty) {
    const next = formatSentences(
      certainty.reasons.map((reason) => past(`reasons.${reason}`)),
      locale,
    );
    return { title: past('unknownZnode'), next, detail: null, enableWith: null };
  }
  const gap =
    isApiError(error, 'MOMENT_UNKNOWN') && (error.details['gap'] as { from: number; to: number } | undefined);
  if (gap) {
    const [from = '', to = ''] = [gap.from, gap.to].map((at) => formatAbsolute(at, locale, zone));
    return {
      title: t('MOMENT_UNKNOWN.title'),
      next: past('inGap', { from, to }),
      detail: null,
      enableWith: null,
    };
  }
  if (error instanceof ApiError) {
    const line = error.details['enableWith'];
    const hasChanges = error.details['hasChanges'] === true;
    const fault = locale === 'en' || typeof line === 'string' ? undefined : faultCodeIn(error);
    return {
      title: t(`${error.code}.title`),
      // The usual advice may say that nothing was changed.
      next: t(hasChanges ? 'notResumed' : `${error.code}.next`),
      // The message would only repeat the configuration line.
      detail: error.message === '' || typeof line === 'string' ? null : readableText(error.message),
      isDetailNeeded: hasChanges || needsMessage(error),
      cause: fault && sentence(fault),
      enableWith: typeof line === 'string' ? line : null,
    };
  }
  const unreachable = error instanceof Error && error.name === 'ConsoleUnreachableError';
  const key = unreachable ? 'consoleUnreachable' : 'unexpected';
  const detail = error instanceof Error && !unreachable ? error.message : null;
  return { title: t(`${key}.title`), next: t(`${key}.next`), detail, isDetailNeeded: true, enableWith: null };
}
