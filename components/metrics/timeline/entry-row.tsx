'use client';

import { ChartLine, ChevronDown, ChevronRight, Pencil, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { ChangeEffect } from '@/components/change-row/change-detail';
import { usePreviewWords } from '@/components/change-row/use-preview-words';
import { ClientName } from '@/components/clients/client-name';
import { IconButton } from '@/components/ui/button';
import { ChangeRow, ChangeRows } from '@/components/ui/change-row';
import { cx } from '@/components/ui/cx';
import { useReadableText } from '@/components/ui/readable-path';
import { Since } from '@/components/ui/values';
import { VisibleText } from '@/components/ui/visible-text';
import { problemPage } from '@/lib/api/problem-page';
import type { Note, TimelineEntry } from '@/lib/api/timeline';
import { useChangePreview } from '@/lib/queries/change-previews';
import { pagePaths } from '@/lib/queries/paths';
import { useDurationText } from './use-duration-text';
import { useTimelineEntryText } from './use-entry-text';

export interface EntryRowsProps {
  readonly cluster: string;
  readonly label: string;
  readonly entries: readonly TimelineEntry[];
  /** The events that rolling restarts caused. */
  readonly parts: readonly TimelineEntry[];
  readonly pinnedAt: number | null;
  readonly onCharts: (at: number) => void;
  readonly onEdit: (note: Note) => void;
  readonly onRemove: (note: Note) => void;
}

/** A row keeps its key when newer entries arrive, so that it also keeps the focus and stays open. */
function keyed(entries: readonly TimelineEntry[]): { key: string; entry: TimelineEntry }[] {
  const counts = new Map<string, number>();
  return entries.map((entry) => {
    const name = `${entry.at} ${entry.kind}`;
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    return { key: `${name} ${count}`, entry };
  });
}

export function EntryRows(props: EntryRowsProps) {
  return (
    <ChangeRows label={props.label} items={keyed(props.entries)} itemKey={({ key }) => key}>
      {({ entry }) => <EntryRow {...props} entry={entry} />}
    </ChangeRows>
  );
}

export function pageOfEntry(cluster: string, entry: TimelineEntry): string | undefined {
  switch (entry.kind) {
    case 'problem':
      return problemPage(cluster, entry.problem);
    case 'leader':
      return pagePaths.member(cluster, entry.term.leader);
    case 'member':
      return entry.member === null ? undefined : pagePaths.member(cluster, entry.member);
    case 'election':
    case 'restart':
      return pagePaths.members(cluster);
    case 'change':
      return pagePaths.change(cluster, entry.change.id);
    case 'deletion':
      return pagePaths.change(cluster, entry.deletion.id);
    case 'backup':
      return pagePaths.backups(cluster);
    case 'console':
    case 'note':
      return undefined;
  }
}

/** Sentences wrap, unlike the paths and values in other lists of changes. */
const wrapped = 'block min-w-0 whitespace-pre-wrap wrap-anywhere';

function EntryRow({ entry, ...list }: EntryRowsProps & { readonly entry: TimelineEntry }) {
  const t = useTranslations('timeline');
  const readableText = useReadableText();
  const { cluster, pinnedAt } = list;
  const { action, subject, detail, who } = useTimelineEntryText()(entry);
  const [isOpen, setOpen] = useState(false);
  const { kind, at } = entry;
  const parts = kind === 'restart' ? partsOf(entry.restart.id, list.parts) : [];
  const duration = useDurationText('row')(entry);
  const change = kind === 'change' ? entry.change : kind === 'deletion' ? entry.deletion : null;
  const isUndone = change !== null && change.undoneBy !== null;
  const isSentence = change === null && kind !== 'member';
  const details = [isUndone && t('change.undone'), !isSentence && duration, detail]
    .filter(Boolean)
    .join(' · ');
  const hasValues =
    kind === 'change' && entry.change.outcome === 'done' && ['set', 'acl'].includes(entry.change.kind);
  return (
    <>
      <div data-at={at} className={cx(Math.round(at) === pinnedAt && 'bg-accent-soft')}>
        <ChangeRow
          at={at}
          action={action}
          href={pageOfEntry(cluster, entry)}
          isUndone={isUndone}
          subject={
            isSentence ? (
              <span className={wrapped}>
                {kind === 'note' ? subject : <VisibleText text={readableText(subject)} />}
                <Length entry={entry} text={duration} />
              </span>
            ) : (
              subject
            )
          }
          detail={
            (hasValues || details !== '') && (
              <span className={wrapped}>
                {hasValues && <ValueChange cluster={cluster} id={entry.change.id} kind={entry.change.kind} />}
                {details}
              </span>
            )
          }
          who={<Author cluster={cluster} entry={entry} name={who} />}
          status={
            <span className="flex justify-end *:focus-visible:-outline-offset-2">
              {kind === 'note' && (
                <>
                  <IconButton
                    icon={Pencil}
                    label={t('note.change')}
                    onClick={() => list.onEdit(entry.note)}
                  />
                  <IconButton
                    icon={Trash2}
                    label={t('note.remove')}
                    onClick={() => list.onRemove(entry.note)}
                  />
                </>
              )}
              {parts.length > 0 && (
                <IconButton
                  icon={isOpen ? ChevronDown : ChevronRight}
                  label={t('restart.show', { count: parts.length })}
                  aria-expanded={isOpen}
                  onClick={() => setOpen(!isOpen)}
                />
              )}
              <IconButton icon={ChartLine} label={t('inCharts')} onClick={() => list.onCharts(at)} />
            </span>
          }
        />
      </div>
      {isOpen && (
        <div className="border-t border-line bg-sunken shadow-[inset_2px_0_var(--color-accent)]">
          <EntryRows {...list} label={t('restart.parts')} entries={parts} />
        </div>
      )}
    </>
  );
}

/** A problem that lasts has its duration so far, as on the Overview. */
function Length({ entry, text }: { readonly entry: TimelineEntry; readonly text: string | null }) {
  if (text === null) return null;
  return (
    <span className="text-xs whitespace-nowrap text-ink-2">
      {` · ${text}`}
      {entry.kind === 'problem' && entry.lasts && (
        <>
          {' '}
          · <Since at={entry.at} />
        </>
      )}
    </span>
  );
}

/** Omits the restarts that a probe noticed, because each step already has a row as a change. */
const partsOf = (restart: string, parts: readonly TimelineEntry[]): TimelineEntry[] =>
  parts.filter((part) => part.partOf === restart && !(part.kind === 'member' && part.what === 'restarted'));

function Author(props: {
  readonly cluster: string;
  readonly entry: TimelineEntry;
  readonly name: string | null;
}) {
  const { cluster, entry, name } = props;
  if (entry.kind !== 'deletion' || entry.deletion.session === null)
    return name && <VisibleText text={name} />;
  const { session, client, user } = entry.deletion;
  return <ClientName cluster={cluster} session={session} address={client} user={user} />;
}

function ValueChange({
  cluster,
  id,
  kind,
}: {
  readonly cluster: string;
  readonly id: number;
  readonly kind: string;
}) {
  return <ChangeEffect words={usePreviewWords()(kind, useChangePreview(cluster, id))} />;
}
