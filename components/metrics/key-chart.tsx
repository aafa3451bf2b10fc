'use client';

import { X } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { Skeleton } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { useErrorText } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import { useKeyMetrics } from '@/lib/queries/metrics';
import { useRefreshChoice } from '@/lib/queries/refresh';
import type { MemberLines } from './chart-data';
import { ChartPanel } from './chart-panel';
import type { ChartView } from './chart-view';
import type { ChartedKey } from './charted-keys';

/** The chart of any mntr key. It says what type the key has, and when its history begins. */
export function KeyChart({ view, charted }: { readonly view: ChartView; readonly charted: ChartedKey }) {
  const t = useTranslations('metrics.keys');
  const { cluster, state, styles } = view;
  const { name } = charted;
  const { data, error } = useKeyMetrics(cluster, { ...state, refresh: useRefreshChoice() }, name);
  const errorText = useErrorText(error);
  const key = data?.key;
  const mode = key?.kind === 'gauge' ? 'value' : charted.mode;
  const members = styles.map((style): MemberLines => {
    const member = key?.members.find((one) => one.name === style.name);
    const values = (mode === 'rate' ? member?.rates : member?.values) ?? [];
    const unit = mode === 'rate' ? 'perSecond' : 'number';
    return { style, lines: [{ color: style.color, dash: style.dash, unit, values }] };
  });
  const hasValues = members.some(
    ({ style, lines }) => view.shown.includes(style.name) && lines[0]!.values.some((value) => value !== null),
  );
  const whyEmpty = () => {
    if (error !== null) return errorText.title;
    if (key === undefined) return <Skeleton className="h-28 w-full" />;
    if (key.since === null) return t('notReported');
    return hasValues ? undefined : t(mode === 'rate' && key.times.length === 1 ? 'needsTwo' : 'noValues');
  };
  const since = key?.since ?? null;
  const setMode = (next: ChartedKey['mode']) =>
    state.setKeys(state.keys.map((one) => (one.name === name ? { name, mode: next } : one)));
  const remove = () => state.setKeys(state.keys.filter((one) => one.name !== name));
  return (
    <ChartPanel
      id={name}
      title={name}
      note={key === undefined ? '' : t(key.kind === 'gauge' ? 'notes.gauge' : `notes.${key.kind}.${mode}`)}
      source={key === undefined || since === null ? '' : t(key.isStored === true ? 'stored' : 'notStored')}
      view={view}
      times={key?.times ?? []}
      members={members}
      empty={whyEmpty()}
      actions={<IconButton icon={X} label={t('remove')} onClick={remove} />}
      controls={
        <div className="flex h-7 min-w-0 items-center gap-2">
          {key !== undefined && key.kind !== 'gauge' && (
            <Segmented
              label={t('mode')}
              value={mode}
              onChange={setMode}
              className="shrink-0"
              options={(['value', 'rate'] as const).map((value) => ({ value, label: t(`modes.${value}`) }))}
            />
          )}
          {since !== null && (
            <span className="text-xs leading-3.5 text-ink-3" title={t('history')}>
              {t.rich('since', { time: () => <Time at={since} /> })}
            </span>
          )}
        </div>
      }
    />
  );
}
