'use client';

import { useTranslations } from 'use-intl';
import { useChangeAction } from '@/components/ui/change-kinds';
import { ChangeRow, CountChip } from '@/components/ui/change-row';
import { VisibleText } from '@/components/ui/visible-text';
import { EventAuthor } from './change-author';
import { ChangeEffect, EventDetail } from './change-detail';
import { UndoneLink } from './change-status';
import { changeCountOf, mergedOf, type ChangeGroup, type LoadedChanges } from './group-changes';
import { GapRow, RecordedChangeRow, WithActions, type RecordedChangeRowProps } from './recorded-change-row';

type Passed =
  | 'expanded'
  | 'onToggle'
  | 'isNested'
  | 'isContinued'
  | 'onOpen'
  | 'href'
  | 'status'
  | 'without'
  | 'actions';

export interface GroupRowProps extends Pick<RecordedChangeRowProps, 'cluster' | Passed> {
  readonly group: ChangeGroup;
  readonly loaded: LoadedChanges;
}

/** Shows a change, or a group by its newest change. */
export function GroupRow({ cluster, group, loaded, without, actions, ...row }: GroupRowProps) {
  const t = useTranslations('changes');
  const actionOf = useChangeAction();
  const [item] = group.items;
  if (item.kind === 'gap') {
    const { reason, count = null } = item.row.gap;
    const cause = t(`gaps.${reason}`);
    return <GapRow text={count === null ? cause : `${cause} · ${t('gaps.count', { count })}`} />;
  }
  const count = changeCountOf(group, loaded);
  const subject = without === 'subject' ? null : group.subject;
  const znodes = (
    <CountChip expanded={row.expanded} onToggle={row.onToggle}>
      {t(count.hasMore ? 'detail.znodesOrMore' : 'detail.znodes', { count: count.repeats })}
    </CountChip>
  );
  const subtree = group.kind === 'subtree' && {
    action: actionOf('deleteTree'),
    isActionImplied: false,
    subject,
    detail: (
      <span className="flex min-w-0 items-center gap-2">
        {znodes}
        {item.kind === 'made' && <UndoneLink cluster={cluster} change={item.change} />}
      </span>
    ),
  };
  const hasEnded = group.items.every((one) => one.kind === 'made' && one.change.recorded?.sessionEnded);
  const instance = group.instance !== undefined && {
    isActionImplied: true,
    subject: (
      <span className="font-medium">
        <VisibleText text={group.subject} />
      </span>
    ),
    detail: (
      <span className="flex min-w-0 items-center gap-2">
        <ChangeEffect
          words={{ instance: { name: group.instance.address, hasJoined: group.instance.hasJoined } }}
        />
        {znodes}
        {hasEnded && <span className="min-w-0 flex-1 truncate text-ink-3">{t('detail.sessionEnded')}</span>}
      </span>
    ),
  };
  const whole = subtree || instance;
  if (item.kind === 'made')
    return (
      <RecordedChangeRow
        {...{ ...row, cluster, without, actions }}
        {...(!whole && count)}
        hidesSeconds={group.isConcurrent}
        change={item.change}
        // If the count includes the group's merged writes, only those of the shown change are named.
        merged={count.repeats > group.items.length ? undefined : mergedOf(group)}
        ofGroup={whole || (group.subject === item.change.path ? undefined : { subject })}
      />
    );
  return (
    <ChangeRow
      {...row}
      at={item.at}
      hidesSeconds={group.isConcurrent}
      action={actionOf(item.row.event.kind)}
      subject={subject}
      detail={<EventDetail row={item.row} />}
      who={
        without !== 'who' && (
          <WithActions actions={actions}>
            <EventAuthor cluster={cluster} row={item.row} />
          </WithActions>
        )
      }
      {...(whole || count)}
    />
  );
}
