'use client';

import { Cable, ChevronDown, FolderClock, Layers, Undo2 } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Menu, MenuItem, MenuSeparator } from '@/components/ui/menu';
import type { ChangeRow } from '@/lib/api/changes';
import type { JobRequest } from '@/lib/api/jobs';
import { pagePaths } from '@/lib/queries/paths';

export interface ChangeMenuProps {
  readonly cluster: string;
  readonly change: ChangeRow;
  readonly plan: ((request: JobRequest) => void) | null;
}

/** Links a recorded change to its transaction, its client's host, and the tree before it. */
export function ChangeMenu({ cluster, change, plan }: ChangeMenuProps) {
  const t = useTranslations('journal.recorded');
  const router = useRouter();
  const { client, zxid, path, at, recorded } = change;
  // The tree at a point in time excludes the changes made at exactly that time.
  const before = recorded?.since ?? at;
  return (
    <Menu
      align="end"
      trigger={
        <Button>
          {t('more')}
          <ChevronDown aria-hidden size={14} />
        </Button>
      }
    >
      <MenuItem icon={FolderClock} onSelect={() => router.push(pagePaths.tree(cluster, path, before))}>
        {t('treeBefore')}
      </MenuItem>
      {typeof zxid === 'string' && (
        <MenuItem icon={Layers} onSelect={() => router.push(pagePaths.changes(cluster, undefined, { zxid }))}>
          {t('showTransaction')}
        </MenuItem>
      )}
      {typeof client === 'string' && (
        <MenuItem
          icon={Cable}
          onSelect={() => router.push(pagePaths.changes(cluster, undefined, { client }))}
        >
          {t('showClient', { client })}
        </MenuItem>
      )}
      {plan !== null && <MenuSeparator />}
      {plan !== null && typeof zxid === 'string' && (
        <MenuItem icon={Undo2} onSelect={() => plan({ kind: 'undoChanges', path: '/', zxid })}>
          {t('undoTransaction')}
        </MenuItem>
      )}
      {plan !== null && typeof client === 'string' && (
        <MenuItem icon={Undo2} onSelect={() => plan({ kind: 'undoChanges', path: '/', client })}>
          {t('undoClient', { client })}
        </MenuItem>
      )}
    </Menu>
  );
}
