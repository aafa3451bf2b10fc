'use client';

import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { lacksWriteProbe, WriteProbeAdvice } from '@/components/account/write-probe-advice';
import { useDisplay } from '@/components/ui/display';
import { unmeasuredReason, useLatencyTexts } from '@/components/ui/latency-value';
import { Panel } from '@/components/ui/panel';
import type { MemberView } from '@/lib/api/overview';
import { formatMeasure } from '@/lib/base/format';
import { useCluster } from '@/lib/queries/clusters';

const kinds = ['read', 'write', 'sync'] as const;

/** Each latency figure of one member, with its source and period in full. */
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
        {t('member.probeFault')} <span lang="en">{latency?.probeFault}</span>
      </span>
    ) : (
      t(`unmeasured.${reason}`)
    );
  const networkMs = latency?.networkMs ?? null;
  return (
    <Panel title={t('member.title')}>
      <dl className="divide-y divide-line">
        {kinds.map((kind) => {
          const figure = latency?.[kind] ?? null;
          return (
            <Row key={kind} name={t(`kinds.${kind}`)} value={figure && texts.number(figure)}>
              {figure !== null ? (
                texts.full(kind, figure)
              ) : kind === 'write' && lacksWriteProbe(view) ? (
                <>
                  {t('member.noWrite')} <WriteProbeAdvice cluster={view} />
                </>
              ) : (
                unmeasured
              )}
            </Row>
          );
        })}
        <Row name={t('member.network')} value={networkMs === null ? null : formatMeasure(networkMs, locale)}>
          {t('member.networkHint')}
        </Row>
        <Row
          name={t('member.sinceStart')}
          value={
            sinceStart && [sinceStart.avg, sinceStart.max].map((ms) => formatMeasure(ms, locale)).join(' / ')
          }
        >
          {t('member.sinceStartHint')}
        </Row>
      </dl>
    </Panel>
  );
}

interface RowProps {
  readonly name: string;
  /** In milliseconds. */
  readonly value: string | null;
  readonly children: ReactNode;
}

function Row({ name, value, children }: RowProps) {
  const t = useTranslations('currentLatency');
  return (
    <div className="grid grid-cols-[1fr_auto] items-baseline gap-x-6 py-1 sm:grid-cols-[11rem_9rem_1fr]">
      <dt className="text-xs text-ink-2">{name}</dt>
      <dd className="tnum text-right whitespace-nowrap">{value === null ? '–' : t('millis', { value })}</dd>
      <dd className="text-xs wrap-anywhere text-ink-3 max-sm:col-span-2">{children}</dd>
    </div>
  );
}
