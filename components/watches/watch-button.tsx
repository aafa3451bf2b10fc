'use client';

import { Eye, EyeOff, List } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Menu, MenuChoice, MenuItem, MenuSeparator } from '@/components/ui/menu';
import { pagePaths } from '@/lib/queries/paths';
import { useWatchList } from './use-watch-list';
import { watchScopes, type WatchScope } from './watch-list';

export interface WatchButtonProps {
  readonly cluster: string;
  readonly path: string;
}

/** Starts, changes or stops the watch of a znode, which does not have to exist. */
export function WatchButton({ cluster, path }: WatchButtonProps) {
  const t = useTranslations('watches');
  const router = useRouter();
  const { watches, put, remove } = useWatchList(cluster);
  const current = watches.find((watch) => watch.path === path)?.mode;
  const isWatched = current !== undefined;
  return (
    <Menu
      align="end"
      trigger={
        <Button
          icon={Eye}
          className={isWatched ? '!border-transparent !bg-accent-soft !text-accent-text' : undefined}
        >
          <span className="max-phone:sr-only">{t(isWatched ? 'watching' : 'watch')}</span>
        </Button>
      }
    >
      <MenuChoice<WatchScope | ''>
        label={t('choose')}
        value={current ?? ''}
        onChange={(mode) => mode !== '' && put({ path, mode })}
        options={watchScopes.map((mode) => ({ value: mode, label: t(`modes.${mode}`) }))}
      />
      <MenuSeparator />
      {isWatched && (
        <MenuItem icon={EyeOff} onSelect={() => remove(path)}>
          {t('stop')}
        </MenuItem>
      )}
      <MenuItem icon={List} onSelect={() => router.push(pagePaths.watches(cluster))}>
        {t('showAll')}
      </MenuItem>
    </Menu>
  );
}
