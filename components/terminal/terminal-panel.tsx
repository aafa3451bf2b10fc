'use client';

import { useId, useLayoutEffect, useRef, type RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { ClusterName } from '@/components/ui/cluster-name';
import { Textarea } from '@/components/ui/input';
import { Panel } from '@/components/ui/panel';
import type { ClusterInfo } from '@/lib/api/clusters';
import { visibleName } from '@/lib/base/visible-name';
import type { TerminalEntry } from './commands/terminal';
import { EntryView, NoteText, type JobBrief } from './entry-view';
import { useLine } from './use-line';
import { useTerminal } from './use-terminal';

const choicesShownMax = 40;
const rowsMax = 8;

/** A terminal that runs zkCli commands on the console's session. */
export function TerminalPanel({
  cluster,
  jobBrief,
}: {
  readonly cluster: ClusterInfo;
  readonly jobBrief: JobBrief;
}) {
  const t = useTranslations('terminal');
  const [terminal, state] = useTerminal(cluster.id);
  const { entries, isBusy, question } = state;
  const { text, choices, change, cancel, onKeyDown } = useLine(cluster, terminal, state);
  const field = useRef<HTMLTextAreaElement>(null);
  const log = useFollowedLog(entries);
  const id = useId();
  const withFocus = (work: () => unknown): void => {
    work();
    field.current?.focus();
  };
  return (
    <Panel
      flush
      title={t('title')}
      note={<ClusterName cluster={cluster} />}
      actions={
        <>
          {isBusy && <Button onClick={() => withFocus(cancel)}>{t('stop')}</Button>}
          <Button
            tone="quiet"
            disabled={isBusy}
            onClick={() => withFocus(() => terminal.run(cluster, 'help'))}
          >
            {t('help')}
          </Button>
          <Button
            tone="quiet"
            disabled={isBusy || entries.length === 0}
            onClick={() => withFocus(() => terminal.clear())}
          >
            {t('clear')}
          </Button>
        </>
      }
    >
      <div
        ref={log}
        role="log"
        aria-label={t('output')}
        tabIndex={0}
        className="relative max-h-[55dvh] overflow-y-auto px-3 py-1 text-xs leading-5 focus-visible:-outline-offset-2"
      >
        {entries.length === 0 && <p className="py-1 text-sm text-ink-2">{t('intro')}</p>}
        {entries.map((entry) => (
          <EntryView key={entry.id} entry={entry} jobBrief={jobBrief} />
        ))}
      </div>
      <div className="flex flex-col gap-1.5 border-t border-line px-3 py-2">
        {question !== null && (
          <p role="alert" className="rounded-base bg-warn-soft px-2 py-1 text-sm wrap-anywhere">
            <NoteText {...question} />
          </p>
        )}
        <Textarea
          ref={field}
          mono
          rows={text.split('\n', rowsMax).length}
          aria-label={t('input')}
          aria-describedby={id}
          placeholder={question !== null ? '' : isBusy ? t('busy') : 'ls /'}
          autoCapitalize="off"
          autoCorrect="off"
          autoComplete="off"
          enterKeyHint="send"
          className="max-h-40 resize-none field-sizing-content"
          value={text}
          onChange={(event) => change(event.target.value)}
          onKeyDown={onKeyDown}
        />
        <p aria-live="polite" className="flex flex-wrap gap-x-4 font-mono text-xs wrap-anywhere">
          {choices.slice(0, choicesShownMax).map((choice) => (
            <span key={choice}>{visibleName(choice)}</span>
          ))}
          {choices.length > choicesShownMax && t('more', { count: choices.length - choicesShownMax })}
        </p>
        <p id={id} className="-mt-1.5 text-xs text-ink-3">
          {t('keys')}
        </p>
      </div>
    </Panel>
  );
}

/** Scrolls to the newest output. A watch event does not scroll if the user has scrolled up. */
function useFollowedLog(entries: readonly TerminalEntry[]): RefObject<HTMLDivElement | null> {
  const log = useRef<HTMLDivElement>(null);
  const height = useRef(0);
  useLayoutEffect(() => {
    if (log.current === null) return;
    const { scrollTop, clientHeight, scrollHeight } = log.current;
    const wasAtEnd = scrollTop + clientHeight >= height.current - 20;
    if (wasAtEnd || entries.at(-1)?.line !== null) log.current.scrollTo({ top: scrollHeight });
    height.current = scrollHeight;
  }, [entries]);
  return log;
}
