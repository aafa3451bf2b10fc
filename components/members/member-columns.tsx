'use client';

import { useTranslations } from 'use-intl';
import { lacksWriteProbe, UnknownWrites } from '@/components/account/write-probe-advice';
import { TermIcon } from '@/components/terms/term';
import { shownLatency, type LatencySlot } from '@/components/ui/current-latency';
import { LatencyValue, unmeasuredReason } from '@/components/ui/latency-value';
import { Link } from '@/components/ui/link';
import { MemberAddress, MemberName } from '@/components/ui/member-name';
import { useMemberNames } from '@/components/ui/member-names';
import type { Column } from '@/components/ui/table';
import { Since, Unknown } from '@/components/ui/values';
import { isSharedAddress } from '@/lib/api/blind-spots';
import { membersUpOf } from '@/lib/api/members-up';
import type { MemberView, OverviewResponse } from '@/lib/api/overview';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { Connections } from './connections';
import { referenceZxid } from './lag';
import { MemberLag } from './member-lag';
import { memberStateOf } from './member-state';
import { MemberStateBadge } from './member-state-badge';
import { Uptime } from './uptime';

export type MemberColumn = Column<MemberView>;

/** Returns the columns that the Overview and the Members page share. */
export function useMemberColumns(cluster: string, overview: OverviewResponse) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('overview.members');
  const newest = referenceZxid(overview);
  const latencyText = useTranslations('currentLatency');
  const view = useCluster(cluster);
  const latency = (slot: LatencySlot): MemberColumn => ({
    // Existing links sort by `latency`.
    key: slot === 'write' ? 'latency' : slot,
    head: latencyText(`columns.${slot}`),
    phoneHead: latencyText(`kinds.${slot}`),
    className: 'sm:!py-0',
    numeric: true,
    sortKey: (member) => shownLatency(member.latency, slot).figure?.ms ?? null,
    cell(member) {
      const shown = shownLatency(member.latency, slot);
      if (shown.lacksWrites && lacksWriteProbe(view)) return <UnknownWrites isShort cluster={view} />;
      return <LatencyValue {...shown} reason={unmeasuredReason(view?.probes, [member])} />;
    },
  });
  return {
    member: {
      key: 'member',
      head: t('member'),
      className: 'sm:min-w-44 sm:!py-0',
      sortKey: ({ name }) => nameOf(name),
      cell: ({ name }) => <NameCell cluster={cluster} name={name} />,
    },
    role: {
      key: 'role',
      head: t('role'),
      aside: <TermIcon id="role" word={t('role')} />,
      phone: 'aside',
      sortKey: ({ role }) => role,
      cell: (member) => <MemberStateBadge state={memberStateOf(member, overview)} />,
    },
    lag: {
      key: 'zxid',
      head: t('lag'),
      className: 'sm:min-w-16',
      sortKey: ({ zxid }) => (zxid === null ? null : BigInt(zxid)),
      cell: (member) =>
        member.role === 'down' ? (
          <span className="text-ink-2">
            {t.rich('silentFor', { time: () => <Since at={member.since} /> })}
          </span>
        ) : (
          <MemberLag member={member} newest={newest} />
        ),
    },
    read: latency('read'),
    write: latency('write'),
    connections: {
      key: 'connections',
      head: t('connections'),
      hint: t('connectionsColumnHint'),
      numeric: true,
      phone: 'hidden',
      sortKey: ({ connections }) => connections,
      cell: (member) => (isSharedAddress(member) ? <Unknown /> : <Connections member={member} />),
    },
    uptime: {
      key: 'uptime',
      head: t('uptime'),
      hint: t('uptimeHint'),
      numeric: true,
      phone: 'hidden',
      sortKey: ({ uptimeMs }) => uptimeMs,
      cell: (member) => (isSharedAddress(member) ? <Unknown /> : <Uptime member={member} />),
    },
    version: {
      key: 'version',
      head: <span className="pl-4">{t('version')}</span>,
      phone: 'hidden',
      sortKey: ({ version }) => version,
      cell: ({ version, product, productName }) => (
        <span className="block pl-4 text-xs whitespace-nowrap text-ink-2">
          {product === null && productName !== null && `${productName} `}
          {version ?? <Unknown />}
        </span>
      ),
    },
  } satisfies Record<string, MemberColumn>;
}

function NameCell({ cluster, name }: { readonly cluster: string; readonly name: string }) {
  return (
    <span className="grid grid-cols-[auto_minmax(0,max-content)] justify-start items-center gap-x-2">
      <Link
        href={pagePaths.member(cluster, name)}
        className="link flex min-h-6 items-center font-medium max-sm:min-w-0"
      >
        <MemberName address={name} />
      </Link>{' '}
      {/* A long address gets only the width that the other columns leave. */}
      <MemberAddress address={name} />
    </span>
  );
}

/** Returns how many members are up, or undefined while that is unknown for some. */
export function useUpCount(
  overview: Pick<OverviewResponse, 'members' | 'quorum'> | undefined,
): string | undefined {
  const t = useTranslations('overview.members');
  if (overview === undefined) return undefined;
  const { members, quorum } = overview;
  if (members.length < 2 || !members.every(({ up, role }) => up || role === 'down')) return undefined;
  if (members.every(isSharedAddress)) return undefined;
  const { up, count, isLowerBound } = membersUpOf(members, quorum);
  return t(isLowerBound ? 'countAtLeast' : 'count', { up: String(up), count: String(count) });
}
