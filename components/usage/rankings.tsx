'use client';

import { TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { ClientName } from '@/components/clients/client-name';
import { Badge } from '@/components/ui/badge';
import { useDisplay } from '@/components/ui/display';
import { Segmented } from '@/components/ui/segmented';
import { ErrorNote } from '@/components/ui/states';
import { Bytes, Num } from '@/components/ui/values';
import type { UsageResult, UsageView } from '@/lib/api/usage';
import { dayMs } from '@/lib/base/duration';
import { formatAbsolute } from '@/lib/base/format';
import { useMostWritten } from '@/lib/queries/usage';
import { WriteTime } from './cells';
import { Ranking } from './ranking';
import { seriesColor } from './usage-tree';
import { useFigures } from './use-figures';
import { idleChoices, writeRanges, type UsageUrlState } from './use-usage-url-state';

const nearShare = 0.8;

export interface RankingsProps {
  readonly cluster: string;
  readonly url: UsageUrlState;
  readonly view: UsageView;
  readonly result: UsageResult;
}

export function Rankings(props: RankingsProps) {
  const { values, parents, isComplete } = props.result;
  return (
    <div className="grid items-start gap-3 lg:grid-cols-2">
      {(values.items.length > 0 || values.floor > 0) && <LargestValues {...props} />}
      {(parents.items.length > 0 || parents.floor > 0) && <WidestParents {...props} />}
      {isComplete && <IdleSubtrees {...props} />}
      <MostWritten {...props} />
    </div>
  );
}

/** Flags a reply that clients cannot receive, or soon cannot. */
function LimitBadge({ bytes, limit }: { readonly bytes: number; readonly limit: number }) {
  const t = useTranslations('usage.lists.limit');
  const { amount } = useFigures();
  if (bytes < limit * nearShare) return null;
  return (
    <Badge
      tone={bytes > limit ? 'danger' : 'warn'}
      icon={TriangleAlert}
      title={t('why', { limit: amount('bytes', limit) })}
    >
      {t(bytes > limit ? 'above' : 'near')}
    </Badge>
  );
}

function LargestValues({ cluster, url, view, result: { values } }: RankingsProps) {
  const t = useTranslations('usage.lists.values');
  const { amount } = useFigures();
  const floor = values.floor > 0 && t('floor', { bytes: amount('bytes', values.floor) });
  const rows = values.items.map(({ path, bytes, modifiedAt }) => ({
    path,
    hasChildren: false,
    weight: bytes,
    figure: <Bytes value={bytes} />,
    detail: (
      <>
        <span className="max-sm:hidden">
          {t.rich('written', { time: () => <WriteTime at={modifiedAt} snapshotAt={view.snapshotAt} /> })}
        </span>
        <LimitBadge bytes={bytes} limit={view.listBytesMax} />
      </>
    ),
  }));
  return (
    <Ranking
      {...{ cluster, url, rows }}
      title={t('title')}
      color={seriesColor(0)}
      empty={floor}
      omitted={floor}
    />
  );
}

function WidestParents({ cluster, url, view, result: { parents } }: RankingsProps) {
  const t = useTranslations('usage.lists.parents');
  const { amount } = useFigures();
  const floor = parents.floor > 0 && t('floor', { count: parents.floor });
  const rows = parents.items.map(({ path, children, listBytes, isListExact }) => ({
    path,
    hasChildren: true,
    weight: children,
    figure: <Num value={children} />,
    detail: (
      <>
        {t(isListExact ? 'list' : 'listAtLeast', { bytes: amount('bytes', listBytes) })}
        <LimitBadge bytes={listBytes} limit={view.listBytesMax} />
      </>
    ),
  }));
  return (
    <Ranking
      {...{ cluster, url, rows }}
      title={t('title')}
      color={seriesColor(3)}
      empty={floor}
      omitted={floor}
    />
  );
}

function IdleSubtrees({ cluster, url, view, result }: RankingsProps) {
  const t = useTranslations('usage.lists.idle');
  const { size } = useFigures();
  const end = view.snapshotAt ?? result.at;
  const rows = result.idle.map((one) => ({
    path: one.path,
    hasChildren: one.znodes > 1,
    weight: one.znodes,
    figure: <Num value={one.znodes} />,
    detail: t('detail', { size: size(one), days: Math.floor((end - one.since) / dayMs) }),
  }));
  const choice = (
    <Segmented
      label={t('span')}
      value={String(url.idle)}
      onChange={(days) => void url.set({ idle: idleChoices.find((one) => String(one) === days) ?? null })}
      options={idleChoices.map((days) => ({ value: String(days), label: t('days', { days }) }))}
    />
  );
  return (
    <Ranking
      {...{ cluster, url, rows }}
      title={t('title')}
      color={seriesColor(2)}
      actions={choice}
      empty={t('empty', { days: url.idle })}
      footnote={rows.length > 0 && t('caveat')}
    />
  );
}

function MostWritten({ cluster, url, view, result }: RankingsProps) {
  const t = useTranslations('usage.lists.writes');
  const { locale, zone } = useDisplay();
  const { data, error, refetch } = useMostWritten(cluster, { path: view.path, range: url.range }, result.at);
  if (error !== null) return <ErrorNote error={error} onRetry={() => void refetch()} />;
  if (data === undefined || data.from === null) return null;
  const { from } = data;
  const rows = data.paths.map(({ path, writes, creates, deletes, writers, hasMoreWriters }) => ({
    path,
    hasChildren: creates > 0,
    weight: writes + creates + deletes,
    figure: <Num value={writes + creates + deletes} />,
    detail: (
      <>
        {writes > 0 && <span>{t('writes', { writes })}</span>}
        {creates + deletes > 0 && <span>{t('children', { creates, deletes })}</span>}
        {writers.map((writer) => (
          <span key={writer.session} className="flex min-h-6 max-w-full items-center">
            <ClientName cluster={cluster} {...writer} />
          </span>
        ))}
        {hasMoreWriters && t('others')}
      </>
    ),
  }));
  const choice = (
    <Segmented
      label={t('span')}
      value={url.range}
      onChange={(range) => void url.set({ range })}
      options={writeRanges.map((value) => ({ value, label: t(value) }))}
    />
  );
  return (
    <Ranking
      {...{ cluster, url, rows }}
      title={t('title')}
      color={seriesColor(1)}
      actions={choice}
      empty={t('empty')}
      hint={t('since', { time: formatAbsolute(from, locale, zone) })}
      footnote={data.isIncomplete && t('gaps')}
    />
  );
}
