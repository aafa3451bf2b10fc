'use client';

import { RefreshCw, Shield, ShieldAlert, ShieldCheck, ShieldX } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { useDownLine } from '@/components/ui/down-line';
import { useFirstLine } from '@/components/ui/first-line';
import { lazyComponent } from '@/components/ui/lazy';
import { useNow } from '@/components/ui/now';
import { RecoveryLink } from '@/components/ui/recovery-link';
import { UncheckedCriteria } from '@/components/ui/unchecked-criteria';
import { downSubjectsOf, type DownSubjects } from '@/lib/api/down-subjects';
import { criteriaInDoubt } from '@/lib/api/health-criteria';
import type { OverviewResponse } from '@/lib/api/overview';
import { isConsoleKind } from '@/lib/api/problem-kinds';
import { startOf } from '@/lib/api/problem-ranking';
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

interface HeadlineProps {
  readonly verdict: ReturnType<typeof verdictOf>;
  readonly down: DownSubjects | null;
  /** A critical problem is listed that is not ZooKeeper's own. */
  readonly hasOthers: boolean;
}

/** ZooKeeper's failure leads, and otherwise what is down. Unless ZooKeeper's own sentence leads, it begins the second line. */
function Headline({ verdict, down, hasOthers }: HeadlineProps) {
  const t = useTranslations('overview.verdict');
  const { zone, locale } = useDisplay();
  const now = useNow();
  const downLine = useDownLine();
  const { line, tone } = verdict;
  const time =
    line.problem === null ? undefined : formatTime(startOf(line.problem), now, zone).replace(/:\d\d$/, '');
  const own = useFirstLine(line, undefined, time);
  const calm = line.calm && t(`${hasOthers ? 'zookeeper' : 'calm'}.${line.calm}`);
  const lead = down !== null && tone !== 'danger' ? downLine(down, verdict) : calm;
  const second = lead ? own : down && downLine(down);
  return (
    <>
      <span className="block text-xl font-semibold wrap-anywhere text-ink">{lead ?? own}</span>{' '}
      {second && t('sentence', { sentence: second.replace(/[.。]$/, '') }) + sentenceGap(locale)}
    </>
  );
}

/** The colour of the headline. A subject that cannot be checked takes the green away, but adds no colour. */
function toneOf({ verdict: { tone, line }, down }: HeadlineProps): keyof typeof styles {
  const own = line.calm ? 'good' : tone;
  if (down === null || own === 'danger') return own;
  if (!down.isUnchecked) return down.tone;
  return own === 'good' ? 'neutral' : own;
}

/** What is down and ZooKeeper's own verdict, with the cause if it was observed, and how many voters may fail. */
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
  const headline = {
    verdict,
    down: downSubjectsOf(overview.problems),
    hasOthers: overview.problems.some((one) => one.tone === 'danger' && !isConsoleKind(one.kind)),
  };
  const { icon: Icon, box, mark } = styles[toneOf(headline)];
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
      data-tone={toneOf(headline)}
      className={cx('flex flex-wrap items-center gap-x-4 gap-y-1.5 px-3 py-2.5', box)}
    >
      <div className="flex min-w-0 grow basis-80 items-start gap-3">
        <span className={cx('flex size-8 shrink-0 items-center justify-center rounded-full', mark)}>
          <Icon aria-hidden size={18} />
        </span>
        <div className="min-w-0 text-ink-2">
          <p role="status" className="inline">
            <Headline {...headline} />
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
