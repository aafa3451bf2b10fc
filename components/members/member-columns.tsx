'use client';

import { useTranslations } from 'use-intl';
import { TermIcon } from '@/components/terms/term';
import { shownLatency, type LatencySlot } from '@/components/ui/current-latency';
import { cx } from '@/components/ui/cx';
import { LatencyValue, unmeasuredReason } from '@/components/ui/latency-value';
import { Link } from '@/components/ui/link';
import type { Column } from '@/components/ui/table';
import { Since, Unknown } from '@/components/ui/values';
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
  const t = useTranslations('overview.members');
  const newest = referenceZxid(overview);
  const latencyText = useTranslations('currentLatency');
  const probes = useCluster(cluster)?.probes;
  const latency = (slot: LatencySlot): MemberColumn => ({
    // Existing links sort by `latency`.
    key: slot === 'write' ? 'latency' : slot,
    head: latencyText(`columns.${slot}`),
    numeric: true,
    sortKey: (member) => shownLatency(member.latency, slot).figure?.ms ?? null,
    cell: (member) => (
      <LatencyValue {...shownLatency(member.latency, slot)} reason={unmeasuredReason(probes, [member])} />
    ),
  });
  return {
    member: {
      key: 'member',
      head: t('member'),
      sortKey: ({ name }) => name,
      cell: ({ name }) => (
        <Link href={pagePaths.member(cluster, name)} className="link font-mono text-xs wrap-anywhere">
          {name}
        </Link>
      ),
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
      numeric: true,
      phone: 'hidden',
      sortKey: ({ connections }) => connections,
      cell: (member) => <Connections member={member} />,
    },
    uptime: {
      key: 'uptime',
      head: <span title={t('uptimeHint')}>{t('uptime')}</span>,
      numeric: true,
      phone: 'hidden',
      sortKey: ({ uptimeMs }) => uptimeMs,
      cell: (member) => <Uptime member={member} />,
    },
    version: {
      key: 'version',
      head: <span className="sm:pl-4">{t('version')}</span>,
      sortKey: ({ version }) => version,
      cell: ({ version, product, productName }) => (
        <span className={cx('block text-xs text-ink-2 sm:pl-4', version === null && 'max-sm:hidden')}>
          {product === null && productName !== null && `${productName} `}
          {version ?? <Unknown />}
        </span>
      ),
    },
  } satisfies Record<string, MemberColumn>;
}

/** Returns how many members are up, or undefined while that is unknown for some. */
export function useUpCount(
  overview: Pick<OverviewResponse, 'members' | 'quorum'> | undefined,
): string | undefined {
  const t = useTranslations('overview.members');
  if (overview === undefined) return undefined;
  const { members, quorum } = overview;
  if (members.length < 2 || !members.every(({ up, role }) => up || role === 'down')) return undefined;
  const { up, count, isLowerBound } = membersUpOf(members, quorum);
  return t(isLowerBound ? 'countAtLeast' : 'count', { up: String(up), count: String(count) });
}
