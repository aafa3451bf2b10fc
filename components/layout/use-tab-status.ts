'use client';

import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { clusterStateOf } from '@/components/ui/cluster-state';
import { useDownLine } from '@/components/ui/down-line';
import { logoUrl } from '@/components/ui/logo';
import { isApiError } from '@/lib/api/errors';
import { minuteMs } from '@/lib/base/duration';
import { clusterQuery } from '@/lib/queries/clusters';

const backgrounds = {
  danger: '#c3262c',
  subjectsDown: '#c3262c',
  warn: '#a86400',
  other: '#a86400',
  offline: '#6b7484',
  loginExpired: '#6b7484',
} as const;

/** Shows in the favicon and the tab title that the cluster has a problem, or why the console does not answer. */
export function useTabStatus(clusterId: string): void {
  const t = useTranslations('frame');
  const downLine = useDownLine();
  // Other queries pause in a hidden tab, where this status is all that is visible.
  const { data, error } = useQuery({
    ...clusterQuery(clusterId),
    refetchInterval: minuteMs,
    refetchIntervalInBackground: true,
  });
  const cluster = data?.clusters[0];
  const state = cluster && clusterStateOf(cluster);
  const count = cluster?.health?.otherProblemCount ?? 0;
  const found =
    state === 'danger' || state === 'subjectsDown' || state === 'warn' ? state : count > 0 ? 'other' : null;
  const status = error === null ? found : isApiError(error, 'LOGIN_REQUIRED') ? 'loginExpired' : 'offline';
  const down = cluster?.health?.downSubjects;
  const namesDown = down?.isUnchecked === false && (status === 'subjectsDown' || status === 'warn');
  const values = { cluster: cluster?.label ?? clusterId, count, down: down ? downLine(down) : '' };
  const prefix =
    status === null
      ? null
      : `⚠ ${t(`tab.${namesDown ? 'subjectsDown' : status}`, values)} · `.replace(/\s+/g, ' ');
  useEffect(() => {
    if (status === null || prefix === null) return;
    return markTab(prefix, logoUrl(backgrounds[status]));
  }, [status, prefix]);
}

/** Marks the tab again after each navigation, because Next then replaces the title and the icon. */
function markTab(prefix: string, icon: string): () => void {
  const originals = new Map<HTMLLinkElement, string>();
  const mark = (): void => {
    // Without a title element, setting the title would add one that hides the next page's.
    if (document.title !== '' && !document.title.startsWith(prefix)) document.title = prefix + document.title;
    for (const link of document.querySelectorAll<HTMLLinkElement>('link[rel=icon]')) {
      if (link.href === icon) continue;
      originals.set(link, link.href);
      link.href = icon;
    }
  };
  const timer = setInterval(mark, 1_000);
  mark();
  return () => {
    clearInterval(timer);
    if (document.title.startsWith(prefix)) document.title = document.title.slice(prefix.length);
    for (const [link, href] of originals) link.href = href;
  };
}
