'use client';

import { RefreshCw, Shield, ShieldAlert, ShieldCheck, ShieldX } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { useFirstLine } from '@/components/ui/first-line';
import { lazyComponent } from '@/components/ui/lazy';
import { useNow } from '@/components/ui/now';
import { RecoveryLink } from '@/components/ui/recovery-link';
import { UncheckedCriteria } from '@/components/ui/unchecked-criteria';
import type { FirstLine } from '@/lib/api/first-line';
import { criteriaInDoubt } from '@/lib/api/health-criteria';
import type { OverviewResponse } from '@/lib/api/overview';
import { ensembleStatusOf, verdictOf } from '@/lib/api/verdict';
import { formatTime } from '@/lib/base/format';
import { sentenceGap } from '@/lib/base/punctuation';
import { useCauseLine } from './cause-line';
import { VerdictCounts } from './verdict-counts';

const VerdictEvidence = lazyComponent(() =>
  import('./verdict-evidence').then((module) => module.VerdictEvidence),
);

const styles = {
  good: { icon: ShieldCheck, box: '', mark: 'bg-good-soft text-good-text' },
  neutral: { icon: Shield, box: '', mark: 'bg-sunken text-ink-3' },
  planned: { icon: RefreshCw, box: '', mark: 'bg-accent-soft text-accent-text' },
  warn: { icon: ShieldAlert, box: 'bg-warn-soft', mark: 'bg-surface text-warn-text' },
  danger: { icon: ShieldX, box: 'bg-danger-soft', mark: 'bg-surface text-danger-text' },
} as const;

export interface VerdictLineProps {
  readonly cluster: string;
  readonly overview: OverviewResponse;
  /** Renders actions. Those that can wait give way to any trouble. */
  readonly children?: (isCalm: boolean) => ReactNode;
}

/** A green line has one word, and its sentence begins the second line. */
function Headline({ line }: { readonly line: FirstLine }) {
  const t = useTranslations('overview.verdict');
  const { zone, locale } = useDisplay();
  const now = useNow();
  const time =
    line.problem === null ? undefined : formatTime(line.problem.since, now, zone).replace(/:\d\d$/, '');
  const sentence = useFirstLine(line, undefined, time);
  return (
    <>
      <span className="block text-xl font-semibold wrap-anywhere text-ink">
        {line.calm ? t(`calm.${line.calm}`) : sentence}
      </span>{' '}
      {line.calm && t('sentence', { sentence }) + sentenceGap(locale)}
    </>
  );
}

/** ZooKeeper's own verdict in one sentence, with the cause if it was observed, and how many voters may fail. */
export function VerdictLine({ cluster, overview, children }: VerdictLineProps) {
  const t = useTranslations('overview.verdict');
  const { locale } = useDisplay();
  const verdict = verdictOf(overview);
  const { title, detail, tone, line } = verdict;
  const causeLine = useCauseLine();
  const cause = line.problem === null ? undefined : causeLine(line.problem);
  const { voters, canLose } = ensembleStatusOf(overview);
  const { canLoseAtLeast = 0, assumes = [] } = overview.quorum;
  const evidence = overview.verdict?.evidence ?? [];
  // These explain why a cluster without a fault is not green.
  const unchecked =
    tone === 'neutral' && (title === 'unchecked' || title === 'partly')
      ? criteriaInDoubt(overview.criteria)
      : [];
  const [isOpen, setOpen] = useState(false);
  const { icon: Icon, box, mark } = styles[tone];
  const counts = {
    // A lower bound has no room for the assumption that it rests on.
    canLose: canLose ?? (assumes.length === 0 ? canLoseAtLeast : 0),
    all: voters,
    outages: line.problem?.words?.['outages'] ?? '',
    assumes: new Intl.ListFormat(locale).format(assumes.map((name) => t(`assumes.${name}`))),
  };
  return (
    <section
      aria-label={t('label')}
      data-verdict={title}
      className={cx('flex flex-wrap items-center gap-x-4 gap-y-1.5 px-3 py-2.5', box)}
    >
      <div className="flex min-w-0 grow basis-80 items-start gap-3">
        <span className={cx('flex size-8 shrink-0 items-center justify-center rounded-full', mark)}>
          <Icon aria-hidden size={18} />
        </span>
        <div className="min-w-0 text-ink-2">
          <p role="status" className="inline">
            <Headline line={line} />
            {cause !== undefined && <span className="wrap-anywhere">{cause + sentenceGap(locale)}</span>}
            {detail !== null && <span>{t(`detail.${detail}`, counts)}</span>}
            {sentenceGap(locale)}
            {unchecked.length > 0 && (
              <span>
                <UncheckedCriteria names={unchecked} />
              </span>
            )}
          </p>{' '}
          {evidence.length > 0 && (
            <button
              type="button"
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
              className="link min-h-6"
            >
              {t(isOpen ? 'hideEvidence' : 'showEvidence')}
            </button>
          )}
        </div>
      </div>
      <VerdictCounts overview={overview} verdict={verdict} />
      <RecoveryLink cluster={cluster} problems={overview.problems} />
      {children?.(box === '')}
      {isOpen && (
        <VerdictEvidence
          overview={overview}
          premise={
            detail !== 'assumed' && assumes.length > 0 && canLose !== null
              ? t('detail.assumed', counts)
              : null
          }
        />
      )}
    </section>
  );
}
