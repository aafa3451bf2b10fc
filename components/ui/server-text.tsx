'use client';

import { useLocale, useTranslations } from 'use-intl';
import type { ApiErrorCode } from '@/lib/api/errors';
import type { FaultCode } from '@/lib/api/fault-code';
import { inLanguage } from '@/lib/base/localized-text';
import { markdownFenceReason } from '@/lib/base/markdown-fence';
import { cx } from './cx';
import { useCodeText } from './use-code-text';

/** Shows in the page's language what the API says in English. */

export function useFaultSentence(): (fault: FaultCode) => string {
  const t = useTranslations('faults');
  const locale = useLocale();
  return ({ code, member = '', detail = '', text }) =>
    t(code, { member, detail: text ? inLanguage(text, locale) : detail });
}

interface FaultTextProps {
  readonly fault: string;
  readonly code: FaultCode | undefined;
}

/** Says why a member could not be read. A rare failure has no code, and is quoted. */
export function FaultText({ fault, code }: FaultTextProps) {
  const sentence = useFaultSentence();
  return code === undefined ? <span lang="en">{fault}</span> : sentence(code);
}

/** These codes have many causes or a limit, which only the message names. */
const vagueCodes: readonly ApiErrorCode[] = [
  'BAD_REQUEST',
  'BAD_SNAPSHOT',
  'CANNOT_UNDO',
  'CLUSTER_EXISTS',
  'HOST_NOT_ALLOWED',
  'INTERNAL',
  'INVALID_ACL',
  'NESTED_QUOTA',
  'QUOTA_EXCEEDED',
  'RECONFIG_REFUSED',
  'RESTART_REFUSED',
  'SECRET_REQUIRED',
  'STORAGE_FAILED',
  'TOO_LARGE',
  'TOO_MANY',
  'TURNED_OFF',
  'UNSUPPORTED',
  'BUNDLED_NOT_STARTED',
];

/** An `ApiError`, any other `Error`, or the error of a job, a run or a row. */
export interface Failure {
  readonly message: string;
  readonly name?: string;
  readonly code?: string | null;
  readonly details?: Readonly<Record<string, unknown>>;
}

export const needsMessage = ({ code }: Failure): boolean => vagueCodes.some((one) => one === code);

export const faultCodeIn = ({ details }: Failure): FaultCode | undefined =>
  details?.['faultCode'] as FaultCode | undefined;

/**
 * Returns one line for an error, for a toast, a tooltip or a status. In English, that is the server's message. Other
 * languages get the title of its code, and the message only where the title cannot replace it.
 */
export function useErrorLine(): (error: Failure) => string {
  const t = useTranslations();
  const isEnglish = useLocale() === 'en';
  const codeText = useCodeText();
  const sentence = useFaultSentence();
  return (error) => {
    if (isEnglish) return error.message;
    if (error.name === 'ConsoleUnreachableError') return t('errors.consoleUnreachable.title');
    const title = codeText(error.code ?? null);
    if (title === null) return error.message;
    const fault = faultCodeIn(error);
    const detail = needsMessage(error) ? error.message : fault ? sentence(fault) : error.details?.['path'];
    return typeof detail === 'string' ? t('apiTexts.titled', { title, detail }) : title;
  };
}

export function ErrorLine({ error }: { readonly error: Failure | null | undefined }) {
  const line = useErrorLine();
  return error ? line(error) : null;
}

/** Translates the cause in an English message about a file, if it is a Markdown fence. */
export function FenceCause({ message }: { readonly message: string }) {
  const t = useTranslations('apiTexts');
  const isEnglish = useLocale() === 'en';
  if (isEnglish || !message.includes(markdownFenceReason)) return null;
  return <p className="text-ink-2">{t('markdownFence')}</p>;
}

interface ServerMessageProps {
  readonly text: string;
  /** The translated text above does not say enough without it. */
  readonly isNeeded?: boolean;
  readonly className?: string;
}

/** The server's message below a translated error. Other languages than English fold it. */
export function ServerMessage({ text, isNeeded = false, className }: ServerMessageProps) {
  const t = useTranslations('apiTexts');
  const isEnglish = useLocale() === 'en';
  const message = (
    <p lang="en" className={cx('font-mono text-xs break-words', className)}>
      {text}
    </p>
  );
  if (isEnglish) return message;
  return (
    <>
      <FenceCause message={text} />
      <details open={isNeeded} className="max-w-full text-xs text-ink-2">
        <summary className="cursor-pointer py-1">{t('original')}</summary>
        {message}
      </details>
    </>
  );
}

const emergency = 'Emergency: ';

/** Translates the reasons that the console gave for its own changes. A user's reason stays as it is. */
export function useReasonText(): <Reason extends string | null>(reason: Reason) => Reason | string {
  const t = useTranslations('apiTexts.reasons');
  return (reason) => {
    if (reason === 'start the sample') return t('startSample');
    if (reason === 'remove the sample') return t('removeSample');
    if (reason === 'guided scene') return t('guidedScene');
    return reason?.startsWith(emergency)
      ? t('emergency', { reason: reason.slice(emergency.length) })
      : reason;
  };
}
