'use client';

import { Toggle } from '@base-ui/react/toggle';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { MemberName } from '@/components/ui/member-name';
import type { MetricsResponse } from '@/lib/api/metrics';
import { leaderAt, shownMembers, toggledMembers, valueAt } from './chart-data';
import type { MetricsState } from './use-metrics-state';

/** The legend of all charts. It shows and hides members, and names the leader at the time of their figures. */
export function MemberLegend({
  metrics,
  state,
}: {
  readonly metrics: MetricsResponse;
  readonly state: MetricsState;
}) {
  const t = useTranslations('metrics');
  const { members, times } = metrics;
  const shown = shownMembers(
    members.map(({ name }) => name),
    state.members,
  );
  const leader = leaderAt(metrics, state.at ?? metrics.to);
  return (
    <div
      role="group"
      aria-label={t('members')}
      className="flex min-w-0 flex-wrap @max-3xl:order-last @max-3xl:w-full @3xl:flex-1"
    >
      {members.map(({ name, series }) => (
        <Toggle
          key={name}
          pressed={shown.includes(name)}
          onPressedChange={() => state.setMembers(toggledMembers(members, shown, name))}
          className="flex h-7 max-w-full items-center gap-1 rounded-base px-1.5 whitespace-nowrap not-data-pressed:text-ink-3 not-data-pressed:line-through hover:bg-hover not-data-pressed:[&_svg]:opacity-30"
        >
          <MemberName address={name} />{' '}
          {name === leader && <span className="text-xs text-role-leader">{t('legend.leader')}</span>}{' '}
          {[series.znodes, series.readProbeMs].every(
            (values) => valueAt(times, values, state.at) === null,
          ) && <span className="text-xs text-warn-text">{t('legend.silent')}</span>}
        </Toggle>
      ))}
      {shown.length < members.length && (
        <Button tone="quiet" onClick={() => state.setMembers(null)}>
          {t('showAll')}
        </Button>
      )}
    </div>
  );
}
