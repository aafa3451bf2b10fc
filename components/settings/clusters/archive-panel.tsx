'use client';

import { Archive, CircleAlert, History, KeyRound, Lock, TriangleAlert, type LucideIcon } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Panel } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { ArchiveStatus, KeyUse, RestoredArchive, Successor } from '@/lib/api/archive';
import { formatAbsolute, formatBytes, formatDuration } from '@/lib/base/format';
import { useArchiveSave, useArchiveStatus } from '@/lib/queries/archive';
import { TakeoverButton } from './takeover-button';

/** Shows the console's last archive and its last restore. A console that has neither shows nothing. */
export function ArchivePanel() {
  const t = useTranslations('settings.archive');
  const { data, error, refetch } = useArchiveStatus();
  const save = useArchiveSave();
  const [hasTakenOver, setTakenOver] = useState(false);
  if (data === undefined)
    return error === null ? null : <ErrorNote error={error} onRetry={() => void refetch()} />;
  const {
    location,
    isSaving,
    failure,
    checkFailure,
    shortage,
    keys,
    replacedBy,
    isRehearsal,
    pinned,
    restored,
  } = data;
  if (location === null && restored === null && replacedBy === null) return null;
  const hasProblem =
    (failure ?? checkFailure ?? shortage ?? replacedBy) !== null || isRehearsal || pinned.length > 0;
  const isBusy = isSaving || save.isPending;
  return (
    <Panel flush className={cx(hasProblem && 'order-first')}>
      <div className="flex items-center gap-2.5 px-3 py-2">
        <Archive aria-hidden size={16} className="shrink-0 text-ink-3" />
        <div className="min-w-0 grow">
          <h2 className="text-sm font-medium">
            {t('title')} <span className="font-mono text-xs font-normal wrap-anywhere">{location}</span>
          </h2>
          <p className="text-xs text-ink-3">
            {location === null ? (
              t('off')
            ) : (
              <LastArchive {...data} isSaved={save.isSuccess && failure === null} />
            )}
          </p>
        </div>
        {replacedBy !== null && !isRehearsal && <TakeoverButton onDone={() => setTakenOver(true)} />}
        {location !== null && replacedBy === null && !isRehearsal && (
          // A disabled button would lose the focus.
          <Button
            autoFocus={hasTakenOver}
            aria-disabled={isBusy || undefined}
            onClick={() => isBusy || save.mutate()}
          >
            {t('save')}
          </Button>
        )}
      </div>
      <Warnings {...data} />
      {keys !== null && <Keys keys={keys} />}
      {restored !== null && <Restored {...restored} />}
      {save.error !== null && <ErrorNote error={save.error} className="m-3 mt-0" />}
    </Panel>
  );
}

function LastArchive({ last, nextAt, isSaving, isSaved }: ArchiveStatus & { readonly isSaved: boolean }) {
  const t = useTranslations('settings.archive');
  const locale = useLocale();
  return (
    <>
      {last === null
        ? t('none')
        : t.rich('last', {
            time: () => <Time at={last.at} hasAge />,
            size: formatBytes(last.bytes, locale),
          })}{' '}
      <span role="status">{isSaving ? t('saving') : isSaved && t('saved')}</span>{' '}
      {!isSaving && nextAt !== null && t.rich('next', { time: () => <Time at={nextAt} /> })}
    </>
  );
}

const warning = 'bg-warn-soft text-warn-text';

function Warnings({ failure, checkFailure, shortage, replacedBy, isRehearsal, pinned }: ArchiveStatus) {
  const t = useTranslations('settings.archive');
  const locale = useLocale();
  return (
    <>
      {isRehearsal && (
        <Note icon={Lock} className={warning}>
          {t('rehearsal')}
        </Note>
      )}
      {replacedBy !== null && <Replaced {...replacedBy} />}
      {failure !== null && (
        <Note icon={CircleAlert} className="bg-danger-soft text-danger-text">
          <span role="alert">{t('failed')}</span> <span lang="en">{failure.message}</span>
        </Note>
      )}
      {checkFailure !== null && (
        <Note icon={TriangleAlert} className={warning}>
          {t('unchecked')} {failure === null && <span lang="en">{checkFailure.message}</span>}
        </Note>
      )}
      {shortage !== null && (
        <Note icon={TriangleAlert} className={warning}>
          {t('shortage', {
            step: shortage.step,
            needed: formatBytes(shortage.neededBytes, locale),
            available: formatBytes(shortage.availableBytes, locale),
          })}
        </Note>
      )}
      {pinned.length > 0 && (
        <Note icon={TriangleAlert} className={warning}>
          {t('pinned', { names: pinned.join(', ') })}
        </Note>
      )}
    </>
  );
}

function Replaced({ generation, console: successor, at }: Successor) {
  const t = useTranslations('settings.archive');
  return (
    <Note icon={Lock} className={warning}>
      {successor === null || at === null
        ? t(generation === null ? 'shared' : 'replacedUnknown')
        : t.rich('replaced', { successor, time: () => <Time at={at} /> })}{' '}
      {t('readOnly')}
    </Note>
  );
}

function Keys({ keys }: { readonly keys: readonly KeyUse[] }) {
  const t = useTranslations('settings.archive.keys');
  return (
    <Note icon={KeyRound} className="text-ink-2">
      {keys.map(({ id, position, archives }) => (
        <span key={id} className={cx('block', position === null && 'text-warn-text')}>
          {position === null
            ? t('missing', { id, archives })
            : t(position === 1 ? 'first' : 'other', { id, position, archives })}
        </span>
      ))}
    </Note>
  );
}

function Restored({ at, archiveAt, skipped }: RestoredArchive) {
  const t = useTranslations('settings.archive');
  const { locale, zone } = useDisplay();
  return (
    <Note icon={History} className="text-ink-2">
      {t.rich(at < archiveAt ? 'restoredNoAge' : 'restored', {
        time: () => <Time at={at} />,
        savedAt: formatAbsolute(archiveAt, locale, zone).replace(/\.\d+/, ''),
        age: formatDuration(Math.max(0, at - archiveAt), locale),
      })}{' '}
      {skipped.length > 0 && t('skipped', { names: skipped.join(', ') })}
    </Note>
  );
}

interface NoteProps {
  readonly icon: LucideIcon;
  readonly className: string;
  readonly children: ReactNode;
}

function Note({ icon: Icon, className, children }: NoteProps) {
  return (
    <p className={cx('flex gap-2.5 border-t border-line px-3 py-2', className)}>
      <Icon aria-hidden size={16} className="mt-0.5 shrink-0" />
      <span className="min-w-0 wrap-anywhere">{children}</span>
    </p>
  );
}
