'use client';

import { useTranslations } from 'use-intl';
import { remainingCauses } from '@/lib/api/causes';
import type { Candidate, Evidence, Reasoning } from '@/lib/api/evidence';
import { inLanguage } from '@/lib/base/localized-text';
import { cx } from './cx';
import { useDisplay } from './display';
import { useMemberNames } from './member-names';
import { Time } from './time';

const headingClass = 'text-xs font-medium text-ink-2';

function Source({ source }: Pick<Evidence, 'source'>) {
  const t = useTranslations('problems.causes.sources');
  if (source === 'config') return <span className="font-mono">/zookeeper/config</span>;
  const isWord =
    source === 'mntr' || source === 'srvr' || source === 'conf' || source === 'cons' || source === 'dump';
  return isWord ? <span className="font-mono">{source}</span> : t(source);
}

function Observation({ evidence }: { readonly evidence: Evidence }) {
  const { inText } = useMemberNames();
  const { locale } = useDisplay();
  const { text, source, at, values } = evidence;
  return (
    <li>
      <p className="flex flex-wrap items-baseline gap-x-2">
        <span className="min-w-0">{inText(inLanguage(text, locale))}</span>{' '}
        <span className="text-ink-2">
          <Source source={source} /> · <Time at={at} />
        </span>
      </p>
      {values['line'] !== undefined && (
        <p className="mt-0.5 rounded-base bg-sunken px-2 py-1 font-mono whitespace-pre-wrap">
          {values['line']}
        </p>
      )}
    </li>
  );
}

/** Lists observations, each with its source and time. */
export function EvidenceList({ evidence }: { readonly evidence: readonly Evidence[] }) {
  if (evidence.length === 0) return null;
  return (
    <ul className="flex flex-col gap-0.5 border-l-2 border-line-strong pl-2.5 text-xs wrap-anywhere">
      {evidence.map((one, index) => (
        <Observation key={index} evidence={one} />
      ))}
    </ul>
  );
}

function Causes({ causes }: { readonly causes: readonly Candidate[] }) {
  const { inText } = useMemberNames();
  const { locale } = useDisplay();
  return (
    <ul className={cx('flex flex-col gap-1.5', causes.length > 1 && 'list-disc pl-5 marker:text-ink-2')}>
      {causes.map(({ cause, status, text, next, supporting, excluding }) => (
        <li key={cause} data-cause={cause} className="space-y-0.5">
          <p className="font-medium">{inText(inLanguage(text, locale))}</p>
          {status !== 'excluded' && <p className="text-ink-2">{inLanguage(next, locale)}</p>}
          <EvidenceList evidence={status === 'excluded' ? excluding : supporting} />
        </li>
      ))}
    </ul>
  );
}

function FoldedCauses({ label, causes }: { readonly label: string; readonly causes: readonly Candidate[] }) {
  if (causes.length === 0) return null;
  return (
    <details>
      <summary className={cx(headingClass, 'w-fit cursor-pointer py-1')}>
        {label} <span className="tnum font-normal">{causes.length}</span>
      </summary>
      <Causes causes={causes} />
    </details>
  );
}

export interface ReasoningViewProps {
  readonly reasoning: Reasoning;
  readonly className?: string;
}

/** Shows the evidence for a statement, and its causes: confirmed, still possible, and ruled out. */
export function ReasoningView({ reasoning, className }: ReasoningViewProps) {
  const t = useTranslations('problems.causes');
  const { evidence = [], candidates = [] } = reasoning;
  if (evidence.length === 0 && candidates.length === 0) return null;
  const remaining = remainingCauses(reasoning);
  const isNew = ({ text, values }: Evidence) =>
    !evidence.some((shown) => shown.text.en === text.en && shown.values['line'] === values['line']);
  const others = candidates.filter((one) => one.status === 'possible' && !remaining.includes(one));
  return (
    <div
      className={cx('grid w-full gap-x-8 gap-y-2.5 lg:grid-cols-[minmax(0,3fr)_minmax(0,2fr)]', className)}
    >
      {candidates.length > 0 && (
        <div className="flex min-w-0 flex-col gap-1">
          {remaining.length > 0 && (
            <p className={headingClass}>
              {remaining[0]!.status === 'confirmed' ? t('confirmed') : t('possible')}
            </p>
          )}
          <Causes causes={remaining.map((one) => ({ ...one, supporting: one.supporting.filter(isNew) }))} />
          <FoldedCauses label={t('others')} causes={others} />
          <FoldedCauses
            label={t('excluded')}
            causes={candidates.filter(({ status }) => status === 'excluded')}
          />
        </div>
      )}
      {evidence.length > 0 && (
        <div className="flex min-w-0 flex-col gap-1">
          <p className={headingClass}>{t('evidence')}</p>
          <EvidenceList evidence={evidence} />
        </div>
      )}
    </div>
  );
}
