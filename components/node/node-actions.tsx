'use client';

import { Ellipsis, FilePlus2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { selectionFor, useZnodeCommands } from '@/components/ui/znode-commands';
import { WriteButton } from './write-button';

export interface NodeActionsProps {
  /** Null for an ephemeral, which cannot have children. */
  readonly onCreate: (() => void) | null;
  readonly canCreate: boolean;
  /** Why the user cannot create a child. */
  readonly refused: string | null;
  readonly path: string;
  /** Shown before the menu. */
  readonly children: ReactNode;
}

/** The buttons in a znode's header. Its menu is the same as that of its row. */
export function NodeActions({ path, children, refused, canCreate, onCreate }: NodeActionsProps) {
  const t = useTranslations('node.actions');
  const { menu, setMenu, marks } = useZnodeCommands();
  return (
    <div className="col-start-3 row-start-1 ml-2 flex items-center gap-1 @xl:row-end-3">
      {children}
      {onCreate !== null && (
        <WriteButton
          icon={FilePlus2}
          refused={refused}
          aria-disabled={!canCreate || undefined}
          onClick={() => canCreate && onCreate()}
        >
          <span className="@max-xl:sr-only">{t('create')}</span>
        </WriteButton>
      )}
      <IconButton
        icon={Ellipsis}
        label={t('more')}
        aria-haspopup="menu"
        onClick={({ currentTarget: anchor }) =>
          setMenu(menu?.anchor === anchor ? null : { paths: selectionFor(marks, path), anchor })
        }
      />
    </div>
  );
}
