'use client';

import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { MemberAddress, MemberName } from '@/components/ui/member-name';
import { Panel } from '@/components/ui/panel';
import { Table, type Column } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { CopyId, Unknown } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { RecoveryMember, RecoveryResponse } from '@/lib/api/recovery';
import type { RestorableSpan } from '@/lib/api/recovery-span';
import { pagePaths } from '@/lib/queries/paths';
import { usePermissions } from '@/lib/queries/permissions';
import { isNewestUnknown, knownOf, memberSources } from './choice';
import { RecoveryMemberState } from './member-state';

export interface KnownPanelProps {
  readonly cluster: string;
  readonly view: RecoveryResponse;
  /** Undefined while they are unknown. */
  readonly spans: readonly RestorableSpan[] | undefined;
}

/** Who had which data and when, and what the recorder can restore. */
export function KnownPanel({ cluster, view, spans }: KnownPanelProps) {
  const t = useTranslations('recovery.known');
  const may = usePermissions(cluster);
  const columns = useColumns(view);
  return (
    <Panel flush title={t('title')}>
      <Table label={t('title')} columns={columns} rows={view.members} rowKey={({ name }) => name} />
      <div className="flex flex-col gap-1 border-t border-line px-3 py-2 text-ink-2">
        <p>{t(may.hasAll('read') ? 'lowerBound' : 'hidden')}</p>
        {spans?.length === 0 && <p>{t('noSpan')}</p>}
        {spans?.map(({ from, to, ending }) => (
          <p key={`${from.at} ${from.zxid}`}>
            {t.rich('span', {
              from: () => <Time at={from.at} />,
              to: () => <Time at={to.at} />,
              zxid: () => <span className="font-mono text-xs">{to.zxid}</span>,
              ending: ending ?? 'open',
            })}
          </p>
        ))}
        {may.has('backups') && (
          <Link href={pagePaths.backups(cluster)} className="link w-fit">
            {t(spans?.length ? 'download' : 'backups')}
          </Link>
        )}
      </div>
    </Panel>
  );
}

function useColumns(view: RecoveryResponse): Column<RecoveryMember>[] {
  const t = useTranslations('recovery.known');
  const common = useTranslations('common');
  const sources = memberSources(view);
  const zxidCell = (member: RecoveryMember) => {
    const zxid = knownOf(member)?.zxid ?? null;
    if (zxid === null) return <Unknown />;
    const own = sources.find((source) => source.member === member)!;
    const isNewest =
      !own.isAfterLoss &&
      !isNewestUnknown(view) &&
      sources.every((other) => BigInt(other.zxid ?? 0) <= BigInt(own.zxid ?? -1));
    return (
      <span className="inline-flex flex-wrap items-center gap-1.5">
        <CopyId id={zxid} what={common('zxid')} />
        {isNewest && view.outage !== null && sources.length > 1 && <Badge tone="accent">{t('newest')}</Badge>}
        {own.isBehind && <Badge tone="warn">{t(own.isAfterLoss ? 'lost' : 'behind')}</Badge>}
      </span>
    );
  };
  return [
    {
      key: 'name',
      head: t('member'),
      phone: 'title',
      cell: ({ name, address }) => (
        <span className="flex flex-wrap items-center gap-x-2">
          <MemberName address={name} className="font-medium" />{' '}
          {name === address && <MemberAddress address={name} />}
        </span>
      ),
    },
    {
      key: 'id',
      head: t('id'),
      cell: ({ serverId, isObserver }) =>
        serverId === null ? <Unknown /> : isObserver ? t('observer', { id: serverId }) : `server.${serverId}`,
    },
    { key: 'state', head: t('state'), cell: ({ state }) => <RecoveryMemberState state={state} /> },
    { key: 'zxid', head: t(view.outage === null ? 'zxid' : 'zxidBefore'), cell: zxidCell },
    {
      key: 'at',
      head: t('seen'),
      cell: (member) => (knownOf(member) === null ? <Unknown /> : <Time at={knownOf(member)!.at} />),
    },
    {
      key: 'folders',
      head: t('folders'),
      cell: ({ dataDir, dataLogDir }) =>
        dataDir === null ? (
          <Unknown />
        ) : (
          <span className="flex flex-col font-mono text-xs wrap-anywhere">
            {[...new Set([dataDir, dataLogDir ?? dataDir])].map((folder) => (
              <span key={folder}>
                <VisibleText text={folder} />
              </span>
            ))}
          </span>
        ),
    },
  ];
}
