'use client';

import { Copy, History, ListFilter, MessageSquarePlus, PinOff } from 'lucide-react';
import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Panel, Skeleton } from '@/components/ui/panel';
import { EmptyState, ErrorNote, ErrorState } from '@/components/ui/states';
import { useToast } from '@/components/ui/toast';
import type { Note, TimelineEntry } from '@/lib/api/timeline';
import { consoleTime } from '@/lib/base/console-clock';
import { formatList } from '@/lib/base/format';
import { useNoteChange, useTimeline, type Timeline } from '@/lib/queries/timeline';
import type { MetricsState } from '../use-metrics-state';
import { EntryRows } from './entry-row';
import { kindOrder } from './kinds';
import { NoteDialog } from './note-dialog';
import { Strip } from './strip';
import { useCopyTimeline } from './use-copy-timeline';

export interface TimelineViewProps {
  readonly cluster: string;
  readonly state: MetricsState;
}

export function TimelineView({ cluster, state }: TimelineViewProps) {
  const { data, error, refetch } = useTimeline(cluster, state);
  if (data === undefined) {
    if (error !== null) return <ErrorState error={error} onRetry={() => void refetch()} />;
    return <Skeleton className="h-64" />;
  }
  return (
    <div className="flex flex-col gap-3">
      {error !== null && <ErrorNote error={error} onRetry={() => void refetch()} />}
      <Body cluster={cluster} state={state} timeline={data} />
    </div>
  );
}

interface BodyProps extends TimelineViewProps {
  readonly timeline: Timeline;
}

function Body({ cluster, state, timeline }: BodyProps) {
  const t = useTranslations('timeline');
  const { locale } = useDisplay();
  const [edited, setEdited] = useState<Note | { readonly at: number } | null>(null);
  const remove = useRemoveNote(cluster);
  const list = useRef<HTMLDivElement>(null);
  const shown = timeline.entries.filter(({ kind }) => state.kinds === null || state.kinds.includes(kind));
  const isFiltered = shown.length < timeline.entries.length;
  const copy = useCopyTimeline(cluster, { ...timeline, entries: shown });
  const cut = kindOrder.filter((kind) => timeline.cut.includes(kind));
  const choose = ({ at }: TimelineEntry): void => {
    state.setAt(at);
    list.current?.querySelector(`[data-at="${at}"]`)?.scrollIntoView({ block: 'center' });
  };
  const addNote = () => setEdited({ at: state.at ?? state.to ?? consoleTime(Date.now()) });
  return (
    <>
      <Strip
        timeline={timeline}
        shown={state.kinds}
        held={state.at}
        onFilter={state.setKinds}
        onChoose={choose}
      />
      <Panel
        flush
        title={t(isFiltered ? 'countShown' : 'count', {
          shown: shown.length,
          count: timeline.entries.length,
        })}
        actions={
          <>
            {isFiltered && (
              <Button tone="quiet" onClick={() => state.setKinds(null)}>
                {t('showAll')}
              </Button>
            )}
            {state.at !== null && <IconButton icon={PinOff} label={t('unpin')} onClick={state.closeCauses} />}
            <Button icon={MessageSquarePlus} onClick={addNote}>
              {t('note.add')}
            </Button>
            <Button icon={Copy} disabled={shown.length === 0} onClick={copy}>
              <span className="max-sm:sr-only">{t('markdown')}</span>
            </Button>
          </>
        }
      >
        {shown.length === 0 ? (
          <EmptyState icon={isFiltered ? ListFilter : History} title={t(isFiltered ? 'emptyKinds' : 'empty')}>
            {!isFiltered && t('emptyNext')}
          </EmptyState>
        ) : (
          <div ref={list}>
            <EntryRows
              cluster={cluster}
              label={t('title')}
              entries={shown}
              parts={timeline.parts}
              pinnedAt={state.at}
              onCharts={state.showCharts}
              onEdit={setEdited}
              onRemove={remove}
            />
          </div>
        )}
        {cut.length > 0 && (
          <p className="border-t border-line px-3 py-2 text-xs text-ink-2">
            {t('cut', {
              kinds: formatList(
                cut.map((kind) => t(`kinds.${kind}`)),
                locale,
              ),
            })}
          </p>
        )}
      </Panel>
      {edited !== null && <NoteDialog cluster={cluster} note={edited} onClose={() => setEdited(null)} />}
    </>
  );
}

/** Deletes a note immediately, and offers to undo that. */
function useRemoveNote(cluster: string): (note: Note) => void {
  const t = useTranslations('timeline.note');
  const toast = useToast();
  const { mutate } = useNoteChange(cluster);
  const failed = (title: string) => (error: Error) => toast({ tone: 'danger', title, detail: error.message });
  return ({ id }) =>
    mutate(
      { does: 'remove', id },
      {
        onSuccess: () =>
          toast({
            title: t('removed'),
            action: {
              label: t('undo'),
              onClick: () => mutate({ does: 'restore', id }, { onError: failed(t('undo')) }),
            },
          }),
        onError: failed(t('remove')),
      },
    );
}
