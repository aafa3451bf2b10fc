'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { SpeedNote } from '@/components/ui/speed-note';
import { formatNumber } from '@/lib/base/format';
import { useCodeText } from '@/components/ui/use-code-text';
import type { JobView } from '@/lib/api/jobs';
import { ProgressBar } from '@/components/ui/progress-bar';
import { ReadablePath } from '@/components/ui/readable-path';
import { endedPartly, isPartialCopy } from './job-subject';
import { useFaultText } from './use-fault-text';

const notAttemptedOf = ({ items, done, faultCount, skipped }: JobView): number =>
  items - done - faultCount - (skipped?.znodes ?? 0);

export function JobProgress({ view }: { readonly view: JobView }) {
  const t = useTranslations('jobs');
  const codeText = useCodeText();
  const faultText = useFaultText();
  const { locale } = useDisplay();
  const counts = { done: formatNumber(view.done, locale), items: formatNumber(view.total, locale) };
  const least = view.archivedAt === undefined ? counts : { ...counts, done: t('archived.atLeast', counts) };
  const status = {
    running: t('running', counts),
    cancelled: t('stopped', least),
    interrupted: t('interrupted', least),
    failed: view.items === 0 ? '' : t('failed'),
    done: t('finished', counts),
    planning: '',
    planned: '',
    waiting: '',
    refused: '',
  }[view.state];
  const notAttempted = view.state === 'failed' && view.done > 0 ? notAttemptedOf(view) : 0;
  return (
    <div className="flex flex-col gap-2">
      {view.error !== null && (
        <p role="alert" className="rounded-base bg-danger-soft px-3 py-2 break-words text-danger-text">
          <span className="block font-medium">
            {view.error.storable === true ? t('storable') : codeText(view.error.code)}
          </span>
          {view.error.message}
        </p>
      )}
      {isPartialCopy(view) && !view.isUndone && (
        <p className="rounded-base bg-warn-soft px-3 py-2 text-warn-text">{t('partialCopy')}</p>
      )}
      {view.items > 0 && (
        <ProgressBar label={t('progress')} value={view.done + (view.skipped?.znodes ?? 0)} max={view.total} />
      )}
      <p role="status" className="tnum text-sm text-ink-2">
        {endedPartly(view) ? t('partialStatus', counts) : status}
        {notAttempted > 0 && <> {t('notAttempted', { count: notAttempted, faults: view.faultCount })}</>}
      </p>
      {view.unanswered > 0 && (
        <p className="rounded-base bg-warn-soft px-3 py-2 text-warn-text">
          {t('unanswered', { count: view.unanswered })}
        </p>
      )}
      <SpeedNote speed={view.speed} unit="changes" />
      {view.faults.length > 0 && (
        <ul aria-label={t('faults')} className="max-h-40 overflow-auto text-xs" tabIndex={0}>
          {view.faults.map((fault, index) => (
            <li key={`${index} ${fault.path}`} className="border-b border-line py-1">
              <span className="font-mono break-all">
                <ReadablePath path={fault.path} />
              </span>
              <span className="block text-danger-text">{faultText(fault)}</span>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
