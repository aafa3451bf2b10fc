'use client';

import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { ChangeRow, type ChangeRowProps } from '@/components/ui/change-row';
import type { ChangePreview } from '@/lib/api/changes';
import { useChangePreview } from '@/lib/queries/change-previews';
import { ChangeAuthor } from './change-author';
import { ChangeEffect, hasEffect, SourceCluster } from './change-detail';
import type { ListedChange } from './change-item';
import { OutcomeBadge, UndoneLink } from './change-status';
import { needsPreview, useChangeWords, useGapText } from './use-change-words';

type Passed =
  | 'repeats'
  | 'hasMore'
  | 'expanded'
  | 'onToggle'
  | 'isNested'
  | 'isContinued'
  | 'hidesSeconds'
  | 'onOpen'
  | 'href'
  | 'status';

export interface RecordedChangeRowProps extends Pick<ChangeRowProps, Passed> {
  readonly cluster: string;
  readonly change: ListedChange;
  /** If it is undefined here and in the change, the row loads it. */
  readonly preview?: ChangePreview | null;
  /** The part that is the same in all rows of the list. */
  readonly without?: 'subject' | 'who' | undefined;
  /** Buttons before the author. */
  readonly actions?: ReactNode;
  /** The merged writes of all changes that the row represents. */
  readonly merged?: number;
  /** The parts in which the row of a group differs from that of its newest change. */
  readonly ofGroup?: Partial<Pick<ChangeRowProps, 'action' | 'isActionImplied' | 'subject' | 'detail'>>;
}

/** The row of one change from the API. Its list must be a `@container`, as `ChangeRows` is. */
export function RecordedChangeRow(props: RecordedChangeRowProps) {
  const {
    cluster,
    change,
    preview = change.preview,
    without,
    actions,
    merged,
    ofGroup,
    status,
    ...row
  } = props;
  const wordsOf = useChangeWords(cluster);
  const gapText = useGapText();
  const { id, at, path, copy, outcome, planned, message } = change;
  const isUndone = change.undoneBy !== null;
  const isLoaded =
    preview === undefined && !isUndone && ofGroup?.detail === undefined && needsPreview(change);
  const loaded = useChangePreview(cluster, isLoaded ? id : null);
  if (change.kind === 'gap') return <GapRow text={gapText(change)} status={status} />;
  const words = wordsOf(change, preview ?? loaded, merged);
  const hasOutcome = !isUndone && (outcome !== 'done' || planned !== undefined);
  // The new value of an undone change is no longer in effect.
  const detail = isUndone ? (
    <UndoneLink cluster={cluster} change={change} />
  ) : copy !== null && copy.from.cluster !== cluster ? (
    <SourceCluster id={copy.from.cluster} />
  ) : (
    hasEffect(words) && <ChangeEffect words={words} title={message ?? undefined} />
  );
  return (
    <ChangeRow
      {...row}
      at={at}
      action={words.action}
      isActionImplied={!isUndone && words.isActionImplied}
      subject={without === 'subject' && copy === null ? null : words.subject}
      path={words.instance && path}
      detail={detail}
      who={
        without !== 'who' && (
          <WithActions actions={!isUndone && !hasOutcome && actions}>
            <ChangeAuthor cluster={cluster} change={change} />
          </WithActions>
        )
      }
      status={
        hasOutcome ? (
          <span className="flex items-center gap-2">
            <OutcomeBadge change={change} />
            {status}
          </span>
        ) : (
          status
        )
      }
      isUndone={isUndone}
      {...ofGroup}
    />
  );
}

/** The actions come first, so that the author's link does not move when they appear. */
export function WithActions({ actions, children }: Readonly<Record<'actions' | 'children', ReactNode>>) {
  return (
    <span className="flex items-center gap-3">
      {actions}
      <span className="truncate">{children}</span>
    </span>
  );
}

/** Marks missing changes. */
export function GapRow({ text, status }: { readonly text: string; readonly status?: ReactNode }) {
  return (
    <div title={text} className="flex h-13 items-center gap-1.5 bg-warn-soft px-3 text-xs text-warn-text">
      <TriangleAlert aria-hidden size={14} className="shrink-0" />
      <p className="line-clamp-3 min-w-0 flex-1 wrap-anywhere">{text}</p>
      {status}
    </div>
  );
}
