'use client';

import { Cable, ChevronDown, Download, EyeOff, FolderClock, Layers, Undo2 } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { isByConsole } from '@/components/change-row/change-author';
import { useClock } from '@/components/change-row/use-clock';
import { Button } from '@/components/ui/button';
import { Menu, MenuItem, MenuSeparator } from '@/components/ui/menu';
import type { ChangeRow } from '@/lib/api/changes';
import type { JobRequest } from '@/lib/api/jobs';
import { useGroupStart } from '@/lib/queries/changes';
import { pagePaths } from '@/lib/queries/paths';
import { useHomePath, usePermissions } from '@/lib/queries/permissions';
import { pointsBefore } from './points-before';

export interface ChangeMenuProps {
  readonly cluster: string;
  readonly change: ChangeRow;
  readonly plan: ((request: JobRequest) => void) | null;
  readonly onHide: ((path: string) => void) | undefined;
}

/** Links a recorded change to its transaction, its client's host, and the tree before it. */
export function ChangeMenu({ cluster, change, plan, onHide }: ChangeMenuProps) {
  const t = useTranslations('journal.recorded');
  const restore = useTranslations('restore');
  const router = useRouter();
  const permissions = usePermissions(cluster);
  const root = useHomePath(cluster) ?? '/';
  const { path, recorded, undoneBy } = change;
  const zxid = change.zxid ?? null;
  const client = isByConsole(change) ? null : (change.client ?? null);
  const clock = useClock();
  const group = useGroupStart(cluster, change.id, recorded?.since === null);
  const points = recorded ? pointsBefore(change, group.isLoading ? null : group.data) : [];
  const mayDownload = permissions.hasAll('backups') && permissions.hasAll('reveal');
  const mayHide = onHide !== undefined && path !== '/';
  if (!recorded && !mayHide) return null;
  return (
    <Menu
      trigger={
        <Button>
          {t('more')}
          <ChevronDown aria-hidden size={14} />
        </Button>
      }
    >
      {points.map(({ of, at }) => (
        <MenuItem
          key={of}
          icon={FolderClock}
          disabled={group.isLoading}
          onSelect={() => router.push(pagePaths.tree(cluster, path, at))}
        >
          {t(`treeBefore.${of}`, { time: clock(at) })}
        </MenuItem>
      ))}
      {points.map(
        ({ of, at, zxid: kept }) =>
          mayDownload &&
          kept !== null && (
            <MenuItem
              key={of}
              icon={Download}
              disabled={group.isLoading}
              onSelect={() => router.push(pagePaths.dataFolders(cluster, kept, at))}
            >
              {restore(`before.${of}`)}
            </MenuItem>
          ),
      )}
      {zxid !== null && (
        <MenuItem icon={Layers} onSelect={() => router.push(pagePaths.changes(cluster, undefined, { zxid }))}>
          {t('showTransaction')}
        </MenuItem>
      )}
      {client !== null && (
        <MenuItem
          icon={Cable}
          onSelect={() => router.push(pagePaths.changes(cluster, undefined, { client }))}
        >
          {t('showClient', { client })}
        </MenuItem>
      )}
      {mayHide && (
        <MenuItem icon={EyeOff} onSelect={() => onHide(path)}>
          {t('hide')}
        </MenuItem>
      )}
      {plan !== null && zxid !== null && undoneBy === null && (
        <>
          <MenuSeparator />
          <MenuItem icon={Undo2} onSelect={() => plan({ kind: 'undoChanges', path: root, zxid })}>
            {t('undoTransaction')}
          </MenuItem>
          {client !== null && (
            <MenuItem icon={Undo2} onSelect={() => plan({ kind: 'undoChanges', path: root, client })}>
              {t('undoClient', { client })}
            </MenuItem>
          )}
        </>
      )}
    </Menu>
  );
}
