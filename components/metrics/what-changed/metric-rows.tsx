'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { Time } from '@/components/ui/time';
import { VisibleText } from '@/components/ui/visible-text';
import type { MetricChange } from '@/lib/api/metric-changes';
import { formatBytes, formatList, formatMeasure } from '@/lib/base/format';
import { inLanguage } from '@/lib/base/localized-text';

const size = { width: 120, height: 28, inset: 2 };

/** The baseline is grey, and the compared range has the accent colour. */
function Sparkline({
  points,
  splitAt,
}: {
  readonly points: MetricChange['points'];
  readonly splitAt: number;
}) {
  const { width, height, inset } = size;
  const values = points.map(([, value]) => value);
  const least = Math.min(...values);
  const most = Math.max(...values);
  const first = points[0]![0];
  const placed = points.map(([at, value]) => {
    const x = ((at - first) / (points.at(-1)![0] - first || 1)) * (width - 2 * inset);
    const y = ((most - value) / (most - least || 1)) * (height - 2 * inset);
    return `${(x + inset).toFixed(1)},${(y + inset).toFixed(1)}`;
  });
  const split = Math.max(
    0,
    points.findLastIndex(([at]) => at <= splitAt),
  );
  return (
    <svg aria-hidden width={width} height={height} className="shrink-0 fill-none stroke-[1.5] max-sm:hidden">
      <polyline points={placed.slice(0, split + 1).join(' ')} className="stroke-ink-3" />
      <polyline points={placed.slice(split).join(' ')} className="stroke-accent-text" />
    </svg>
  );
}

function MetricRow({ change, splitAt }: { readonly change: MetricChange; readonly splitAt: number }) {
  const t = useTranslations('metrics.changed');
  const { locale } = useDisplay();
  const { nameOf } = useMemberNames();
  const { key, name, unit, members, before, after, at, points } = change;
  const format = (value: number) =>
    t('value', {
      unit,
      value: unit.startsWith('bytes') ? formatBytes(Math.round(value), locale) : formatMeasure(value, locale),
    });
  return (
    <li className="flex items-center gap-x-4 px-3 py-1.5 max-sm:flex-col max-sm:items-start">
      <div className="min-w-0 grow wrap-anywhere">
        <p title={key} className={name === null ? 'font-mono text-xs leading-5' : 'font-medium'}>
          <VisibleText text={name === null ? key : inLanguage(name, locale)} />
        </p>
        <p className="text-xs text-ink-2">
          {t.rich('where', {
            members: formatList(members.map(nameOf), locale),
            time: () => <Time at={at} />,
          })}
        </p>
      </div>
      <p className="tnum shrink-0">
        <span className="text-ink-2">{format(before)} →</span>{' '}
        <span className="font-medium">{format(after)}</span>
      </p>
      <Sparkline points={points} splitAt={splitAt} />
    </li>
  );
}

export function MetricRows(props: { readonly changes: readonly MetricChange[]; readonly splitAt: number }) {
  const t = useTranslations('metrics.changed');
  return (
    <ul aria-label={t('metrics')} className="divide-y divide-line">
      {props.changes.map((change) => (
        <MetricRow key={change.key} change={change} splitAt={props.splitAt} />
      ))}
    </ul>
  );
}
