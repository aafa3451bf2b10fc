'use client';

import { FileUp, ScrollText } from 'lucide-react';
import { useRef, useState, type DragEvent, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Textarea } from '@/components/ui/input';
import { Panel } from '@/components/ui/panel';
import { ReadAt } from '@/components/ui/read-at';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { LogMessage, LogReport } from '@/lib/api/member-logs';
import { inLanguage } from '@/lib/base/localized-text';
import { useMemberLog, usePasteLog } from '@/lib/queries/member-logs';
import { fileTail, tailOf } from './log-tail';

/** The well-known messages in a member's log, and a place to paste or drop a log. With nothing to report, it is one button. */
export function MemberLog({ cluster, member }: { readonly cluster: string; readonly member: string }) {
  const t = useTranslations('members.log');
  const { data, error, isFetching, refetch } = useMemberLog(cluster, member);
  const paste = usePasteLog(cluster, member);
  const [isOpen, setOpen] = useState(false);
  const picker = useRef<HTMLInputElement>(null);
  const take = (file: File | undefined): void => file && paste.mutate(fileTail(file));
  const onDrop = (event: DragEvent): void => {
    event.preventDefault();
    if (event.dataTransfer.files.length > 0) take(event.dataTransfer.files[0]);
    else paste.mutate(tailOf(event.dataTransfer.getData('text')));
  };
  const isQuiet =
    !data?.pasted &&
    (!data?.read ||
      (data.read.fault === null && data.read.messages.length === 0 && data.read.otherServer === null));
  if (isQuiet && !isOpen && (error ?? paste.error) === null)
    return (
      <div
        className="flex flex-wrap items-center gap-x-3 gap-y-1"
        onDragOver={(event) => event.preventDefault()}
        onDrop={onDrop}
      >
        <Button icon={ScrollText} onClick={() => setOpen(true)}>
          {t('open')}
        </Button>
        {data?.read && <span className="text-ink-2">{t('nothing', { lines: data.read.lines })}</span>}
      </div>
    );
  const discard = (): void => {
    setOpen(true);
    paste.mutate('');
  };
  return (
    <div role="region" aria-label={t('title')} onDragOver={(event) => event.preventDefault()} onDrop={onDrop}>
      <Panel
        flush
        title={t('title')}
        actions={
          data?.read && <ReadAt at={data.read.at} busy={isFetching} onRefresh={() => void refetch()} />
        }
      >
        {(error ?? paste.error) !== null && <ErrorNote error={error ?? paste.error} />}
        {data?.read === null && <p className="px-3 py-2 text-ink-2">{t('notConfigured')}</p>}
        {data?.read && <Report report={data.read} />}
        <div role="status">
          {data?.pasted && (
            <Report report={data.pasted}>
              <span className="font-medium text-ink">{t('pasted')}</span>
            </Report>
          )}
        </div>
        <div className="flex flex-wrap items-center gap-2 border-t border-line px-3 py-2">
          <div className="min-w-48 flex-1">
            <Textarea
              rows={1}
              autoFocus={isOpen}
              value=""
              aria-label={t('paste')}
              placeholder={t('paste')}
              className="block resize-none"
              onChange={({ target }) => target.value.length > 1 && paste.mutate(tailOf(target.value))}
            />
          </div>
          <input
            ref={picker}
            hidden
            type="file"
            onChange={({ target }) => {
              take(target.files?.[0]);
              target.value = '';
            }}
          />
          <Button icon={FileUp} onClick={() => picker.current?.click()}>
            {t('choose')}
          </Button>
          {data?.pasted && <Button onClick={discard}>{t('discard')}</Button>}
        </div>
      </Panel>
    </div>
  );
}

function Report({ report, children }: { readonly report: LogReport; readonly children?: ReactNode }) {
  const t = useTranslations('members.log');
  const { locale } = useDisplay();
  const { fault, lines, messages, assumesZone, otherServer } = report;
  if (fault !== null)
    return <p className="px-3 py-2 wrap-anywhere text-ink-2">{inLanguage(fault, locale)}</p>;
  return (
    <>
      <p className="flex flex-wrap gap-x-2 px-3 py-2 text-ink-2">
        {children}
        <span>{t(messages.length === 0 ? 'nothing' : 'found', { lines })}</span>
        {assumesZone && messages.length > 0 && <span>{t('assumesZone')}</span>}
        {otherServer !== null && (
          <span className="text-warn-text">{t('otherServer', { id: otherServer })}</span>
        )}
      </p>
      {messages.map((message) => (
        <Message key={message.kind} message={message} />
      ))}
    </>
  );
}

function Message({ message }: { readonly message: LogMessage }) {
  const t = useTranslations('members.log');
  const { locale } = useDisplay();
  const { kind, tone, title, meaning, count, lastAt, isPast, lines } = message;
  return (
    <details data-log={kind} open={tone === 'danger' && !isPast} className="border-t border-line px-3 py-1.5">
      <summary className="cursor-pointer space-x-2">
        <span className="font-medium">{inLanguage(title, locale)}</span>
        <Badge tone={isPast || tone === 'note' ? 'neutral' : tone}>{t('count', { count })}</Badge>
        {isPast && <span className="text-xs text-ink-2">{t('past')}</span>}
        {lastAt !== null && (
          <span className="text-xs text-ink-2">
            <Time at={lastAt} />
          </span>
        )}
      </summary>
      <p className="mt-1 text-ink-2">{inLanguage(meaning, locale)}</p>
      {lines.map((line, index) => (
        <p
          key={index}
          className="mt-1 rounded-base bg-sunken px-2 py-1 font-mono text-xs wrap-anywhere whitespace-pre-wrap"
        >
          {line}
        </p>
      ))}
    </details>
  );
}
