'use client';

import { Cable, TriangleAlert, Undo2, UserRound } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { CopyRoute } from '@/components/ui/copy-route';
import { VirtualTable, type WideColumn } from '@/components/ui/virtual-table';
import { Time } from '@/components/ui/time';
import { Unknown } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import type { ChangeKind, ChangeRow } from '@/lib/api/changes';
import type { ZnodeEventKind } from '@/lib/api/live';
import { useClusters } from '@/lib/queries/clusters';
import type { EventRow } from '@/lib/queries/live-feed';
import { Outcome } from './change-table';
import { eventIcons, useEventDetails, useGapText } from './event-text';
import type { ChangeItem } from './merge';
import { recordedAuthor, useRecordedDetails } from './recorded-text';

export interface ChangeGridProps {
  readonly cluster: string;
  readonly items: readonly ChangeItem[];
  readonly openId: number | null;
  readonly onChange: (id: number) => void;
  readonly onPath: (path: string) => void;
}

/** Lists changes, newest first. A journal row opens its details; a watch event opens the znode. */
export function ChangeGrid({ cluster, items, openId, onChange, onPath }: ChangeGridProps) {
  const t = useTranslations('changes');
  const newest = items[0]?.key ?? null;
  // Rows that exist when the list opens are not highlighted as new.
  const [first] = useState(newest);
  const columns: WideColumn<ChangeItem>[] = [
    {
      key: 'at',
      head: t('at'),
      width: 'clamp(64px, 11vw, 150px)',
      cell: ({ at }) => <Time at={at} className="text-xs" ageClassName="hidden text-ink-3 lg:inline" />,
    },
    {
      key: 'what',
      head: t('what'),
      width: 'clamp(92px, 13vw, 170px)',
      cell: (item) => <KindCell item={item} />,
    },
    {
      key: 'path',
      head: t('path'),
      width: 'minmax(190px, 1.3fr)',
      cell: (item) => <PathCell cluster={cluster} item={item} />,
    },
    { key: 'who', head: t('who'), width: 'minmax(168px, 0.7fr)', cell: (item) => <AuthorCell item={item} /> },
    { key: 'why', head: t('why'), width: 'minmax(150px, 0.9fr)', cell: (item) => <ReasonCell item={item} /> },
    { key: 'undo', head: t('undo'), width: '88px', cell: (item) => <Undo item={item} /> },
  ];
  return (
    <VirtualTable
      label={t('title')}
      columns={columns}
      rows={items}
      rowKey={({ key }) => key}
      sort={null}
      onSort={() => undefined}
      onOpen={(item) => {
        if (item.kind === 'made' && item.change.kind !== 'gap') onChange(item.change.id);
        else if (item.kind === 'seen') onPath(item.row.event.path);
      }}
      openKey={openId === null ? null : `made ${String(openId)}`}
      glowKey={newest === first ? null : newest}
      across={(item) => (isGap(item) ? <Gap item={item} /> : null)}
      minWidthPx={800}
      className="h-full"
    />
  );
}

const isGap = (item: ChangeItem): boolean =>
  item.kind === 'gap' || (item.kind === 'made' && item.change.kind === 'gap');

/** Marks missing changes, with the reason or the time range. */
function Gap({ item }: { readonly item: ChangeItem }) {
  const gapText = useGapText();
  const recordedDetails = useRecordedDetails();
  if (item.kind === 'seen') return null;
  const text = item.kind === 'gap' ? gapText(item.row) : recordedDetails(item.change);
  return (
    <span className="text-warn-text" title={text}>
      <TriangleAlert aria-hidden size={14} className="mr-1.5 inline align-[-2px]" />
      {text}
    </span>
  );
}

/** Maps each change kind to the watch event whose icon it uses. */
const eventKinds: Readonly<Record<ChangeKind, ZnodeEventKind>> = {
  create: 'created',
  createPath: 'created',
  set: 'dataChanged',
  quota: 'dataChanged',
  reconfig: 'dataChanged',
  command: 'dataChanged',
  restart: 'dataChanged',
  acl: 'aclChanged',
  aclTree: 'aclChanged',
  delete: 'deleted',
  deleteTree: 'deleted',
  copyTree: 'childrenChanged',
  moveTree: 'childrenChanged',
  import: 'childrenChanged',
  restore: 'childrenChanged',
  undoChanges: 'childrenChanged',
  bringOver: 'childrenChanged',
  gap: 'childrenChanged',
  change: 'dataChanged',
};

function KindCell({ item }: { readonly item: ChangeItem }) {
  const t = useTranslations('changes.seen');
  const history = useTranslations('journal');
  if (item.kind === 'gap') return null;
  const made = item.kind === 'made' ? item.change : null;
  const seen = item.kind === 'seen' ? item.row.event.kind : eventKinds[item.change.kind];
  const { icon: Icon, color } = eventIcons[seen];
  return (
    <span>
      <Icon aria-hidden size={13} className={cx('mr-1.5 inline align-[-2px]', color)} />
      {made === null ? t(seen) : history(`kinds.${made.kind}`)}
      {made !== null && made.undoes !== null && (
        <Undo2 aria-label={history('isUndo')} size={13} className="ml-1 inline align-[-2px] text-ink-3" />
      )}
      {made !== null && made.items !== null && (
        <span className="tnum text-xs text-ink-3"> {history('items', { count: made.items })}</span>
      )}
    </span>
  );
}

function PathCell({ cluster, item }: { readonly cluster: string; readonly item: ChangeItem }) {
  const clusters = useClusters().data?.clusters ?? [];
  if (item.kind === 'gap') return null;
  if (item.kind === 'made' && item.change.copy !== null) {
    return (
      <span className="[&_span]:!flex-nowrap [&_span]:whitespace-nowrap">
        <CopyRoute copy={item.change.copy} target={cluster} clusters={clusters} />
      </span>
    );
  }
  const path = item.kind === 'seen' ? item.row.event.path : item.change.path;
  return (
    <span className="font-mono text-xs" title={path}>
      <VisibleText text={path} />
    </span>
  );
}

/** The icon distinguishes console users from other clients, because they may have the same address. */
function Author({ isOwn, title, children }: { isOwn: boolean; title?: string; children: ReactNode }) {
  const t = useTranslations('changes');
  const Icon = isOwn ? UserRound : Cable;
  return (
    <span title={title} className={isOwn ? undefined : 'text-ink-2'}>
      <Icon
        aria-label={t(isOwn ? 'makers.console' : 'other')}
        size={13}
        className="mr-1.5 inline align-[-2px] text-ink-3"
      />
      {children}
    </span>
  );
}

function AuthorCell({ item }: { readonly item: ChangeItem }) {
  const t = useTranslations('changes');
  if (item.kind === 'gap') return null;
  if (item.kind === 'made') {
    const { name, address, recorded, client, session } = item.change;
    const isOwn = !recorded;
    const who = isOwn ? (name ?? address) : recordedAuthor(item.change);
    const title = isOwn ? address : [client, session].filter((one) => typeof one === 'string').join(' · ');
    return (
      <Author isOwn={isOwn} title={title ?? undefined}>
        {who ?? <Unknown />}
      </Author>
    );
  }
  // The creator of an ephemeral znode is its owner. For other events, members do not report the client.
  const { kind, stat } = item.row.event;
  const owner =
    kind === 'created' && stat !== null && stat.ephemeralOwner !== '0x0' ? stat.ephemeralOwner : null;
  return (
    <Author isOwn={false} title={owner === null ? t('otherHint') : undefined}>
      {owner === null ? t('other') : t('session', { id: owner })}
    </Author>
  );
}

function ReasonCell({ item }: { readonly item: ChangeItem }) {
  const recordedDetails = useRecordedDetails();
  if (item.kind === 'gap') return null;
  if (item.kind === 'seen') return <Details row={item.row} />;
  const { reason, recorded } = item.change;
  if (recorded) {
    const details = recordedDetails(item.change);
    return (
      <span className="tnum text-xs text-ink-2" title={details}>
        {details}
      </span>
    );
  }
  return reason === null ? <Unknown /> : <span title={reason}>{reason}</span>;
}

function Details({ row }: { readonly row: EventRow }) {
  const details = useEventDetails(row);
  const { zxid } = row.event;
  const text = zxid === null ? details : `${details}${details === '' ? '' : ' · '}zxid ${zxid}`;
  return (
    <span className="tnum text-xs text-ink-2" title={text}>
      {text}
    </span>
  );
}

function Undo({ item }: { readonly item: ChangeItem }) {
  const t = useTranslations('changes');
  const blocks = useTranslations('journal.undo.blocks');
  if (item.kind === 'gap') return null;
  const ended = item.kind === 'made' && item.change.recorded?.sessionEnded === true;
  if (item.kind === 'seen' || ended) {
    return (
      <span className="text-ink-3" title={ended ? blocks('ephemeral') : t('undoHint')}>
        –
      </span>
    );
  }
  return mayUndo(item.change) ? (
    <span className="font-medium text-accent-text">{t('undoIt')}</span>
  ) : (
    <Outcome row={item.change} />
  );
}

/** Whether the details may offer an undo; they also check the znode. A bulk change is undone through its job. */
function mayUndo({ kind, outcome, undoneBy, items, job }: ChangeRow): boolean {
  const hasDetails = items === null || job !== null;
  return (
    outcome === 'done' &&
    undoneBy === null &&
    hasDetails &&
    !['reconfig', 'command', 'restart'].includes(kind)
  );
}
