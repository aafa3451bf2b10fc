'use client';

import { Ellipsis, FilePlus2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { Tooltip } from '@/components/ui/tooltip';
import { selectionFor, useZnodeCommands } from '@/components/ui/znode-commands';

interface CreateOffer {
  readonly onCreate: () => void;
  readonly canCreate: boolean;
  /** Why the user cannot create a child. */
  readonly refused: string | null;
}

export interface NodeActionsProps extends CreateOffer {
  readonly path: string;
  /** Shown before the menu. */
  readonly children: ReactNode;
}

/** The buttons in a znode's header. Its menu is the same as that of its row. */
export function NodeActions({ path, children, ...offer }: NodeActionsProps) {
  const t = useTranslations('node.actions');
  const { menu, setMenu, marks } = useZnodeCommands();
  return (
    <div className="flex shrink-0 items-center gap-1 @max-lg:ml-auto">
      {children}
      <IconButton
        icon={Ellipsis}
        label={t('more')}
        aria-haspopup="menu"
        onClick={({ currentTarget: anchor }) =>
          setMenu(menu?.anchor === anchor ? null : { paths: selectionFor(marks, path), anchor })
        }
      />
      <CreateButton {...offer} />
    </div>
  );
}

function CreateButton({ onCreate, canCreate, refused }: CreateOffer) {
  const t = useTranslations('node.actions');
  const button = (
    <Button
      tone="primary"
      icon={FilePlus2}
      aria-disabled={!canCreate || undefined}
      onClick={() => canCreate && onCreate()}
    >
      <span className="hidden sm:inline">{t('create')}</span>
      <span className="sr-only sm:hidden">{t('create')}</span>
    </Button>
  );
  return refused === null ? button : <Tooltip content={refused}>{button}</Tooltip>;
}
