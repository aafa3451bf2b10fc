'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Table, type Column } from '@/components/ui/table';
import { latestValue, toggledMembers, valueAt, type MemberLines, type Values } from './chart-data';
import type { ChartView } from './chart-view';
import { useCursor } from './cursor';
import { LeaderMark } from './leader-mark';
import { Swatch } from './swatch';
import { useMetricFormatter } from './use-metric-formatter';

export interface ChartLegendProps {
  readonly view: ChartView;
  readonly times: readonly number[];
  readonly members: readonly MemberLines[];
  /** The console's share on the shown members, which the lines leave out. */
  readonly own?: Values | undefined;
}

/** Returns the value under the crosshair, or else at the pinned time, or else the latest. */
function useCurrentValue({ view, times }: ChartLegendProps): (values: Values) => number | null {
  const at = useCursor(view.cursor) ?? view.held;
  return (values) => (at === null ? latestValue(values) : valueAt(times, values, at));
}

/** Returns the leader at the time of the values. */
function useLeader(view: ChartView): string | null {
  return view.leaderAt(useCursor(view.cursor) ?? view.held);
}

function toggleProps({ state, styles, shown }: ChartView, name: string) {
  return {
    type: 'button',
    title: name,
    'aria-pressed': shown.includes(name),
    onClick: () => state.setMembers(toggledMembers(styles, shown, name)),
  } as const;
}

/** Names each member with its value, and toggles it. The keyboard uses the member filter, to save a tab stop per line. */
export function ChartLegend(props: ChartLegendProps) {
  const { view, members, own } = props;
  const t = useTranslations('metrics.legend');
  const leader = useLeader(view);
  const formatValue = useMetricFormatter();
  const current = useCurrentValue(props);
  const isShort = members.every(({ style, lines }) => style.label.length <= 6 && lines.length === 1);
  return (
    <div
      className={cx(
        'grid px-1.5',
        isShort
          ? 'grid-cols-[repeat(auto-fill,minmax(120px,1fr))]'
          : 'grid-cols-[repeat(auto-fill,minmax(180px,1fr))]',
      )}
    >
      {members.map(({ style, lines }) => {
        const isShown = view.shown.includes(style.name);
        return (
          <button
            key={style.name}
            {...toggleProps(view, style.name)}
            tabIndex={-1}
            className="tnum flex h-6 min-w-0 items-center gap-1.5 rounded-base px-1.5 text-xs whitespace-nowrap hover:bg-hover"
          >
            <Swatch look={isShown ? style : { color: 'var(--line-strong)' }} />
            <span className={cx('truncate', isShown ? 'text-ink-2' : 'text-ink-3 line-through')}>
              {style.label}
            </span>
            {style.name === leader && <LeaderMark />}
            {isShown && (
              <span className="font-semibold">
                {lines.map(({ values, unit }) => formatValue(current(values), unit)).join(' / ')}
              </span>
            )}
          </button>
        );
      })}
      {own?.some((value) => value !== null) === true && (
        <span
          title={t('ownHint')}
          className="tnum flex h-6 items-center px-1.5 text-xs whitespace-nowrap text-ink-3"
        >
          {t('own', { value: formatValue(current(own), members[0]!.lines[0]!.unit) })}
        </span>
      )}
    </div>
  );
}

const statistics = {
  least: (values: readonly number[]) => Math.min(...values),
  mean: (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length,
  most: (values: readonly number[]) => Math.max(...values),
};

/** The legend of an enlarged chart, which adds statistics of the points in the range. */
export function LegendTable(props: ChartLegendProps) {
  const { view, members } = props;
  const t = useTranslations('metrics.legend');
  const formatValue = useMetricFormatter();
  const current = useCurrentValue(props);
  const leader = useLeader(view);
  const figure = (key: keyof typeof statistics | 'value', of: (values: Values) => number | null) => ({
    key,
    head: t(key),
    numeric: true,
    className: 'sm:w-36',
    cell: ({ lines }: MemberLines) =>
      lines.map(({ values, unit }) => formatValue(of(values), unit)).join(' / '),
  });
  const columns: Column<MemberLines>[] = [
    {
      key: 'member',
      head: t('member'),
      cell: ({ style }) => (
        <button
          {...toggleProps(view, style.name)}
          className="flex min-h-6 items-center gap-2 text-left font-mono text-xs wrap-anywhere aria-[pressed=false]:text-ink-3 aria-[pressed=false]:line-through"
        >
          <Swatch look={style} />
          {style.name}
          {style.name === leader && <LeaderMark />}
        </button>
      ),
    },
    ...(['least', 'mean', 'most'] as const).map((key) =>
      figure(key, (values) => {
        const known = values.filter((value) => value !== null);
        return known.length === 0 ? null : statistics[key](known);
      }),
    ),
    { ...figure('value', current), phone: 'aside' },
  ];
  return <Table label={t('label')} columns={columns} rows={members} rowKey={({ style }) => style.name} />;
}
