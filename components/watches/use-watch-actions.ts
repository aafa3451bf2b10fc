'use client';

import { Eye, EyeOff } from 'lucide-react';
import { useCallback } from 'react';
import { useTranslations } from 'use-intl';
import type { Action } from '@/components/ui/actions';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import type { WatchScope } from '@/lib/api/watch-modes';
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
      const current = watches.find((watch) => watch.path === path);
      const start = async (mode: WatchScope): Promise<void> => {
        // A limit warning or an error has the same id, and replaces this toast.
        toast({
          id: `watch ${path}`,
          title: t('started', { path: readable(path) }),
          detail: t(`help.${mode}`),
        });
        await put({ path, mode });
      };
      const actions = offered
        .filter((mode) => mode !== current?.mode)
        .map((mode): Action => ({
          id: `watch-${mode}`,
          label: t(`start.${mode}`),
          icon: Eye,
          run: () => void start(mode),
        }));
      if (current === undefined) return actions;
      return [
        ...actions,
        { id: 'watch-stop', label: t('stop'), icon: EyeOff, run: () => void remove(current) },
      ];
    },
    [watches, put, remove, t, readable, toast],
  );
}
