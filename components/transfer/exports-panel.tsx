'use client';

import { CircleAlert, CircleCheck, LoaderCircle, TriangleAlert, X } from 'lucide-react';
import { useEffect, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useTranslations } from 'use-intl';
import { PathList } from '@/components/review/path-list';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { SpeedNote } from '@/components/ui/speed-note';
import { formatBytes, formatNumber } from '@/lib/base/format';
import { MissingParts } from '@/components/ui/missing-parts';
import { ReadablePath } from '@/components/ui/readable-path';
import { ErrorLine } from '@/components/ui/server-text';
import { toastArea } from '@/components/ui/toast-area';
import { TreeOriginNote } from '@/components/ui/tree-origin';
import type { ExportView } from '@/lib/api/transfer';
import { forgetExport, useExport, useStartExport, type FollowedExport } from '@/lib/queries/exports';

/** A complete export is dismissed after this time. */
const doneShownMs = 8_000;

/** Shows this tab's exports below the toasts. */
export function ExportsPanel({ exports }: { readonly exports: readonly FollowedExport[] }) {
  const t = useTranslations('transfer.exports');
  return createPortal(
    <section
      aria-label={t('label')}
      className="pop pointer-events-auto order-last mb-2 max-h-[40dvh] overflow-auto rounded-base bg-surface shadow-lift"
    >
      <ul className="divide-y divide-line">
        {exports.map((item) => (
          <ExportRow key={item.id} item={item} />
        ))}
      </ul>
    </section>,
    toastArea(),
  );
}

function ExportRow({ item }: { readonly item: FollowedExport }) {
  const t = useTranslations('transfer.exports');
  const { query, stop } = useExport(item);
  const { data: view, error } = query;
  const restart = useStartExport();
  const path = view?.path ?? item.paths[0] ?? '/';
  const known = view?.state ?? 'waiting';
  // A restarted console has forgotten the export, whose file may well be complete.
  const state = error !== null && (known === 'waiting' || known === 'running') ? 'unknown' : known;
  const isComplete = state === 'done' && view?.complete === true && view.leftOut.count === 0;
  useEffect(() => {
    if (!isComplete) return;
    const timer = setTimeout(() => forgetExport(item.id), doneShownMs);
    return () => clearTimeout(timer);
  }, [isComplete, item.id]);
  const isIncomplete = state === 'done' && view?.complete === false;
  const isOver = state !== 'waiting' && state !== 'running';
  return (
    <li className="flex items-start gap-2.5 p-3 text-sm">
      <StateIcon state={isIncomplete ? 'incomplete' : state} />
      <div className="min-w-0 grow">
        <p role={isOver && state !== 'done' ? 'alert' : 'status'} className="font-medium wrap-anywhere">
          {t.rich(`titles.${isIncomplete ? 'incomplete' : state}`, {
            path: () => <ReadablePath path={path} />,
          })}
        </p>
        {view !== undefined && <Amount view={view} />}
        <SpeedNote speed={view?.speed} />
        {view !== undefined && (!isOver || state === 'done') && <TreeOriginNote origin={view} />}
        {state === 'done' && <MissingParts missing={view?.missing ?? []} />}
        {state === 'done' && view !== undefined && <Omissions view={view} />}
        {state === 'done' && view !== undefined && <HiddenAcls view={view} />}
        {isOver && state !== 'done' && (
          <>
            <p className="text-xs text-ink-2">{t(state === 'unknown' ? 'unknown' : 'incomplete')}</p>
            <p className="font-mono text-xs break-words text-ink-3">
              <ErrorLine error={view?.error ?? error} />
            </p>
            <Button
              className="mt-2"
              busy={restart.isPending}
              onClick={() => restart.mutate(item, { onSuccess: () => forgetExport(item.id) })}
            >
              {t('again')}
            </Button>
          </>
        )}
      </div>
      {!isOver && (
        <Button busy={stop.isPending} onClick={() => stop.mutate(item.id)}>
          {t('stop')}
        </Button>
      )}
      <IconButton
        icon={X}
        label={t(isOver ? 'close' : 'hide')}
        className="-mt-0.5 -mr-1"
        onClick={() => forgetExport(item.id)}
      />
    </li>
  );
}

function StateIcon({ state }: { readonly state: ExportView['state'] | 'incomplete' | 'unknown' }): ReactNode {
  const base = 'mt-0.5 shrink-0';
  if (state === 'incomplete' || state === 'unknown')
    return <TriangleAlert aria-hidden size={16} className={`${base} text-warn-text`} />;
  if (state === 'done') return <CircleCheck aria-hidden size={16} className={`${base} text-good-text`} />;
  if (state === 'stopped' || state === 'failed')
    return <CircleAlert aria-hidden size={16} className={`${base} text-danger-text`} />;
  return <LoaderCircle aria-hidden size={16} className={`${base} animate-spin text-accent-text`} />;
}

function Omissions({ view: { leftOut } }: { readonly view: ExportView }) {
  const t = useTranslations('transfer.exports');
  const { count, first } = leftOut;
  if (count === 0) return null;
  const text =
    count > first.length ? t('leftOutMore', { count, listed: first.length }) : t('leftOut', { count });
  return (
    <>
      <p className="text-xs text-warn-text">{text}</p>
      <PathList label={text} paths={first.map(({ path, why }) => ({ path, note: t(`reasons.${why}`) }))} />
    </>
  );
}

function HiddenAcls({ view: { hiddenAcls } }: { readonly view: ExportView }) {
  const t = useTranslations('transfer.exports');
  const { count, first } = hiddenAcls;
  if (count === 0) return null;
  const text = t('hiddenAcls', { count });
  return (
    <>
      <p className="text-xs text-warn-text">{text}</p>
      <PathList label={text} paths={first.map((path) => ({ path }))} />
    </>
  );
}

function Amount({ view }: { readonly view: ExportView }) {
  const t = useTranslations('transfer.exports');
  const { locale } = useDisplay();
  return (
    <p className="tnum text-xs text-ink-2">
      {t('amount', {
        count: view.nodes,
        nodes: formatNumber(view.nodes, locale),
        bytes: formatBytes(view.bytes, locale),
      })}
    </p>
  );
}
