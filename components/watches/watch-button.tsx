'use client';

import { Eye, EyeOff, List } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Menu, MenuChoice, MenuItem, MenuSeparator } from '@/components/ui/menu';
import { watchScopes, type WatchFilter, type WatchScope } from '@/lib/api/watch-modes';
import { pagePaths } from '@/lib/queries/paths';
import { useWatchList } from './use-watch-list';

export interface WatchButtonProps {
  readonly cluster: string;
  readonly path: string;
}

/** Starts, changes or stops the watch of a znode, which does not have to exist. */
export function WatchButton({ cluster, path }: WatchButtonProps) {
  const t = useTranslations('watches');
  const router = useRouter();
  const { watches, put, remove } = useWatchList(cluster);
  const watch = watches.find((one) => one.path === path);
  // Shows the new mode optimistically, because the server replies only after reading the znodes, which can take seconds.
  const [saving, setSaving] = useState<WatchFilter | null>(null);
  const save = async (next: WatchFilter): Promise<void> => {
    setSaving(next);
    await put({ path: next.path, mode: next.mode });
    setSaving((latest) => (latest === next ? null : latest));
  };
  const current = saving?.path === path ? saving.mode : watch?.mode;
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
        onChange={(mode) => mode !== '' && void save({ path, mode })}
        options={watchScopes.map((mode) => ({ value: mode, label: t(`modes.${mode}`) }))}
      />
      <MenuSeparator />
      {watch !== undefined && (
        <MenuItem icon={EyeOff} onSelect={() => void remove(watch)}>
          {t('stop')}
        </MenuItem>
      )}
      <MenuItem icon={List} onSelect={() => router.push(pagePaths.watches(cluster))}>
        {t('showAll')}
      </MenuItem>
    </Menu>
  );
}
