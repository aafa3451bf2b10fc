'use client';

import { useQuery } from '@tanstack/react-query';
import { Bell, BellOff, Copy, Ellipsis, EyeOff, FolderTree, History, Trash2 } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useVisitor } from '@/components/account/visitor';
import { IconButton } from '@/components/ui/button';
import { Menu, MenuChoice, MenuItem, MenuSeparator, Submenu } from '@/components/ui/menu';
import { useReadablePath } from '@/components/ui/readable-path';
import { useToast } from '@/components/ui/toast';
import { copyText } from '@/components/ui/values';
import { targetsPage } from '@/lib/api/problem-page';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { watchScopes } from '@/lib/api/watch-modes';
import { shellWord } from '@/lib/base/shell-line';
import { apiQuery, apiUrl } from '@/lib/queries/api';
import { pagePaths } from '@/lib/queries/paths';
import { IgnoredPathsDialog } from './ignored-paths';
import { useWatchList } from './use-watch-list';

export interface WatchMenuProps {
  readonly cluster: string;
  readonly watch: SavedWatch;
}

/** Moves the focus after a removal, because the menu's button disappears with its watch. */
function focusWatchList(): void {
  const main = document.querySelector('main');
  (main?.querySelector<HTMLElement>('[data-watch-list] button') ?? main?.querySelector('button'))?.focus();
}

export function WatchMenu({ cluster, watch }: WatchMenuProps) {
  const t = useTranslations('watches');
  const readable = useReadablePath();
  const [isIgnoring, setIgnoring] = useState(false);
  return (
    <>
      <Menu
        align="end"
        trigger={<IconButton icon={Ellipsis} label={t('menu.open', { path: readable(watch.path) })} />}
      >
        <Items cluster={cluster} watch={watch} onIgnore={() => setIgnoring(true)} />
      </Menu>
      {isIgnoring && (
        <IgnoredPathsDialog cluster={cluster} watch={watch} onClose={() => setIgnoring(false)} />
      )}
    </>
  );
}

function Items({ cluster, watch, onIgnore }: WatchMenuProps & { readonly onIgnore: () => void }) {
  const t = useTranslations('watches');
  const router = useRouter();
  const toast = useToast();
  const { needsLogin, mayChangeSettings } = useVisitor();
  const { put, remove } = useWatchList(cluster);
  const { path, mode, isMuted, target } = watch;
  const copy = async (): Promise<void> => {
    const url = apiUrl('GET clusters/[cluster]/changes/stream', { cluster, query: { path, mode } });
    const token = needsLogin ? ' -H "Authorization: Bearer $ZOODECK_TOKEN"' : '';
    const command = `curl -N${token} ${shellWord(location.origin + url)}`;
    if (!(await copyText(command))) toast({ tone: 'danger', title: t('menu.notCopied'), detail: command });
    else toast({ tone: 'good', title: t('menu.copied'), detail: needsLogin ? t('menu.token') : undefined });
  };
  return (
    <>
      <MenuChoice
        label={t('choose')}
        value={mode}
        onChange={(next) => void put({ path, mode: next })}
        options={watchScopes.map((value) => ({ value, label: t(`modes.${value}`) }))}
      />
      <MenuSeparator />
      {(mode !== 'value' || watch.ignored.length > 0) && (
        <MenuItem icon={EyeOff} onSelect={onIgnore}>
          {t('menu.ignore')}
        </MenuItem>
      )}
      <MenuItem icon={isMuted ? Bell : BellOff} onSelect={() => void put({ path, isMuted: !isMuted })}>
        {t(isMuted ? 'menu.unmute' : 'menu.mute')}
      </MenuItem>
      {mayChangeSettings ? (
        <Submenu label={t('menu.target')}>
          <Targets cluster={cluster} watch={watch} />
        </Submenu>
      ) : (
        target !== null && (
          <MenuItem onSelect={() => void put({ path, target: null })}>
            {t('menu.stopSending', { target })}
          </MenuItem>
        )
      )}
      <MenuSeparator />
      <MenuItem icon={FolderTree} onSelect={() => router.push(pagePaths.tree(cluster, path))}>
        {t('menu.tree')}
      </MenuItem>
      <MenuItem icon={History} onSelect={() => router.push(pagePaths.changes(cluster, path))}>
        {t('menu.history')}
      </MenuItem>
      <MenuItem icon={Copy} onSelect={() => void copy()}>
        {t('menu.copy')}
      </MenuItem>
      <MenuSeparator />
      <MenuItem danger icon={Trash2} onSelect={() => void remove(watch).then(focusWatchList)}>
        {t('menu.remove')}
      </MenuItem>
    </>
  );
}

/** Reads the alert targets only when their submenu opens. */
function Targets({ cluster, watch: { path, target } }: WatchMenuProps) {
  const t = useTranslations('watches.menu');
  const router = useRouter();
  const { put } = useWatchList(cluster);
  const { data, isPending } = useQuery(apiQuery('GET clusters/[cluster]/alerts', { cluster }));
  const names = data?.targets?.filter(({ coversCluster }) => coversCluster).map(({ name }) => name);
  const note = isPending ? 'loadingTargets' : names === undefined ? 'unreadTargets' : 'noTargets';
  return (
    <>
      <MenuChoice
        value={target ?? ''}
        onChange={(name) => void put({ path, target: name === '' ? null : name })}
        options={[
          { value: '', label: t('noTarget') },
          ...(names ?? []).map((value) => ({ value, label: value })),
        ]}
      />
      {(names === undefined || names.length === 0) && (
        <MenuItem disabled={isPending} onSelect={() => router.push(targetsPage(cluster))}>
          {t(note)}
        </MenuItem>
      )}
    </>
  );
}
