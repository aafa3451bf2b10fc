'use client';

import { Radio, ScanSearch, Square } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button, buttonClass } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { ProgressBar } from '@/components/ui/progress-bar';
import { Time } from '@/components/ui/time';
import type { UsageView } from '@/lib/api/usage';
import { pagePaths } from '@/lib/queries/paths';
import { isRecorderActive, useRecorder } from '@/lib/queries/recorder';

interface MeasuringProgressProps {
  readonly run: NonNullable<UsageView['run']>;
  readonly isStopping: boolean;
  readonly onStop: () => void;
}

export function MeasuringProgress({ run: { read, expected }, isStopping, onStop }: MeasuringProgressProps) {
  const t = useTranslations('usage.run');
  const total = expected === null ? null : Math.max(expected, read);
  return (
    <>
      <span className="tnum text-xs text-ink-2">
        {total === null ? t('read', { read }) : t('readOf', { read, total })}
      </span>
      {total !== null && (
        <span className="flex w-28 max-sm:hidden">
          <ProgressBar label={t('progress')} value={read} max={total} />
        </span>
      )}
      <Button icon={Square} busy={isStopping} onClick={onStop}>
        {t('stop')}
      </Button>
    </>
  );
}

interface OfferProps {
  readonly cluster: string;
  readonly view: UsageView;
  readonly isStarting: boolean;
  readonly onStart: () => void;
}

/** Offers a measurement that is too expensive to start without asking, and says what it costs. */
export function Offer({ cluster, view: { result, cost }, isStarting, onStart }: OfferProps) {
  const t = useTranslations('usage.offer');
  const recorder = useRecorder(cluster).data;
  const offersRecorder = recorder !== undefined && !isRecorderActive(recorder);
  return (
    <section className="flex flex-wrap items-center gap-x-6 gap-y-2 rounded-base bg-accent-soft px-4 py-3">
      <div className="min-w-0 grow basis-96">
        <h2 className="text-sm">
          {result?.isComplete === true
            ? t.rich(result.isStored ? 'stored' : 'sparse', { time: () => <Time at={result.at} hasAge /> })
            : t('title')}
        </h2>
        <p className="text-ink-2">
          {cost.znodes === null ? t('cost') : t('costOf', { znodes: cost.znodes })}{' '}
          {offersRecorder && t('recorder')}
        </p>
      </div>
      <div className="flex flex-wrap gap-2">
        <Button tone="primary" icon={ScanSearch} busy={isStarting} onClick={onStart}>
          {t('start')}
        </Button>
        {offersRecorder && (
          <Link href={pagePaths.changes(cluster)} className={buttonClass()}>
            <Radio aria-hidden size={14} />
            {t('setUpRecorder')}
          </Link>
        )}
      </div>
    </section>
  );
}
