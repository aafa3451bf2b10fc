'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { Swatch } from '@/components/ui/member-name';
import { useMemberNames } from '@/components/ui/member-names';
import { useNow } from '@/components/ui/now';
import { useStore } from '@/components/ui/use-store';
import { formatList, formatTime } from '@/lib/base/format';
import { bandKey, lineKey, pointIndex, probeKey } from './chart-data';
import type { Drawing } from './chart-overlay';
import type { CursorStore } from './chart-view';
import { valueText } from './value-axis';

/** The values under the crosshair, in the unit of the axis. It is on the side that has more room. */
export function PlotTooltip({
  range,
  rows,
  lines,
  axis,
  stalls,
  cursor,
}: Drawing & { readonly cursor: CursorStore }) {
  const t = useTranslations('metrics');
  const { locale, zone } = useDisplay();
  const { nameOf } = useMemberNames();
  const now = useNow();
  const at = useStore(cursor);
  const times = rows.map((row) => row.t);
  const row = at === null ? undefined : rows[pointIndex(times, at) ?? -1];
  if (at === null || row === undefined) return null;
  const share = (at - range.from) / (range.to - range.from);
  const stall = stalls.find(({ from, to }) => at >= from && at <= to);
  const text = (value: unknown) => valueText(typeof value === 'number' ? value : null, axis, locale);
  return (
    <div className={share < 0.5 ? 'flex' : 'flex flex-row-reverse'}>
      {/* It shrinks, so that the tooltip stays inside a narrow chart. */}
      <div style={{ width: `calc(${Math.min(share, 1 - share) * 100}% + 10px)` }} />
      <div
        role="status"
        className="tnum z-10 max-w-64 shrink-0 rounded-base bg-surface px-2 py-1.5 text-xs shadow-lift"
      >
        <p className="text-ink-2">{formatTime(row.t, now, zone)}</p>
        {lines.map((line, index) => {
          const band = row[bandKey(index)];
          const edges = Array.isArray(band) && stall === undefined ? band.map(text) : [];
          return (
            <p key={index} className="flex gap-1.5 pt-0.5 whitespace-nowrap">
              <Swatch {...line} />
              <span className="grow truncate pr-2">{line.label}</span>{' '}
              {edges[0] !== edges[1] && (
                <span className="text-ink-3 max-sm:hidden">{edges.join(' – ')} </span>
              )}
              {probeKey(index) in row && <span className="text-ink-3">{t('probeMark')} </span>}
              <span className="font-semibold">{text(row[lineKey(index)])}</span>
            </p>
          );
        })}
        {stall && (
          <p className={stall.outage === 'noneAnswers' ? 'pt-0.5 text-ink-2' : 'pt-0.5 text-danger-text'}>
            {t(`stall.${stall.outage ?? 'of'}`, { members: formatList(stall.members.map(nameOf), locale) })}
          </p>
        )}
      </div>
    </div>
  );
}
