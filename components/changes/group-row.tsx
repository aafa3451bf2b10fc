'use client';

import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useChangeAction } from '@/components/ui/change-kinds';
import { ChangeRow, type ChangeRowProps } from '@/components/ui/change-row';
import { ChangeAuthor, EventAuthor } from './change-author';
import { ChangeDetail, EventDetail } from './change-detail';
import { ChangeStatus, hasStatus } from './change-status';
import { isGap, type ChangeGroup } from './group-changes';
import type { ChangeItem } from './merge';
import { useClock } from './use-clock';

type Passed = 'hasMore' | 'expanded' | 'onToggle' | 'isNested' | 'onOpen' | 'href';

export interface GroupRowProps extends Pick<ChangeRowProps, Passed> {
  readonly cluster: string;
  readonly group: ChangeGroup;
  /** The column that is the same in all rows of the list. */
  readonly without?: 'subject' | 'who' | undefined;
  /** Buttons at the end of the row. */
  readonly actions?: ReactNode;
}

/** Shows a change, or a group by its newest change. */
export function GroupRow({ cluster, group, without, actions, ...row }: GroupRowProps) {
  const t = useTranslations('changes.detail');
  const actionOf = useChangeAction();
  const [item] = group.items;
  if (item.kind === 'gap' || isGap(item)) return <GapRow item={item} />;
  const change = item.kind === 'made' ? item.change : null;
  const kind = item.kind === 'made' ? item.change.kind : item.row.event.kind;
  const copy = change?.copy ?? null;
  const count = group.items.length;
  const [detail, who] =
    item.kind === 'made'
      ? [
          <ChangeDetail key="detail" cluster={cluster} change={item.change} />,
          <ChangeAuthor key="who" cluster={cluster} change={item.change} />,
        ]
      : [
          <EventDetail key="detail" row={item.row} />,
          <EventAuthor key="who" cluster={cluster} row={item.row} />,
        ];
  const isSubtree = group.kind === 'subtree';
  return (
    <ChangeRow
      {...row}
      at={item.at}
      action={actionOf(isSubtree ? 'deleteTree' : kind)}
      subject={without === 'subject' ? null : (copy?.to ?? group.subject)}
      repeats={count}
      detail={isSubtree ? t(row.hasMore === true ? 'znodesOrMore' : 'znodes', { count }) : detail}
      who={without === 'who' ? null : who}
      status={
        change !== null && hasStatus(change) ? <ChangeStatus cluster={cluster} change={change} /> : actions
      }
      isUndone={change !== null && change.undoneBy !== null}
    />
  );
}

/** Marks missing changes, with the reason or the time range. */
function GapRow({ item }: { readonly item: ChangeItem }) {
  const t = useTranslations('changes.gaps');
  const clock = useClock();
  const since = item.kind === 'made' ? item.change.recorded?.since : null;
  const { reason, count = null } = item.kind === 'gap' ? item.row.gap : {};
  const cause =
    reason === undefined ? t('recorder', { from: clock(since ?? item.at), to: clock(item.at) }) : t(reason);
  const text = count === null ? cause : `${cause} · ${t('count', { count })}`;
  return (
    <p
      title={text}
      className="flex h-13 items-center gap-1.5 bg-warn-soft px-3 text-xs text-warn-text @min-[880px]:h-8"
    >
      <TriangleAlert aria-hidden size={14} className="shrink-0" />
      <span className="line-clamp-2">{text}</span>
    </p>
  );
}
