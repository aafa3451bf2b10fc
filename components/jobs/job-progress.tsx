'use client';

import { useTranslations } from 'use-intl';
import { Note } from '@/components/review/note';
import { PathList } from '@/components/review/path-list';
import { useDisplay } from '@/components/ui/display';
import { Skeleton } from '@/components/ui/panel';
import { SpeedNote } from '@/components/ui/speed-note';
import { formatClock, formatNumber } from '@/lib/base/format';
import { useCodeText } from '@/components/ui/use-code-text';
import type { JobView } from '@/lib/api/jobs';
import { ProgressBar } from '@/components/ui/progress-bar';
import { needsMessage, ServerMessage } from '@/components/ui/server-text';
import { endedPartly, isPartialCopy } from './job-subject';
import { useFaultText } from './use-fault-text';

const notAttemptedOf = ({ items, done, faultCount, skipped }: JobView): number =>
  items - done - faultCount - (skipped?.znodes ?? 0);

/** Some failures may have changed their znodes. */
const isUnchanged = ({ done, unanswered, faults }: JobView): boolean =>
  done + unanswered === 0 &&
  !faults.some(({ code }) => code === 'OUTCOME_UNKNOWN' || code === 'RECREATED_DURING_WRITE');

export function JobProgress({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const codeText = useCodeText();
  const faultText = useFaultText();
  const { locale, zone } = useDisplay();
  const counts = { done: formatNumber(view.done, locale), items: formatNumber(view.total, locale) };
  const least = view.archivedAt === undefined ? counts : { ...counts, done: t('archived.atLeast', counts) };
  const status = {
    running: t('running', counts),
    cancelled: t(view.isUndone ? 'stoppedUndone' : 'stopped', least),
    interrupted: t('interrupted', least),
    failed: view.faultCount === 0 ? '' : t(isUnchanged(view) ? 'failed' : 'failedUnsure'),
    done: t('finished', counts),
    planning: '',
    planned: '',
    waiting: '',
    refused: '',
  }[view.state];
  const errorText = ({ code, storable, lost }: NonNullable<JobView['error']>): string => {
    if (lost === 'reveal' && view.state === 'failed') return t('lostAccess.plan');
    if (lost !== undefined) return t(`lostAccess.${lost}`);
    return storable === true ? t('storable') : (codeText(code) ?? t('unfinished'));
  };
  const notAttempted = view.state === 'failed' && view.done > 0 ? notAttemptedOf(view) : 0;
  return (
    <div className="flex flex-col gap-2">
      {view.error !== null && !view.isUndone && (
        <Note role="alert" tone="danger" text={errorText(view.error)}>
          <ServerMessage
            text={view.error.message}
            isNeeded={codeText(view.error.code) === null || needsMessage(view.error)}
            className="text-ink-2"
          />
        </Note>
      )}
      {isPartialCopy(view) && !view.isUndone && view.isAbandoned !== true && (
        <Note text={t(view.resumable && view.move === undefined ? 'resumableCopy' : 'partialCopy')} />
      )}
      {view.abandonAt !== undefined && !view.isUndone && (
        <Note text={t('finish.aclsStay', { at: formatClock(view.abandonAt, locale, zone, 'days') })} />
      )}
      {view.isAbandoned === true && !view.isUndone && <Note text={t('finish.abandoned')} />}
      {view.items > 0 && (
        <ProgressBar label={t('progress')} value={view.done + (view.skipped?.znodes ?? 0)} max={view.total} />
      )}
      <p role="status" className="tnum text-sm text-ink-2">
        {endedPartly(view) ? t('partialStatus', counts) : status}
        {notAttempted > 0 && <> {t('notAttempted', { count: notAttempted, faults: view.faultCount })}</>}
      </p>
      {view.unanswered > 0 && <Note text={t('unanswered', { count: view.unanswered })} />}
      <SpeedNote speed={view.speed} unit="changes" />
      {view.faults.length > 0 && (
        <PathList
          label={t('faults')}
          paths={view.faults.map((fault) => ({ path: fault.path, note: faultText(fault) }))}
        />
      )}
    </div>
  );
}

/** Shows the progress of planning: the znodes read so far, and the total if it is known. */
export function Planning({ read, expected, speed }: Pick<JobView, 'read' | 'expected' | 'speed'>) {
  const t = useTranslations('jobs');
  const { locale } = useDisplay();
  const counts = { read: formatNumber(read, locale), expected: formatNumber(expected ?? 0, locale) };
  return (
    <div className="flex flex-col gap-2 text-sm text-ink-2">
      <p role="status" className="tnum">
        {t(expected === null ? 'planning' : 'planningOf', counts)}
      </p>
      {expected === null ? (
        <Skeleton className="h-4 w-2/3" />
      ) : (
        <ProgressBar label={t('progress')} value={Math.min(read, expected)} max={expected} />
      )}
      <SpeedNote speed={speed} />
    </div>
  );
}
