'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { lacksWriteProbe, WriteProbeAdvice } from '@/components/account/write-probe-advice';
import { useDisplay } from '@/components/ui/display';
import { Hint } from '@/components/ui/hint';
import { unmeasuredReason, useLatencyTexts } from '@/components/ui/latency-value';
import { Panel } from '@/components/ui/panel';
import { FaultText } from '@/components/ui/server-text';
import type { MemberView } from '@/lib/api/overview';
import { formatMeasure } from '@/lib/base/format';
import { useCluster } from '@/lib/queries/clusters';

const kinds = ['read', 'write', 'sync'] as const;

/** Each latency figure of one member, with its source and period on demand. */
export function MemberLatency({
  cluster,
  member,
}: {
  readonly cluster: string;
  readonly member: MemberView;
}) {
  const t = useTranslations('currentLatency');
  const texts = useLatencyTexts();
  const { locale } = useDisplay();
  const view = useCluster(cluster);
  const { latency, latencyMs: sinceStart } = member;
  const reason = unmeasuredReason(view?.probes, [member]);
  const unmeasured =
    reason === 'probeFails' ? (
      <span className="text-warn-text">
        {t('member.probeFault')}{' '}
        <FaultText fault={latency?.probeFault ?? ''} code={latency?.probeFaultCode} />
      </span>
    ) : (
      t(`unmeasured.${reason}`)
    );
  const networkMs = latency?.networkMs ?? null;
  return (
    <Panel title={t('member.title')}>
      <dl className="grid grid-cols-2 gap-x-8 gap-y-3 lg:grid-cols-5">
        {kinds.map((kind) => {
          const figure = latency?.[kind] ?? null;
          return (
            <Figure
              key={kind}
              name={t(`kinds.${kind}`)}
              value={figure && texts.number(figure)}
              hint={figure && texts.full(kind, figure)}
            >
              {kind === 'write' && lacksWriteProbe(view) ? (
                <>
                  {t('member.noWrite')} <WriteProbeAdvice cluster={view} />
                </>
              ) : (
                unmeasured
              )}
            </Figure>
          );
        })}
        <Figure
          name={t('member.network')}
          value={networkMs === null ? null : formatMeasure(networkMs, locale)}
          hint={t('member.networkHint')}
        />
        <Figure
          name={t('member.sinceStart')}
          value={
            sinceStart && [sinceStart.avg, sinceStart.max].map((ms) => formatMeasure(ms, locale)).join(' / ')
          }
          hint={t('member.sinceStartHint')}
        />
      </dl>
    </Panel>
  );
}

interface FigureProps {
  readonly name: string;
  /** In milliseconds. */
  readonly value: string | null;
  readonly hint: string | null;
  /** Why there is no value. */
  readonly children?: ReactNode;
}

function Figure({ name, value, hint, children }: FigureProps) {
  const t = useTranslations('currentLatency');
  return (
    <div>
      <dt className="text-xs text-ink-2">
        {name}
        {hint !== null && <Hint about={name} text={hint} />}
      </dt>
      <dd className="tnum text-md font-medium">{value === null ? '–' : t('millis', { value })}</dd>
      {value === null && children !== undefined && (
        <dd className="text-xs wrap-anywhere text-ink-3">{children}</dd>
      )}
    </div>
  );
}
