'use client';

import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { actionKindOf, routeOf, useChangeAction } from '@/components/ui/change-kinds';
import { ChangeRow, CountChip, type ChangeRowProps } from '@/components/ui/change-row';
import type { ChangeRow as Change } from '@/lib/api/changes';
import type { EventRow } from '@/lib/queries/live-feed';
import { ChangeAuthor, EventAuthor } from './change-author';
import { ChangeDetail, EventDetail } from './change-detail';
import { OutcomeBadge, UndoneLink } from './change-status';
import { countOf, isGap, type ChangeGroup, type LoadedChanges } from './group-changes';
import type { ChangeItem } from './merge';
import { useClock } from './use-clock';

type Passed = 'expanded' | 'onToggle' | 'isNested' | 'onOpen' | 'href';

export interface GroupRowProps extends Pick<ChangeRowProps, Passed> {
  readonly cluster: string;
  readonly group: ChangeGroup;
  readonly loaded: LoadedChanges;
  /** The column that is the same in all rows of the list. */
  readonly without?: 'subject' | 'who' | undefined;
  /** Buttons at the end of the row. */
  readonly actions?: ReactNode;
}

/** Shows a change, or a group by its newest change. */
export function GroupRow({ cluster, group, loaded, without, actions, ...row }: GroupRowProps) {
  const t = useTranslations('changes.detail');
  const actionOf = useChangeAction();
  const [item] = group.items;
  if (item.kind === 'gap' || isGap(item)) return <GapRow item={item} />;
  const count = countOf(group, loaded);
  const parts = item.kind === 'made' ? changeParts(cluster, item.change) : eventParts(cluster, item.row);
  const isSubtree = group.kind === 'subtree';
  const subtree = (
    <span className="flex items-center gap-2">
      <CountChip expanded={row.expanded} onToggle={row.onToggle}>
        {t(count.hasMore ? 'znodesOrMore' : 'znodes', { count: count.repeats })}
      </CountChip>
      {parts.isUndone && parts.detail}
    </span>
  );
  return (
    <ChangeRow
      {...row}
      {...(!isSubtree && count)}
      at={item.at}
      action={actionOf(isSubtree ? 'deleteTree' : parts.kind)}
      subject={parts.route ?? (without === 'subject' ? null : group.subject)}
      detail={isSubtree ? subtree : parts.detail}
      who={without === 'who' ? null : parts.who}
      status={parts.isUndone ? null : (parts.status ?? actions)}
      isUndone={parts.isUndone}
    />
  );
}

interface Parts {
  readonly kind: Parameters<ReturnType<typeof useChangeAction>>[0];
  readonly route?: string | undefined;
  readonly detail: ReactNode;
  readonly who: ReactNode;
  readonly status?: ReactNode;
  readonly isUndone: boolean;
}

function changeParts(cluster: string, change: Change): Parts {
  const isUndone = change.undoneBy !== null;
  return {
    kind: actionKindOf(change.itemKind ?? change.kind, change, cluster),
    route: change.copy === null ? undefined : routeOf(change.copy, cluster),
    // The new value of an undone change is no longer in effect.
    detail: isUndone ? (
      <UndoneLink cluster={cluster} change={change} />
    ) : (
      <ChangeDetail cluster={cluster} change={change} />
    ),
    who: <ChangeAuthor cluster={cluster} change={change} />,
    status:
      change.outcome === 'done' && change.planned === undefined ? null : <OutcomeBadge change={change} />,
    isUndone,
  };
}

const eventParts = (cluster: string, row: EventRow): Parts => ({
  kind: row.event.kind,
  detail: <EventDetail row={row} />,
  who: <EventAuthor cluster={cluster} row={row} />,
  isUndone: false,
});

/** Marks missing changes, with the reason or the time range. */
function GapRow({ item }: { readonly item: ChangeItem }) {
  const t = useTranslations('changes.gaps');
  const clock = useClock();
  const recorded = item.kind === 'made' ? item.change.recorded : null;
  const times = { from: clock(recorded?.since ?? item.at), to: clock(item.at) };
  const { reason, count = null } = item.kind === 'gap' ? item.row.gap : {};
  const cause = reason === undefined ? t(recorded?.replaced ? 'replaced' : 'recorder', times) : t(reason);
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
