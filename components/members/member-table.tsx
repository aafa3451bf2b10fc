'use client';

import { parseAsString, useQueryState } from 'nuqs';
import { useTranslations } from 'use-intl';
import { latencySlots, shownLatency } from '@/components/ui/current-latency';
import { useDisplay } from '@/components/ui/display';
import { useMemberNames } from '@/components/ui/member-names';
import { Panel } from '@/components/ui/panel';
import { sortFromText, sortToText } from '@/components/ui/sort';
import { Table } from '@/components/ui/table';
import { Unknown } from '@/components/ui/values';
import type { PaceView } from '@/lib/api/members';
import type { MemberView, OverviewResponse } from '@/lib/api/overview';
import { formatMeasure } from '@/lib/base/format';
import { LatencyTrend, useLatencyHistory } from './latency';
import { MemberActions } from './member-actions';
import { useMemberColumns, type MemberColumn } from './member-columns';

export interface MemberTableProps {
  readonly cluster: string;
  readonly overview: OverviewResponse;
  /** Undefined until the members have been read, and for a user who may not read them. */
  readonly pace: PaceView | undefined;
}

/** One row per member. The sort order is stored in the URL. */
export function MemberTable({ cluster, overview, pace }: MemberTableProps) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('overview.members');
  const paceText = useTranslations('members.pace');
  const latencyText = useTranslations('currentLatency');
  const { locale } = useDisplay();
  const shared = useMemberColumns(cluster, overview);
  const history = useLatencyHistory(cluster);
  const [sort, setSort] = useQueryState('sort', parseAsString);
  const { members } = overview;
  const fsyncOf = ({ name, up }: MemberView) =>
    (up ? pace?.rows.find(({ member }) => member === name)?.fsyncAvg : null) ?? null;
  const id: MemberColumn = {
    key: 'id',
    head: t('id'),
    hint: t('idHint'),
    phone: 'hidden',
    className: 'tnum text-ink-2',
    sortKey: ({ serverId }) => (serverId === null ? null : Number(serverId)),
    cell: ({ serverId }) => serverId ?? <Unknown />,
  };
  const areIdsNamed = members.every(({ name, serverId }) => nameOf(name) === `zk${serverId}`);
  const columns: MemberColumn[] = [
    shared.member,
    ...(members.length > 1 && !areIdsNamed ? [id] : []),
    shared.role,
    ...(members.length > 1 ? [shared.lag] : []),
    ...latencySlots.map((slot): MemberColumn => ({
      ...shared[slot],
      cell: (member) => (
        <span className="inline-flex items-center gap-1.5 align-middle">
          {shared[slot].cell(member)}
          <span className="flex w-9 max-xl:hidden">
            <LatencyTrend
              history={history}
              member={member.name}
              kind={shownLatency(member.latency, slot).kind}
            />
          </span>
        </span>
      ),
    })),
    {
      key: 'fsync',
      head: paceText('fsyncColumn'),
      hint: paceText('fsyncHint'),
      numeric: true,
      phone: 'hidden',
      sortKey: fsyncOf,
      cell: (member) =>
        fsyncOf(member) === null ? (
          <Unknown />
        ) : (
          latencyText('millis', { value: formatMeasure(fsyncOf(member)!, locale) })
        ),
    },
    shared.connections,
    shared.uptime,
    shared.version,
    {
      key: 'actions',
      head: <span className="sr-only">{t('actionsColumn')}</span>,
      phone: 'aside',
      className: 'w-10 !py-0',
      cell: ({ name }) => <MemberActions cluster={cluster} member={name} />,
    },
  ];
  return (
    <Panel flush>
      <Table
        label={t('title')}
        columns={columns}
        rows={members}
        rowKey={({ name }) => name}
        sort={sortFromText(sort)}
        onSort={(next) => void setSort(sortToText(next))}
      />
    </Panel>
  );
}
