'use client';

import { useQueryClient, type QueryClient } from '@tanstack/react-query';
import { useRouter } from 'next/navigation';
import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useChangeText } from '@/components/change-row/use-change-text';
import { useToast } from '@/components/ui/toast';
import type { SavedWatchesResponse, WatchedChange } from '@/lib/api/saved-watches';
import { api } from '@/lib/queries/api';
import { useCluster } from '@/lib/queries/clusters';
import { pagePaths } from '@/lib/queries/paths';
import { useWatchRequests } from '@/lib/queries/saved-watches';
import { Announcer, type Topic } from './announcer';
import { useDesktop } from './desktop';
import { differencesOf } from './unread';

/** A change from this console is the user's own if the tab sent a change of that znode within this time. */
const ownEditMs = 10_000;

function isOwnEdit(queries: QueryClient, { path, recorded }: WatchedChange): boolean {
  if (recorded && recorded.own !== true) return false;
  return queries
    .getMutationCache()
    .getAll()
    .some(
      ({ state }) =>
        state.status !== 'error' &&
        Date.now() - state.submittedAt < ownEditMs &&
        (state.variables as { readonly path?: unknown } | undefined)?.path === path,
    );
}

/**
 * Announces new changes. Changed values share one toast, and creations and deletions another. With `isListed`, the changes
 * are on screen, so a toast would only repeat them.
 */
export function useNotices(cluster: string, list: SavedWatchesResponse, isListed: boolean): void {
  const t = useTranslations('watches');
  const toast = useToast();
  const router = useRouter();
  const queries = useQueryClient();
  const { markSeen } = useWatchRequests(cluster);
  const textOf = useChangeText(cluster);
  const desktop = useDesktop(cluster);
  const name = useCluster(cluster)?.label ?? cluster;
  const mayToast = (): boolean => !document.hidden && !isListed;
  const show = (change: WatchedChange, topic: Topic): void => {
    if (isOwnEdit(queries, change)) {
      // Marks the user's own edit as read, but only if nothing else is unread: `upTo` would mark earlier changes too.
      if (list.unread === 1 && change.id <= list.position)
        markSeen({ upTo: change.id }).catch(() => undefined);
      return;
    }
    const { subject: title, text } = textOf(change);
    const count = differencesOf(list.watches) ?? 0;
    const unread = count > 1 && t('differences.count', { count });
    const onClick = (): void => router.push(pagePaths.tree(cluster, change.path));
    if (desktop.isWanted())
      desktop.notify({ title, body: [text, unread, name].filter(Boolean).join('\n'), onClick });
    const detail = [text, unread].filter(Boolean).join(' · ');
    if (mayToast()) toast({ id: `watches ${topic}`, title, detail, action: { label: t('open'), onClick } });
  };
  // The announcer calls back after a request, so it needs the latest `show`: the user may have opened the list meanwhile.
  const latest = useRef(show);
  const [announcer] = useState(
    () =>
      new Announcer(list, (query) => api('GET clusters/[cluster]/saved-watches/changes', { cluster, query })),
  );
  useEffect(() => {
    latest.current = show;
    announcer.receive(list, mayToast() || desktop.isWanted() ? (...found) => latest.current(...found) : null);
  });
}
