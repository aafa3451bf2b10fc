'use client';

import { ChevronDown, ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatList } from '@/lib/base/format';
import type { MetricsResponse } from '@/lib/api/metrics';
import { ChartPanel } from './chart-panel';
import { CursorStore } from './cursor';
import { EventStrip } from './timeline/event-strip';
import type { MetricsState } from './use-metrics-state';
import { chartSpecs, hasData, sinceResetSpecs, type ChartSpec, type MemberLineStyle } from './chart-data';

interface GridProps {
  /** Contains only the selected members. */
  readonly metrics: MetricsResponse;
  readonly styles: readonly MemberLineStyle[];
  readonly held: number | null;
  readonly onPin: (at: number) => void;
}

export interface ChartGridProps extends GridProps {
  readonly cluster: string;
  readonly state: MetricsState;
}

/** A grid of charts with a shared time axis. Charts without data are listed by name instead of drawn empty. */
export function ChartGrid({ cluster, state, ...props }: ChartGridProps) {
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const [cursor] = useState(() => new CursorStore());
  const { members } = props.metrics;
  const missing = chartSpecs.filter((spec) => !hasData(members, spec));
  const hasTotals = sinceResetSpecs.some((spec) => hasData(members, spec));
  return (
    <>
      <EventStrip cluster={cluster} state={state} cursor={cursor} range={props.metrics} />
      <Charts {...props} specs={chartSpecs} cursor={cursor} />
      {missing.length > 0 && (
        <p className="text-xs text-ink-3">
          {t('missing', {
            charts: formatList(
              missing.map(({ id }) => t(`charts.${id}`)),
              locale,
            ),
          })}{' '}
          {t('missingNext')}
        </p>
      )}
      {hasTotals && <SinceReset {...props} cursor={cursor} />}
    </>
  );
}

interface ChartsProps extends GridProps {
  readonly cursor: CursorStore;
}

function Charts({ specs, ...props }: ChartsProps & { readonly specs: readonly ChartSpec[] }) {
  return (
    <div className="grid gap-3 md:grid-cols-2 xl:grid-cols-3">
      {specs
        .filter((spec) => hasData(props.metrics.members, spec))
        .map((spec) => (
          <ChartPanel key={spec.id} spec={spec} {...props} />
        ))}
    </div>
  );
}

/** Collapsed by default, because these metrics say little about an incident. */
function SinceReset(props: ChartsProps) {
  const t = useTranslations('metrics.sinceReset');
  const [isOpen, setIsOpen] = useState(false);
  return (
    <section>
      <h2>
        <Button
          tone="quiet"
          icon={isOpen ? ChevronDown : ChevronRight}
          aria-expanded={isOpen}
          onClick={() => setIsOpen(!isOpen)}
        >
          {t('title')}
        </Button>
      </h2>
      {isOpen && (
        <>
          <p className="mb-2 px-2 text-xs text-ink-2">{t('note')}</p>
          <Charts {...props} specs={sinceResetSpecs} />
        </>
      )}
    </section>
  );
}
