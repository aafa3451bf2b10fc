'use client';

import { TriangleAlert } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useStorageOwner } from '@/components/account/visitor';
import { Button } from '@/components/ui/button';
import { ReadablePath } from '@/components/ui/readable-path';
import { useErrorLine } from '@/components/ui/server-text';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { useBrowserWatchActions } from './carry-over';
import { useBrowserWatches, type BrowserWatch } from './browser-watches';
import { useWatchList } from './use-watch-list';
import { useWatchTexts } from './use-watch-texts';

export interface WatchedScope {
  readonly cluster: string;
  /** The selected watch, or all of them. */
  readonly watches: readonly SavedWatch[];
  /** The path of the selected watch. */
  readonly selected?: string | undefined;
}

interface NoteProps {
  /** The watch that the note is about, if the page shows several. */
  readonly path?: string | undefined;
  readonly text: string;
  readonly children?: ReactNode;
}

function Note({ path, text, children }: NoteProps) {
  return (
    <div className="flex min-h-9 items-center gap-2 border-b border-line bg-warn-soft px-3 py-1 text-xs text-warn-text">
      <TriangleAlert aria-hidden size={14} className="shrink-0" />
      <p className="min-w-0 grow wrap-anywhere">
        {path !== undefined && (
          <span className="mr-2 font-mono font-medium">
            <ReadablePath path={path} />
          </span>
        )}
        {text}
      </p>
      {children}
    </div>
  );
}

/** Says why the watches miss changes or do not send them, and what to do. */
export function WatchNotes({ cluster, watches }: WatchedScope) {
  const t = useTranslations('watches');
  const common = useTranslations('common');
  const texts = useWatchTexts();
  const { put } = useWatchList(cluster);
  const isSingle = watches.length === 1;
  // These states concern the whole cluster, so they appear once.
  const shared = watches.filter(({ state }) => state === 'offline' || state === 'recorder');
  return (
    <div role="status" className="max-h-36 shrink-0 overflow-y-auto">
      {shared.length > 0 && <Note text={texts.state(shared[0]!)!} />}
      {watches.map((watch) => {
        const path = isSingle ? undefined : watch.path;
        const state = shared.includes(watch) ? null : texts.state(watch);
        // A limit is permanent and the list of watches already marks it, so its note appears only for a single watch.
        const others = [texts.target(watch), isSingle ? texts.limit(watch) : null];
        return (
          <div key={watch.path}>
            {state !== null && (
              <Note path={path} text={state}>
                {(watch.state === 'paused' || watch.state === 'failed') && (
                  <Button onClick={() => void put({ path: watch.path })}>
                    {watch.state === 'paused' ? t('resumeWatch') : common('retry')}
                  </Button>
                )}
              </Note>
            )}
            {others.map((text) => text !== null && <Note key={text} path={path} text={text} />)}
          </div>
        );
      })}
    </div>
  );
}

/** Lists the watches in browser storage that the console has not accepted. */
export function BrowserWatchNotes({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('watches');
  const common = useTranslations('common');
  const errorLine = useErrorLine();
  const { upload, discard } = useBrowserWatchActions(cluster);
  const failed = useBrowserWatches(useStorageOwner(cluster)).filter(({ failure }) => failure !== undefined);
  const [busyPath, setBusyPath] = useState<string | null>(null);
  const retry = async (watch: BrowserWatch): Promise<void> => {
    setBusyPath(watch.path);
    await upload([watch]);
    setBusyPath(null);
  };
  if (failed.length === 0) return null;
  return (
    <div
      role="status"
      className="mb-3 max-h-36 shrink-0 overflow-y-auto rounded-base border-x border-t border-line"
    >
      {failed.map((watch) => (
        <Note
          key={watch.path}
          path={watch.path}
          text={t('stored.note', { reason: errorLine(watch.failure!) })}
        >
          <Button busy={busyPath === watch.path} onClick={() => void retry(watch)}>
            {common('retry')}
          </Button>
          <Button onClick={() => discard(watch.path)}>{t('stored.discard')}</Button>
        </Note>
      ))}
    </div>
  );
}
