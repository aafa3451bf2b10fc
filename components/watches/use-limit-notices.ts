'use client';

import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import { useStore } from '@/components/ui/use-store';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { newWatches } from './new-watches';
import { useWatchTexts } from './use-watch-texts';

/** A watch in one of these states has yet to read its znodes. */
const waitingStates: readonly SavedWatch['state'][] = ['starting', 'offline', 'recorder'];

/** Shows a toast if a new watch exceeds a limit or cannot run. That is known only after its znodes have been read. */
export function useLimitNotices(cluster: string, watches: readonly SavedWatch[]): void {
  const t = useTranslations('watches');
  const readable = useReadablePath();
  const toast = useToast();
  const texts = useWatchTexts();
  const waiting = useStore(newWatches.waiting);
  useEffect(() => {
    const done = waiting.filter((added) => {
      const watch = watches.find(({ path }) => added.cluster === cluster && path === added.path);
      if (watch === undefined || waitingStates.includes(watch.state)) return false;
      const detail = texts.state(watch) ?? texts.limit(watch);
      if (detail !== null) {
        const title = t(watch.state === 'active' ? 'limited' : 'inactive', { path: readable(watch.path) });
        toast({ id: `watch ${watch.path}`, tone: 'danger', title, detail });
      }
      return true;
    });
    if (done.length > 0) newWatches.remove(done);
  });
}
