'use client';

import { Archive, CircleAlert, History, TriangleAlert, type LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useDisplay } from '@/components/ui/display';
import { Panel } from '@/components/ui/panel';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { ArchiveStatus, RestoredArchive } from '@/lib/api/archive';
import { formatAbsolute, formatBytes, formatDuration } from '@/lib/base/format';
import { useArchiveSave, useArchiveStatus } from '@/lib/queries/archive';

/** Shows the console's last archive and its last restore. A console that has neither shows nothing. */
export function ArchivePanel() {
  const t = useTranslations('settings.archive');
  const { data, error, refetch } = useArchiveStatus();
  const save = useArchiveSave();
  if (data === undefined)
    return error === null ? null : <ErrorNote error={error} onRetry={() => void refetch()} />;
  const { location, isSaving, failure, sharedSince, pinned, restored } = data;
  if (location === null && restored === null) return null;
  const hasProblem = failure !== null || sharedSince !== null || pinned.length > 0;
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
        {location !== null && (
          // A disabled button would lose the focus.
          <Button aria-disabled={isBusy || undefined} onClick={() => isBusy || save.mutate()}>
            {t('save')}
          </Button>
        )}
      </div>
      {failure !== null && (
        <Note icon={CircleAlert} className="bg-danger-soft text-danger-text">
          <span role="alert">{t('failed')}</span> <span lang="en">{failure.message}</span>
        </Note>
      )}
      {sharedSince !== null && (
        <Note icon={TriangleAlert} className="bg-warn-soft text-warn-text">
          {t('shared')}
        </Note>
      )}
      {pinned.length > 0 && (
        <Note icon={TriangleAlert} className="bg-warn-soft text-warn-text">
          {t('pinned', { names: pinned.join(', ') })}
        </Note>
      )}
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
