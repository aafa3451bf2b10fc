'use client';

import { X } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { Skeleton } from '@/components/ui/panel';
import { Segmented } from '@/components/ui/segmented';
import { useErrorText } from '@/components/ui/states';
import { formatTime } from '@/lib/base/format';
import { useKeyMetrics, usePresentKey } from '@/lib/queries/metrics';
import { figureOf, hasValue } from './chart-data';
import { ChartPanel } from './chart-panel';
import type { ChartView } from './chart-view';
import type { ChartedKey } from './charted-keys';
import { keyValues, presentKeyFigure } from './key-figure';

/** The chart of any mntr key. It says what type the key has, and when its history begins. */
export function KeyChart({ view, charted }: { readonly view: ChartView; readonly charted: ChartedKey }) {
  const t = useTranslations('metrics.keys');
  const { cluster, state, shown } = view;
  const { zone } = useDisplay();
  const { nameOf, styleOf } = useMemberNames();
  const { name } = charted;
  const { data, error } = useKeyMetrics(cluster, state, name);
  const present = usePresentKey(cluster, name);
  const errorText = useErrorText(error);
  const key = data?.key;
  const mode = key?.kind === 'gauge' ? 'value' : charted.mode;
  const lines = shown.map((address) => ({
    ...styleOf(address),
    label: nameOf(address),
    values: keyValues(key, address, mode),
  }));
  const hasValues = lines.some(({ values }) => hasValue(values));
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
      notes={[
        key !== undefined && t(key.kind === 'gauge' ? 'notes.gauge' : `notes.${key.kind}.${mode}`),
        since !== null && t(key?.isStored === true ? 'stored' : 'notStored'),
        since !== null && t('since', { time: formatTime(since, view.range.to, zone) }),
      ]}
      view={view}
      times={key?.times ?? []}
      lines={lines}
      unit={mode === 'rate' ? 'perSecond' : 'number'}
      figure={
        view.held === null
          ? presentKeyFigure(present, shown, mode)
          : figureOf(key?.times ?? [], lines, view.held)
      }
      empty={whyEmpty()}
      actions={<IconButton icon={X} label={t('remove')} onClick={remove} />}
      controls={
        key !== undefined &&
        key.kind !== 'gauge' && (
          <Segmented
            label={t('mode')}
            value={mode}
            onChange={setMode}
            options={(['value', 'rate'] as const).map((value) => ({ value, label: t(`modes.${value}`) }))}
          />
        )
      }
    />
  );
}
