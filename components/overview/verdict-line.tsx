'use client';

import { RefreshCw, Shield, ShieldAlert, ShieldCheck, ShieldX } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Term } from '@/components/terms/term';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { RecoveryLink } from '@/components/ui/recovery-link';
import { UncheckedCriteria } from '@/components/ui/unchecked-criteria';
import { criteriaIn } from '@/lib/api/health-criteria';
import type { OverviewResponse } from '@/lib/api/overview';
import { ensembleStatusOf, growthOf, verdictOf } from '@/lib/api/verdict';

const VerdictEvidence = dynamic(() => import('./verdict-evidence').then((module) => module.VerdictEvidence), {
  ssr: false,
});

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
}

/** ZooKeeper's own verdict: whether it works, and how many voters may fail. */
export function VerdictLine({ cluster, overview }: VerdictLineProps) {
  const t = useTranslations('overview.verdict');
  const { locale } = useDisplay();
  const facts = useTranslations('overview.facts');
  const { title, detail, tone } = verdictOf(overview);
  const { voters, votersUp, canLose } = ensembleStatusOf(overview);
  const {
    mode,
    observersUp,
    observersUnlisted = 0,
    votersUnknown = 0,
    canLoseAtLeast = 0,
    assumes = [],
  } = overview.quorum;
  const evidence = overview.verdict?.evidence ?? [];
  // During an outage, the criteria that it hides are of no interest.
  const unchecked =
    tone === 'danger' || title === 'reading' || title === 'intermittent'
      ? []
      : criteriaIn('unchecked', overview.criteria);
  const [isOpen, setOpen] = useState(false);
  const observers = (overview.quorum.observers ?? 0) - observersUnlisted;
  const { icon: Icon, box, mark } = styles[tone];
  const counts = {
    down: voters - votersUp,
    // A lower bound has no room for the assumption that it rests on.
    canLose: canLose ?? (assumes.length === 0 ? canLoseAtLeast : 0),
    unknown: votersUnknown,
    what: growthOf(overview) ?? '',
    assumes: new Intl.ListFormat(locale).format(assumes.map((name) => t(`assumes.${name}`))),
  };
  const hasCounts =
    mode === 'ensemble' && votersUp > 0 && !['unreached', 'strangers', 'reading'].includes(title);
  return (
    <section
      aria-label={t('label')}
      data-verdict={title}
      className={cx('flex min-h-13 flex-wrap items-center gap-x-6 gap-y-1.5 px-3 py-2.5', box)}
    >
      <div role="status" className="flex min-w-0 grow basis-80 items-center gap-3">
        <span className={cx('flex size-8 shrink-0 items-center justify-center rounded-full', mark)}>
          <Icon aria-hidden size={18} />
        </span>
        <p className="flex min-w-0 flex-wrap items-baseline gap-x-3">
          <span className="text-md font-semibold">{t(title, counts)}</span>{' '}
          <span className="text-ink-2">{t(`detail.${detail}`, counts)}</span>{' '}
          {unchecked.length > 0 && (
            <span className="text-ink-2">
              <UncheckedCriteria names={unchecked} />
            </span>
          )}
        </p>
      </div>
      {hasCounts && (
        <dl className="flex flex-wrap gap-x-5 text-xs max-sm:pl-11">
          <Fact name={<Term id="quorum">{facts('votersUp')}</Term>}>
            {facts(overview.quorum.voters === null ? 'noTotal' : votersUnknown > 0 ? 'atLeast' : 'of', {
              up: String(votersUp),
              all: String(voters),
            })}
          </Fact>
          {observers > 0 && (
            <Fact name={<Term id="observer">{facts('observersUp')}</Term>}>
              {facts('of', { up: String(observersUp ?? 0), all: String(observers) })}
            </Fact>
          )}
        </dl>
      )}
      {evidence.length > 0 && (
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
          className={cx('link min-h-6 text-xs', !hasCounts && 'max-sm:ml-11')}
        >
          {t(isOpen ? 'hideEvidence' : 'showEvidence')}
        </button>
      )}
      <RecoveryLink cluster={cluster} problems={overview.problems} />
      {isOpen && <VerdictEvidence overview={overview} />}
    </section>
  );
}

function Fact({ name, children }: { readonly name: ReactNode; readonly children: ReactNode }) {
  return (
    <div className="flex items-baseline gap-1.5">
      <dt className="text-ink-2">{name}</dt>
      <dd className="tnum text-sm font-medium">{children}</dd>
    </div>
  );
}
