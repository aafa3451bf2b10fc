'use client';

import { parseAsString, useQueryState } from 'nuqs';
import { useTranslations } from 'use-intl';
import { Panel } from '@/components/ui/panel';
import { sortFromText, sortToText } from '@/components/ui/sort';
import { Table } from '@/components/ui/table';
import { isSharedAddress } from '@/lib/api/blind-spots';
import type { OverviewResponse } from '@/lib/api/overview';
import { useMemberColumns, type MemberColumn } from './member-columns';
import { EnsemblePicture } from './picture/ensemble-picture';
import { SharedAddressPanel } from './shared-address-panel';

export interface MemberSummaryProps {
  readonly cluster: string;
  readonly overview: OverviewResponse;
}

/** The Overview's card of the members: their diagram and a slim table. The sort order is stored in the URL. */
export function MemberSummary({ cluster, overview }: MemberSummaryProps) {
  const t = useTranslations('overview.members');
  const { member, role, lag, read, write, connections, uptime, version } = useMemberColumns(
    cluster,
    overview,
  );
  const [sort, setSort] = useQueryState('sort', parseAsString);
  if (overview.members.every(isSharedAddress))
    return overview.members.map((one) => (
      <SharedAddressPanel key={one.name} cluster={cluster} member={one} />
    ));
  const columns: MemberColumn[] = [
    member,
    role,
    ...(overview.members.length > 1 ? [lag] : []),
    read,
    write,
    connections,
    uptime,
    version,
  ];
  return (
    <Panel flush>
      <div className="flex max-lg:flex-col">
        <EnsemblePicture cluster={cluster} overview={overview} />
        <Table
          className="min-w-0 grow lg:*:h-full"
          label={t('title')}
          columns={columns}
          rows={overview.members}
          rowKey={({ name }) => name}
          sort={sortFromText(sort)}
          onSort={(next) => void setSort(sortToText(next))}
        />
      </div>
    </Panel>
  );
}
