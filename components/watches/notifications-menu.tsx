'use client';

import { ChevronDown } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useStorageOwner } from '@/components/account/visitor';
import { Button } from '@/components/ui/button';
import { Menu, MenuToggle } from '@/components/ui/menu';
import { useToast } from '@/components/ui/toast';
import { switchDesktop, useDesktopOn } from './desktop';

export function NotificationsMenu({ cluster }: { readonly cluster: string }) {
  const t = useTranslations('watches.desktop');
  const toast = useToast();
  const owner = useStorageOwner(cluster);
  const change = async (isWanted: boolean): Promise<void> => {
    const refusal = await switchDesktop(owner, isWanted);
    if (refusal !== null) toast({ id: 'desktop', tone: 'danger', title: t('off'), detail: t(refusal) });
  };
  return (
    <Menu
      align="end"
      trigger={
        <Button>
          {t('menu')}
          <ChevronDown aria-hidden size={14} />
        </Button>
      }
    >
      <MenuToggle checked={useDesktopOn(owner)} onChange={(next) => void change(next)}>
        {t('label')}
      </MenuToggle>
    </Menu>
  );
}
