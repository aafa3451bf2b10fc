'use client';

import { Eye, EyeOff } from 'lucide-react';
import { useCallback } from 'react';
import { useTranslations } from 'use-intl';
import type { Action } from '@/components/ui/actions';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import { useWatchList } from './use-watch-list';

const offered = ['value', 'children', 'subtree'] as const;

/** Returns the watch actions of a znode, for menus and the command palette. */
export function useWatchActions(cluster: string): (path: string) => readonly Action[] {
  const t = useTranslations('watches');
  const readable = useReadablePath();
  const toast = useToast();
  const { watches, put, remove } = useWatchList(cluster);
  return useCallback(
    (path) => {
      const current = watches.find((watch) => watch.path === path)?.mode;
      const actions = offered
        .filter((mode) => mode !== current)
        .map((mode): Action => ({
          id: `watch-${mode}`,
          label: t(`start.${mode}`),
          icon: Eye,
          run: () => {
            if (put({ path, mode }))
              toast({ title: t('started', { path: readable(path) }), detail: t(`help.${mode}`) });
          },
        }));
      if (current === undefined) return actions;
      return [...actions, { id: 'watch-stop', label: t('stop'), icon: EyeOff, run: () => remove(path) }];
    },
    [watches, put, remove, t, readable, toast],
  );
}
