'use client';

import { PencilLine } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Menu, MenuItem } from '@/components/ui/menu';
import { ReadablePath } from '@/components/ui/readable-path';
import type { DraftKey } from '@/lib/queries/draft-store';

export interface DraftsMenuProps {
  readonly drafts: readonly DraftKey[];
  readonly onOpen: (draft: DraftKey) => void;
}

/** Lists drafts, including those of deleted znodes, which have no row in the tree. */
export function DraftsMenu({ drafts, onOpen }: DraftsMenuProps) {
  const t = useTranslations('editing.drafts');
  return (
    <Menu
      align="end"
      trigger={
        <Button tone="quiet" icon={PencilLine} className="!text-xs !text-accent-text">
          {t('list', { count: drafts.length })}
        </Button>
      }
    >
      {drafts.map((draft) => (
        <MenuItem
          key={draft.part + draft.path}
          hint={t(`parts.${draft.part}`)}
          onSelect={() => onOpen(draft)}
        >
          <span className="line-clamp-2 max-w-60 font-mono text-xs wrap-anywhere">
            <ReadablePath path={draft.path} />
          </span>
        </MenuItem>
      ))}
    </Menu>
  );
}
