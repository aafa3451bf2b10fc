'use client';

import { useEffect, useState, useSyncExternalStore } from 'react';
import { useTranslations } from 'use-intl';
import { lastFailedUrl, reportFailedLoad } from '@/lib/base/failed-loads';
import { api } from '@/lib/queries/api';
import { drafts } from '@/lib/queries/drafts';

/** Records the files that do not arrive, and reports the failed loads that no code handles. */
export function watchLoads(): void {
  const onError = ({ target }: Event): void => {
    const url = target instanceof Element && (target.getAttribute('src') ?? target.getAttribute('href'));
    if (url && url.includes('/_next/static/')) lastFailedUrl.set(url);
  };
  // The errors of elements do not bubble.
  window.addEventListener('error', onError, true);
  window.addEventListener('unhandledrejection', ({ reason }) => reportFailedLoad(reason));
}

/** Whether the console answers, but no longer has the file. A proxy can also answer 404 while the console is down. */
async function isRemoved(url: string): Promise<boolean> {
  try {
    await api('GET health', {});
    return (await fetch(url, { method: 'HEAD', cache: 'no-store' })).status === 404;
  } catch {
    return false;
  }
}

/** Drafts of masked values, and those that the browser's storage refused, are only in memory. */
function areDraftsStored(): boolean {
  const keys = drafts.list();
  return keys.length > 0 && keys.every((key) => drafts.memoryOnlyCause(key) === null);
}

/** Describes a failed load. It is called an update only after that was observed. Each new `failure` is checked again. */
export function useLoadFailure(failure: object) {
  const t = useTranslations('frame.loadFailed');
  const [isUpdated, setUpdated] = useState(false);
  useEffect(() => {
    const url = lastFailedUrl.get();
    if (url !== null) void isRemoved(url).then((removed) => removed && setUpdated(true));
  }, [failure]);
  const keepsDrafts = useSyncExternalStore(drafts.subscribe, areDraftsStored, () => false);
  return {
    isUpdated,
    title: t(isUpdated ? 'updated' : 'title'),
    next: t(isUpdated ? (keepsDrafts ? 'reloadWithDrafts' : 'reloadNext') : 'next'),
    reload: t('reload'),
  };
}
