'use client';

import { parseAsString, useQueryState } from 'nuqs';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { sortFromText, sortToText } from '@/components/ui/sort';
import { TermIcon } from '@/components/terms/term';
import { Table, type Column } from '@/components/ui/table';
import { Bytes, Num, Since, Unknown } from '@/components/ui/values';
import type { MemberView } from '@/lib/api/overview';
import { pagePaths } from '@/lib/queries/paths';
import { Latency, useLatencyTrend } from './latency';
import { MemberActions } from './member-actions';
import { MemberRoleCell } from './member-role-cell';
import { epochIn, newestZxid } from './verdict';
import { ZxidLag } from './zxid-lag';

export interface MemberTableProps {
  readonly cluster: string;
  readonly members: readonly MemberView[];
}

/** One row per member. The sort order is stored in the URL. */
export function MemberTable({ cluster, members }: MemberTableProps) {
  const t = useTranslations('overview.members');
  const columns = useColumns(cluster, members);
  const [sort, setSort] = useQueryState('sort', parseAsString);
  const up = members.filter((member) => member.up).length;
  const isKnown = members.every((member) => member.up || member.role === 'down');
  return (
    <Panel
      flush
      title={t('title')}
      note={isKnown && t('count', { up: String(up), count: String(members.length) })}
    >
      <Table
        label={t('title')}
        columns={columns}
        rows={members}
        rowKey={(member) => member.name}
        sort={sortFromText(sort)}
        onSort={(next) => void setSort(sortToText(next))}
      />
    </Panel>
  );
}

type Translate = ReturnType<typeof useTranslations<'overview.members'>>;
type MemberColumn = Column<MemberView>;

/** For cells with two short lines instead of two columns, so that the table fits in 1280 pixels. */
const twoLines = '!py-1.5';

function useColumns(cluster: string, members: readonly MemberView[]): readonly MemberColumn[] {
  const t = useTranslations('overview.members');
  const trend = useLatencyTrend(cluster);
  return useMemo(() => {
    const newest = newestZxid(members.map(({ zxid }) => zxid));
    return [
      ...identityColumns(t, cluster, members),
      {
        key: 'epoch',
        head: <span title={t('epochHint')}>{t('epoch')}</span>,
        numeric: true,
        sortKey: ({ zxid }) => epochIn(zxid, newest),
        cell: ({ zxid }) => epochIn(zxid, newest) ?? <Unknown />,
      },
      {
        key: 'zxid',
        head: t('zxid'),
        sortKey: (member) => (member.zxid === null ? null : BigInt(member.zxid)),
        className: twoLines,
        cell: (member) => <ZxidLag member={member} newest={newest} />,
      },
      {
        key: 'latency',
        head: t('latency'),
        numeric: true,
        sortKey: (member) => member.latencyMs?.avg ?? null,
        cell: (member) => <Latency latency={member.latencyMs} trend={trend.get(member.name)} />,
      },
      ...countColumns(t),
      versionColumn(t),
      {
        key: 'actions',
        head: <span className="sr-only">{t('actions', { member: '' })}</span>,
        cell: (member) => <MemberActions cluster={cluster} member={member.name} />,
      },
    ];
  }, [cluster, members, t, trend]);
}

function identityColumns(t: Translate, cluster: string, members: readonly MemberView[]): MemberColumn[] {
  const id: MemberColumn = {
    key: 'id',
    head: <span title={t('idHint')}>{t('id')}</span>,
    numeric: true,
    sortKey: (member) => (member.serverId === null ? null : Number(member.serverId)),
    cell: (member) => member.serverId ?? <Unknown />,
  };
  return [
    {
      key: 'member',
      head: t('member'),
      sortKey: (member) => member.name,
      className: 'sticky left-0 bg-surface group-hover:bg-hover',
      cell: (member) => (
        <Link
          href={pagePaths.metrics(cluster, { member: member.name })}
          className="link font-mono text-xs whitespace-nowrap"
        >
          {member.name}
        </Link>
      ),
    },
    // Hide the column if no member's ID is known.
    ...(members.some(({ serverId }) => serverId !== null) ? [id] : []),
    {
      key: 'role',
      head: t('role'),
      aside: <TermIcon id="role" word={t('role')} />,
      sortKey: (member) => member.role,
      className: twoLines,
      cell: (member) => (
        <>
          <MemberRoleCell member={member} />
          <span className="block text-xs leading-3.5 whitespace-nowrap text-ink-3">
            {member.role !== 'down' && `${member.up ? t('up') : t('unreached')} `}
            <Since at={member.since} />
          </span>
        </>
      ),
    },
  ];
}

function countColumns(t: Translate): MemberColumn[] {
  return [
    ...(['connections', 'outstanding', 'znodes', 'watches'] as const).map((key) => ({
      key,
      head: t(key),
      numeric: true,
      sortKey: (member: MemberView) => member[key],
      cell: (member: MemberView) => <Num value={member[key]} />,
    })),
    {
      key: 'data',
      head: t('data'),
      numeric: true,
      sortKey: (member) => member.dataBytes,
      cell: (member) => (member.dataBytes === null ? <Unknown /> : <Bytes value={member.dataBytes} />),
    },
  ];
}

function versionColumn(t: Translate): MemberColumn {
  return {
    key: 'version',
    head: t('version'),
    sortKey: (member) => member.version,
    className: cx(twoLines, 'text-xs whitespace-nowrap'),
    cell: ({ version, product, productName, source, fault }) => (
      <>
        <span className="block leading-3.5" title={product === null ? undefined : t(`product.${product}`)}>
          {product === null && productName !== null && `${productName} `}
          {version ?? <Unknown />}
        </span>
        <span className="block leading-3.5 text-ink-3" title={fault ?? undefined}>
          {source !== 'none' && `${t('source')} `}
          {t(`sources.${source}`)}
        </span>
      </>
    ),
  };
}
