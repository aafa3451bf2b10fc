'use client';

import { Download, EyeOff } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Panel } from '@/components/ui/panel';
import { ReadablePath } from '@/components/ui/readable-path';
import { saveText } from '@/components/ui/save-text';
import { sortRows } from '@/components/ui/sort';
import { Table, type Column } from '@/components/ui/table';
import { Bytes, Num, Unknown } from '@/components/ui/values';
import type { UsageMeasure, UsageResult, UsageSubtree } from '@/lib/api/usage';
import { joinPath } from '@/lib/protocol/path';
import { ShareBar, WriteTime } from './cells';
import { DrillLink, PathLinks } from './path-links';
import { growthClass } from './totals';
import { usageCsv } from './usage-csv';
import { largestFirst, seriesColor, type UsageNode } from './usage-tree';
import { useFigures } from './use-figures';
import { measures, type UsageUrlState } from './use-usage-url-state';

const firstRows = 12;
const moreRows = 100;

export interface ChildrenTableProps {
  readonly cluster: string;
  readonly url: UsageUrlState;
  readonly root: UsageNode;
  readonly result: UsageResult;
  readonly snapshotAt: number | null;
}

export function ChildrenTable(props: ChildrenTableProps) {
  const { cluster, url, root, result } = props;
  const { children, rest, total } = result;
  const t = useTranslations('usage.table');
  const { locale } = useDisplay();
  const { size } = useFigures();
  const [count, setCount] = useState(firstRows);
  const columns = useColumns(props);
  const sortKey =
    columns.find(({ key }) => key === url.sort.column)?.sortKey ?? ((row: UsageSubtree) => row[url.by]);
  const rows = sortRows(children, sortKey, url.sort.descending, locale).slice(0, count);
  const file = `usage-${cluster}${result.isComplete ? '' : '-partial'}.csv`;
  return (
    <Panel
      flush
      title={t('title')}
      note={t('count', { shown: rows.length, total: total.children })}
      actions={
        <Button
          tone="quiet"
          icon={Download}
          onClick={() => saveText(file, 'text/csv', usageCsv(root.path, result))}
        >
          {t('csv')}
        </Button>
      }
    >
      <Table
        label={t('title')}
        {...{ columns, rows }}
        rowKey={({ name }) => name}
        sort={url.sort}
        onSort={url.setSort}
      />
      {(rest !== null || rows.length < children.length) && (
        <div className="flex flex-wrap items-center gap-x-3 gap-y-1 border-t border-line px-3 py-1.5">
          {rows.length < children.length && (
            <Button onClick={() => setCount(count + moreRows)}>{t('more')}</Button>
          )}
          {rest !== null && (
            <p className="tnum text-xs text-ink-2">{t('rest', { count: rest.children, size: size(rest) })}</p>
          )}
        </div>
      )}
    </Panel>
  );
}

function useColumns({ cluster, url, root, result, snapshotAt }: ChildrenTableProps): Column<UsageSubtree>[] {
  const t = useTranslations('usage');
  const { share } = useFigures();
  const { by } = url;
  const ranks = useMemo(
    () => new Map(largestFirst(root.known, by).map(({ name }, rank) => [name, rank])),
    [root, by],
  );
  const growth = useGrowthColumns(result, by);
  return [
    {
      key: 'name',
      head: t('table.name'),
      className: 'max-w-0 min-w-40',
      sortKey: ({ name }) => name,
      cell: ({ name, children, unreadable }) => (
        <span className="flex min-w-0 items-center gap-2">
          <DrillLink
            url={url}
            path={joinPath(root.path, name)}
            className={children > 0 ? 'link min-w-0 py-1' : 'min-w-0 py-1'}
          >
            <ReadablePath path={name} truncate />
          </DrillLink>
          {unreadable > 0 && (
            <Badge tone="warn" icon={EyeOff} title={t('unreadable', { count: unreadable })}>
              {t('table.unreadable')}
            </Badge>
          )}
        </span>
      ),
    },
    {
      key: 'share',
      head: t('table.share'),
      className: 'w-1/6 min-w-28',
      cell: (row) => (
        <span className="flex items-center gap-2">
          <ShareBar
            share={row[by] / (root[by] || 1)}
            color={seriesColor(ranks.get(row.name) ?? 0)}
            className="grow max-sm:w-10"
          />
          <span className="tnum text-right text-xs text-ink-2 sm:w-10">{share(row[by], root[by])}</span>
        </span>
      ),
    },
    ...measures.map((key): Column<UsageSubtree> => ({
      key,
      head: t(`measures.${key}`),
      numeric: true,
      className: key === by ? 'w-24 font-medium' : 'w-24 text-ink-2',
      phone: key === 'ephemerals' && by !== key ? 'hidden' : undefined,
      sortKey: (row) => row[key],
      cell: (row) => (key === 'bytes' ? <Bytes value={row.bytes} /> : <Num value={row[key]} />),
    })),
    ...growth,
    {
      key: 'modified',
      head: t('table.modified'),
      numeric: true,
      phone: 'hidden',
      className: 'w-28 text-xs text-ink-2 sm:!pl-5',
      sortKey: ({ modifiedAt }) => modifiedAt || null,
      cell: ({ modifiedAt }) => <WriteTime at={modifiedAt} snapshotAt={snapshotAt} />,
    },
    {
      key: 'links',
      head: <span className="sr-only">{t('table.links')}</span>,
      phone: 'aside',
      className: 'w-24 sm:!py-0 sm:*:justify-end',
      cell: ({ name, children }) => (
        <PathLinks cluster={cluster} path={joinPath(root.path, name)} hasChildren={children > 0} />
      ),
    },
  ];
}

function useGrowthColumns(result: UsageResult, by: UsageMeasure): Column<UsageSubtree>[] {
  const t = useTranslations('usage');
  const { change, span } = useFigures();
  return (['day', 'week'] as const).flatMap((key): Column<UsageSubtree>[] => {
    const since = result.growthSince[key];
    if (since === null) return [];
    const length = span(result.at - since);
    const sortKey = (row: UsageSubtree) => row.growth[key]?.[by] ?? null;
    const cell = (row: UsageSubtree) => {
      const grown = sortKey(row);
      if (grown === null)
        return (
          <span className="max-sm:hidden">
            <Unknown />
          </span>
        );
      return (
        <span className={cx(growthClass(grown), 'max-sm:text-xs', grown === 0 && 'max-sm:hidden')}>
          <span className="max-sm:hidden">{change(by, grown)}</span>
          <span className="sm:hidden">
            {t.rich('growth.within', { span: length, change: () => change(by, grown) })}
          </span>
        </span>
      );
    };
    const head = t('table.growth', { span: length });
    return [
      {
        key,
        head,
        numeric: true,
        sortKey,
        cell,
        className: 'w-32',
        phone: key === 'week' && result.growthSince.day !== null ? 'hidden' : 'aside',
      },
    ];
  });
}
